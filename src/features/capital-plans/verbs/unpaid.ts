import { sql } from 'kysely';
import { decimal, toDecimalString } from '../../../kernel/decimal.ts';
import type { Verb } from '../../slice.ts';
import { type CarryCase, type contract, PAGE_SIZE } from '../contract.ts';
import { loadDocuments, toDecision } from '../queries/documents.ts';
import { COUNT, offsetOf, PLANNED, selectMatchingLines } from '../queries/filter.ts';
import { isAnyOf, readLines } from '../queries/lines.ts';
import { getPlanRow } from '../queries/plans.ts';

export const listUnpaidCapital: Verb<typeof contract.listUnpaidCapital> = async (
  ctx,
  { id, page, ...filter },
) => {
  await getPlanRow(ctx, id);
  const query = selectMatchingLines(ctx, filter)
    .where('l.plan_id', '=', id)
    .where('n.kind', '=', 'yearly')
    .where('l.source', '<>', 'own_revenue')
    .where(sql<boolean>`(${PLANNED} > l.paid or l.id in (select line_id from capital_carry_over))`);
  const lines = await readLines(query.limit(PAGE_SIZE).offset(offsetOf(page)));
  const outcomes = await ctx.db
    .selectFrom('capital_carry_over')
    .selectAll()
    .where(
      isAnyOf(
        'line_id',
        lines.map((line) => line.id),
      ),
    )
    .execute();
  const documentOf = await loadDocuments(ctx, outcomes);
  const sums = await query
    .leftJoin('capital_carry_over as o', 'o.line_id', 'l.id')
    .select([
      COUNT,
      sql<string>`coalesce(sum(${PLANNED} - l.paid), 0)`.as('unpaid'),
      sql<string>`coalesce(sum(o.carried), 0)`.as('carried'),
      sql<string>`coalesce(sum(o.cancelled), 0)`.as('cancelled'),
    ])
    .executeTakeFirstOrThrow();
  return {
    ...sums,
    lines: lines.map((line) => {
      const row = outcomes.find((one) => one.line_id === line.id);
      const outcome = row && {
        ...toDecision(row, documentOf),
        carried: row.carried,
        cancelled: row.cancelled,
        case: row.carry_case as CarryCase | null,
        payableUntil: row.payable_until,
      };
      return {
        ...line,
        unpaid: toDecimalString(decimal(line.planned).minus(line.paid)),
        outcome: outcome ?? null,
      };
    }),
  };
};
