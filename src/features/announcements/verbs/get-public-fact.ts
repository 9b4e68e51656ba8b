import { notFound } from '../../../kernel/problem.ts';
import {
  type Fact,
  findFacts,
  getSnapshotContent,
  getSnapshotHead,
  partRows,
  type ScorecardRow,
} from '../../assessments/index.ts';
import type { Verb } from '../../slice.ts';
import { planCell } from '../compose/table-cells.ts';
import type { contract, PublicFact } from '../contract.ts';
import { findCorrection } from '../queries/corrections.ts';
import { isShown, listPlacesOfFact } from '../queries/published.ts';
import { isOpenFact, publicFields, publicSource } from './public-facts.ts';
import { listPublicInputs } from './public-inputs.ts';

/** Numbers computed from plan and result refer to both; a count has neither. */
const rowOf = (rows: readonly ScorecardRow[], fact: Fact): ScorecardRow | null =>
  [...rows, ...rows.flatMap(partRows)].find((row) => row.targetId === fact.targetId) ?? null;

const membersOf = (rows: readonly ScorecardRow[], { part, band }: Fact): PublicFact['members'] =>
  part === 'count'
    ? rows.filter((row) => row.band === band).map(({ targetId, name }) => ({ targetId, name }))
    : [];

export const getPublicFact: Verb<typeof contract.getPublicFact> = async (ctx, { factId }) => {
  const [found] = await findFacts(ctx.db, [factId]);
  const places = found ? await listPlacesOfFact(ctx.db, factId, found.snapshotId) : [];
  const shownIds = new Set(found && (await isShown(ctx.db, factId)) ? [factId] : []);
  if (!found || !places.length || !(await isOpenFact(ctx, found.fact, shownIds)))
    throw notFound({ vi: 'số liệu công bố này', en: 'published number' });
  const { fact } = found;
  const head = await getSnapshotHead(ctx.db, found.snapshotId);
  const snapshot = await getSnapshotContent(ctx, found.snapshotId);
  const { rows } = snapshot;
  const inputs = await listPublicInputs(ctx, snapshot, fact);
  const row = rowOf(rows, fact);
  return {
    body: { slug: ctx.body.slug, name: ctx.body.name },
    ...publicFields(fact),
    author: row?.ownerUnit?.name ?? null,
    source: await publicSource(ctx, fact.source),
    ...(inputs.length > 0 && { inputs }),
    plans: (row?.baselines ?? []).flatMap((baseline) => {
      const text = row && planCell(row, baseline);
      return text ? [{ name: baseline.name, label: baseline.label, text }] : [];
    }),
    explanation: row && (fact.part === 'band' || fact.part === 'attainment') ? row.rating.explanation : null,
    members: membersOf(rows, fact),
    snapshot: {
      id: head.id,
      period: head.period,
      takenAt: head.takenAt,
      hash: head.hash,
      reason: head.reason,
    },
    announcements: places,
    // A figure that only the open data list was never in the text.
    correction: fact.stated && shownIds.size === 0 ? null : await findCorrection(ctx, fact, places),
  };
};
