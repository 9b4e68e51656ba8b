import { newId } from '../../../kernel/ids.ts';
import type { Words } from '../../../kernel/problem.ts';
import type { Context } from '../../../store/context.ts';
import type { Verb } from '../../slice.ts';
import type { contract, Fact } from '../contract.ts';
import { getSnapshotContent } from '../queries/snapshots.ts';
import { countBands, factsOf, successorsIn } from '../rules.ts';
import { loadScorecard } from './load-scorecard.ts';
import { loadYearResults } from './load-year-results.ts';
import { periodOfRows } from './take-snapshot.ts';

const saysOf = (fact: Fact | undefined): string | null =>
  fact ? (fact.part === 'band' ? fact.band : fact.value) : null;

/** The facts of a snapshot whose value is different today. */
export const listChangedFacts = async (
  ctx: Pick<Context, 'db' | 'body' | 'now'>,
  snapshotId: string,
): Promise<FactChange[]> => {
  const then = await getSnapshotContent(ctx, snapshotId);
  if (!then.resolution) return [];
  const { rows } = await loadScorecard(ctx, then.resolution.id, periodOfRows(then));
  const results = await loadYearResults(ctx, then.period, rows);
  const facts = factsOf({ ...then, rows, counts: countBands(rows), results }, newId);
  const successorOf = successorsIn({ facts, results });
  return then.facts.flatMap((fact) => {
    const successor = successorOf(fact);
    const [was, is] = [saysOf(fact), saysOf(successor)];
    const { unit } = successor ?? fact;
    return was === is && unit === fact.unit
      ? []
      : [{ factId: fact.id, part: fact.part, name: fact.name, was, is, unit }];
  });
};

export const listSnapshotChanges: Verb<typeof contract.listSnapshotChanges> = async (ctx, { id }) => ({
  changes: (await listChangedFacts(ctx, id)).map(({ unit: _, ...change }) => change),
});

export type FactChange = {
  factId: string;
  part: Fact['part'];
  name: Words;
  was: string | null;
  is: string | null;
  /** Of today's value. */
  unit: string | null;
};
