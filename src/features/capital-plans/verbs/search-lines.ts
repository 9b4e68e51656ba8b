import { sql } from 'kysely';
import type { Verb } from '../../slice.ts';
import { CAPITAL_KINDS, type contract, PAGE_SIZE } from '../contract.ts';
import { COUNT, offsetOf, PLANNED, selectMatchingLines } from '../queries/filter.ts';
import { readLines } from '../queries/lines.ts';
import { getPlanRow } from '../queries/plans.ts';

export const searchCapitalLines: Verb<typeof contract.searchCapitalLines> = async (
  ctx,
  { id, page, ...filter },
) => {
  const { version } = await getPlanRow(ctx, id);
  const query = selectMatchingLines(ctx, filter).where('l.plan_id', '=', id);
  // The own revenue of units is in a sum only where it is the one source asked for.
  const isSummed = filter.source ? sql`true` : sql`l.source <> 'own_revenue'`;
  const sums = await query
    .select([
      'l.kind',
      COUNT,
      sql<string>`coalesce(sum(${PLANNED}) filter (where ${isSummed}), 0)`.as('planned'),
    ])
    .groupBy('l.kind')
    .execute();
  return {
    version,
    lines: await readLines(query.limit(PAGE_SIZE).offset(offsetOf(page))),
    count: sums.reduce((all, { count }) => all + count, 0),
    sums: CAPITAL_KINDS.flatMap((kind) =>
      sums.filter((one) => one.kind === kind).map(({ planned }) => ({ kind, planned })),
    ),
  };
};
