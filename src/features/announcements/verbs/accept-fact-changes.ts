import { mustGet } from '../../../kernel/must-get.ts';
import type { Context } from '../../../store/context.ts';
import {
  buildSnapshot,
  type Fact,
  getSnapshotContent,
  storeSnapshot,
  successorsIn,
} from '../../assessments/index.ts';
import type { Verb } from '../../slice.ts';
import { retext } from '../compose/retext.ts';
import type { contract } from '../contract.ts';
import { contentOf, getAnnouncementRow } from '../queries/announcements.ts';
import { loadFacts, readAnnouncement } from '../queries/read-announcement.ts';
import { updateAnnouncement } from '../queries/update-announcement.ts';
import { listFactIds, replaceFacts } from '../rules.ts';
import { requireRevision } from './require-revision.ts';

/** Freezes today's figures of every resolution that the named facts belong to; old fact id → its successor. */
const freezeToday = async (
  ctx: Context,
  facts: readonly { fact: Fact; snapshotId: string }[],
  title: string,
) => {
  const next = new Map<string, { fact: Fact; snapshotId: string; total: string | null }>();
  for (const oldId of new Set(facts.map((known) => known.snapshotId))) {
    const old = await getSnapshotContent(ctx, oldId);
    const reason = `Cập nhật số liệu: ${title}`.slice(0, 300);
    const now = await buildSnapshot(
      ctx,
      { period: old.period, resolutionId: old.resolution?.id ?? null, reason },
      old,
    );
    const head = await storeSnapshot(ctx, now);
    const successorOf = successorsIn(now);
    const total = String(now.rows.length);
    for (const { fact, snapshotId } of facts) {
      const successor = snapshotId === oldId ? successorOf(fact) : undefined;
      if (successor) next.set(fact.id, { fact: successor, snapshotId: head.id, total });
    }
  }
  return next;
};

export const acceptFactChanges: Verb<typeof contract.acceptFactChanges> = async (
  ctx,
  { id, factIds, expectedRevision },
) => {
  const row = await getAnnouncementRow(ctx.db, id, true);
  requireRevision(row.revision, expectedRevision);
  const content = contentOf(row);
  const known = await loadFacts(ctx, listFactIds(content));
  const named = factIds.flatMap((factId) => known.get(factId) ?? []);
  const next = await freezeToday(ctx, named, row.title);
  const replaced = replaceFacts(content, (oldId, text) => {
    const now = next.get(oldId);
    return (
      now && { factId: now.fact.id, text: retext(text, mustGet(known, oldId).fact, now.fact, now.total) }
    );
  });
  const left = await loadFacts(ctx, listFactIds(replaced));
  // Once no number of the former snapshot is left, the picture of the year follows the new one.
  const followed = named.find((one) => one.snapshotId === row.snapshot_id);
  const stillOld = [...left.values()].some((one) => one.snapshotId === row.snapshot_id);
  const snapshotId = (!stillOld && followed && next.get(followed.fact.id)?.snapshotId) || row.snapshot_id;
  await updateAnnouncement(ctx, row, { by: 'update', content: replaced, snapshotId });
  ctx.record({
    verb: 'announcements.accept_figures',
    objectType: 'announcement',
    objectId: id,
    data: { factIds: [...next.keys()], snapshotId },
  });
  return readAnnouncement(ctx, id);
};
