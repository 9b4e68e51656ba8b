// What documents, answers and corrections since a draft's snapshot change in its text, and the step that applies it.
import { ruleBroken } from '../../../kernel/problem.ts';
import type { Context } from '../../../store/context.ts';
import {
  buildSnapshot,
  type Fact,
  getSnapshotContent,
  getSnapshotHead,
  storeSnapshot,
} from '../../assessments/index.ts';
import { getResolutionHead } from '../../resolutions/index.ts';
import type { Verb } from '../../slice.ts';
import { createResultWriter } from '../compose/result-writer.ts';
import type { Content, contract } from '../contract.ts';
import {
  type AnnouncementRow,
  addedFactIdsOf,
  contentOf,
  getAnnouncementRow,
} from '../queries/announcements.ts';
import { loadFacts, readAnnouncement } from '../queries/read-announcement.ts';
import { updateAnnouncement } from '../queries/update-announcement.ts';
import { listFactIds } from '../rules.ts';
import { digestOf, isUnchanged } from '../update/digest.ts';
import { updateContent } from '../update/update-content.ts';
import { requireRevision } from './require-revision.ts';

const getLastAmendmentId = async (ctx: Context, id: string): Promise<string> => {
  const { replacedById } = await getResolutionHead(ctx.db, id);
  return replacedById ? getLastAmendmentId(ctx, replacedById) : id;
};

/** Next year's targets are frozen in a snapshot of that year. */
const loadFactsOfPeriod = async (
  ctx: Context,
  content: Content,
  period: string,
): Promise<Map<string, Fact>> => {
  const known = await loadFacts(ctx, listFactIds(content));
  const facts = new Map<string, Fact>();
  for (const [snapshotId, own] of Map.groupBy(known.values(), (one) => one.snapshotId))
    if ((await getSnapshotHead(ctx.db, snapshotId)).period === period)
      for (const { fact } of own) facts.set(fact.id, fact);
  return facts;
};

/** Null where the draft's snapshot has the current figures. Stores nothing. */
const prepareUpdate = async (ctx: Context, row: AnnouncementRow) => {
  const frozen = await getSnapshotContent(ctx, row.snapshot_id);
  if (!frozen.resolution) return null;
  const current = await buildSnapshot(
    ctx,
    {
      period: frozen.period,
      resolutionId: await getLastAmendmentId(ctx, frozen.resolution.id),
      reason: `Cập nhật số liệu: ${row.title}`.slice(0, 300),
    },
    frozen,
  );
  if (isUnchanged(frozen, current)) return null;
  const content = contentOf(row);
  const updated = updateContent(content, {
    before: createResultWriter(frozen),
    after: createResultWriter(current),
    facts: await loadFactsOfPeriod(ctx, content, frozen.period),
    addedFactIds: new Set(addedFactIdsOf(row)),
  });
  return { ...updated, current, digest: digestOf(current) };
};

export const listDraftUpdates: Verb<typeof contract.listDraftUpdates> = async (ctx, { id }) => {
  const prepared = await prepareUpdate(ctx, await getAnnouncementRow(ctx.db, id));
  return { digest: prepared?.digest ?? null, updates: prepared?.updates ?? [] };
};

export const applyDraftUpdates: Verb<typeof contract.applyDraftUpdates> = async (
  ctx,
  { id, digest, expectedRevision },
) => {
  const row = await getAnnouncementRow(ctx.db, id, true);
  requireRevision(row.revision, expectedRevision);
  const prepared = await prepareUpdate(ctx, row);
  if (prepared?.digest !== digest)
    throw ruleBroken('figures_changed', {
      vi: 'Số liệu vừa thay đổi; hãy xem lại các thay đổi rồi cập nhật',
      en: 'The figures have just changed; review the changes again, then update',
    });
  const { id: snapshotId } = await storeSnapshot(ctx, prepared.current);
  const { content, addedFactIds } = prepared;
  await updateAnnouncement(ctx, row, { by: 'update', content, snapshotId, addedFactIds });
  ctx.record({
    verb: 'announcements.update_draft',
    objectType: 'announcement',
    objectId: id,
    data: { snapshotId, count: prepared.updates.length },
  });
  return readAnnouncement(ctx, id);
};
