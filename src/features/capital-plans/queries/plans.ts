import { sql } from 'kysely';
import { decimal, toDecimalString } from '../../../kernel/decimal.ts';
import { sumAmounts } from '../../../kernel/money.ts';
import { notFound } from '../../../kernel/problem.ts';

import type { Context } from '../../../store/context.ts';
import { seesAllProjects, visibleProject } from '../../projects/index.ts';
import { type CapitalPlan, type DecidedTotal, type PlanHead, type PlanKind, SOURCES } from '../contract.ts';

export { seesAllProjects };

const selectHeads = ({ db }: Context) =>
  db
    .selectFrom('capital_plan')
    .select(['id', 'kind', 'first_year as firstYear', 'last_year as lastYear', 'version', 'illustrative'])
    .$castTo<PlanHead>();

export const selectPlans = (ctx: Context): Promise<PlanHead[]> =>
  selectHeads(ctx).orderBy('first_year', 'desc').orderBy('kind').execute();

/** The plan of this kind that covers the year. */
export const findCapitalPlan = async (
  ctx: Context,
  year: number,
  kind: PlanKind = 'yearly',
): Promise<PlanHead | null> =>
  (await selectHeads(ctx)
    .where('kind', '=', kind)
    .where('first_year', '<=', year)
    .where('last_year', '>=', year)
    .executeTakeFirst()) ?? null;

/** Every change of a plan locks it first, so that its versions follow one another. */
export const getPlanRow = async (ctx: Context, id: string, { lock = false } = {}): Promise<PlanHead> => {
  const query = selectHeads(ctx).where('id', '=', id);
  const plan = await (lock ? query.forNoKeyUpdate() : query).executeTakeFirst();
  if (!plan) throw notFound({ vi: 'kế hoạch vốn này', en: 'capital plan' });
  return plan;
};

export const selectDecidedTotals = ({ db }: Context, planId: string): Promise<DecidedTotal[]> =>
  db
    .selectFrom('capital_plan_source')
    .select(['source', 'assigned', 'added'])
    .where('plan_id', '=', planId)
    .orderBy('source')
    .$castTo<DecidedTotal>()
    .execute();

const sumWhere = (condition: string) =>
  sql<string>`coalesce(sum(l.assigned + l.added + l.adjusted) filter (where ${sql.raw(condition)}), 0)`;

export const summarizePlan = async (ctx: Context, plan: PlanHead): Promise<CapitalPlan> => {
  const lines = ctx.db
    .selectFrom('project as p')
    .where(visibleProject(ctx))
    .innerJoin('capital_line as l', 'l.project_id', 'p.id')
    .where('l.plan_id', '=', plan.id);
  const sums = await lines
    .select([
      'l.source',
      sumWhere(`l.kind = 'current'`).as('allotted'),
      sumWhere(`l.kind = 'current' and l.programme is not null`).as('programmes'),
      sumWhere(`l.kind = 'carried_over'`).as('carriedOver'),
      sumWhere(`l.kind = 'other'`).as('other'),
    ])
    .groupBy('l.source')
    .execute();
  const counts = await lines
    .select([
      sql<number>`count(*)::int`.as('lineCount'),
      sql<number>`count(distinct p.id)::int`.as('projectCount'),
    ])
    .executeTakeFirstOrThrow();
  const isWhole = seesAllProjects(ctx);
  const totals = isWhole ? await selectDecidedTotals(ctx, plan.id) : [];
  const sources = SOURCES.flatMap((source) => {
    const sum = sums.find((one) => one.source === source);
    const total = totals.find((one) => one.source === source);
    if (!sum && !total) return [];
    const { allotted = '0', programmes = '0', carriedOver = '0', other = '0' } = sum ?? {};
    const decided = total
      ? { assigned: total.assigned, added: total.added, total: sumAmounts([total.assigned, total.added]) }
      : null;
    const undivided = decided && toDecimalString(decimal(decided.total).minus(allotted));
    return [{ source, decided, allotted, programmes, undivided, carriedOver, other }];
  });
  return { ...plan, ...counts, sources, isWhole };
};
