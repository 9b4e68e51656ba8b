import type { InputOf } from '../../../kernel/endpoint.ts';
import { newId } from '../../../kernel/ids.ts';
import { getPeriod } from '../../../kernel/period.ts';
import { ruleBroken } from '../../../kernel/problem.ts';
import type { Context } from '../../../store/context.ts';
import { getResolutionHead, selectResolutions } from '../../resolutions/index.ts';
import type { Verb } from '../../slice.ts';
import { type contract, SnapshotContent } from '../contract.ts';
import { getSnapshotHead, insertSnapshot } from '../queries/snapshots.ts';
import { countBands, factsOf, showsProgress } from '../rules.ts';
import { sealSnapshot } from '../snapshot-file.ts';
import { currentOfYear, loadScorecard } from './load-scorecard.ts';
import { loadYearResults } from './load-year-results.ts';

/** Older snapshots of a part of the year have the rows of the whole year, and are compared with the same. */
export const periodOfRows = (snapshot: SnapshotContent): string | undefined =>
  showsProgress(snapshot) ? snapshot.period : undefined;

/** Today's figures as a snapshot would freeze them. Stores nothing. `before`: the snapshot that it follows. */
export const buildSnapshot = async (
  ctx: Context,
  { period, resolutionId, reason }: InputOf<typeof contract.takeSnapshot>,
  before?: SnapshotContent,
): Promise<SnapshotContent> => {
  const head = resolutionId
    ? await getResolutionHead(ctx.db, resolutionId)
    : currentOfYear(await selectResolutions(ctx.db), getPeriod(period).year)[0];
  if (!head)
    throw ruleBroken('no_resolution', {
      vi: 'Năm này chưa có nghị quyết để chốt số liệu',
      en: 'There is no resolution of that year to take figures of',
    });
  const { rows, scheme } = await loadScorecard(ctx, head.id, before ? periodOfRows(before) : period);
  const results = await loadYearResults(ctx, period, rows);
  const actor = ctx.actor && { id: ctx.actor.personId, name: ctx.actor.name };
  const frame: Omit<SnapshotContent, 'facts'> = {
    format: 'plenum-snapshot/1',
    snapshotId: newId(),
    body: ctx.body,
    period,
    reason,
    takenAt: ctx.now,
    takenBy: actor,
    resolution: {
      id: head.id,
      title: head.title,
      theme: head.theme,
      version: head.version,
      documentNumber: head.document?.number ?? null,
    },
    scheme: { name: scheme.name, version: scheme.version, edges: scheme.edges },
    counts: countBands(rows),
    rows,
    results,
  };
  return SnapshotContent.parse({ ...frame, facts: factsOf(frame, newId) });
};

export const storeSnapshot = async (ctx: Context, content: SnapshotContent) => {
  const { period, reason, resolution, rows, takenBy, takenAt } = content;
  const { text, hash } = sealSnapshot(content);
  await insertSnapshot(ctx.db, {
    bodyId: ctx.body.id,
    id: content.snapshotId,
    period,
    resolutionId: resolution?.id ?? null,
    reason,
    takenBy: takenBy?.id ?? null,
    takenAt,
    content: text,
    hash,
    targetCount: rows.length,
    facts: content.facts,
  });
  ctx.record({
    verb: 'assessments.take_snapshot',
    objectType: 'snapshot',
    objectId: content.snapshotId,
    data: { period, reason, hash, targets: rows.length },
  });
  return getSnapshotHead(ctx.db, content.snapshotId);
};

export const takeSnapshot: Verb<typeof contract.takeSnapshot> = async (ctx, input) =>
  storeSnapshot(ctx, await buildSnapshot(ctx, input));
