import { sql } from 'kysely';
import type { Context } from '../../../store/context.ts';
import { visibleProject } from '../../projects/index.ts';
import type { CapitalLine, PlanHead, ProjectRef } from '../contract.ts';
import type { StoredLine } from '../rules/lines.ts';

export const isAnyOf = (column: string, ids: readonly string[]) =>
  sql<boolean>`${sql.ref(column)} in (select unnest(cast(${[...new Set(ids)]} as uuid[])))`;

export const selectVisibleLines = (ctx: Context) =>
  ctx.db
    .selectFrom('project as p')
    .where(visibleProject(ctx))
    .innerJoin('capital_line as l', 'l.project_id', 'p.id')
    .innerJoin('capital_plan as n', 'n.id', 'l.plan_id');

export const readLines = async (query: ReturnType<typeof selectVisibleLines>): Promise<CapitalLine[]> => {
  const rows = await query
    .innerJoin('org_unit as u', 'u.id', 'p.owner_unit_id')
    .select([
      'l.id',
      'l.plan_id as planId',
      'p.id as projectId',
      'p.code as projectCode',
      'p.name as projectName',
      'u.id as unitId',
      'u.name as unitName',
      'p.investment_group as group',
      'p.sector',
      'l.source',
      'l.kind',
      'l.programme',
      'l.priority',
      'l.assigned',
      'l.added',
      'l.adjusted',
      sql<string>`l.assigned + l.added + l.adjusted`.as('planned'),
      'l.accepted',
      'l.paid',
      'l.advance',
      'l.reported_month as reportedMonth',
      sql<string | null>`case l.kind when 'carried_over'
        then coalesce(l.payable_until, make_date(n.first_year, 12, 31)) end`.as('payableUntil'),
    ])
    .orderBy('p.code')
    .orderBy('l.id')
    .execute();
  return rows.map(
    ({ unitId, unitName, ...line }) =>
      ({ ...line, ownerUnit: { id: unitId, name: unitName } }) as CapitalLine,
  );
};

/** The lines that the caller may see, by project code. `year` selects the yearly plan. */
export const listCapitalLines = (
  ctx: Context,
  { planId, year, projectId }: { planId?: string; year?: number; projectId?: string | undefined },
): Promise<CapitalLine[]> => {
  let query = selectVisibleLines(ctx);
  if (planId) query = query.where('l.plan_id', '=', planId);
  if (year !== undefined) query = query.where('n.kind', '=', 'yearly').where('n.first_year', '=', year);
  if (projectId) query = query.where('l.project_id', '=', projectId);
  return readLines(query);
};

/** Capital belongs to the year that allotted it. For `capital_line as y` of the yearly plan `yn`. */
export const YEAR_OF_ORIGIN = sql<number>`(yn.first_year - (y.kind = 'carried_over')::int)`;

const paidInYears = ({ firstYear, lastYear }: PlanHead) => sql<string>`(
  select coalesce(sum(y.paid), 0) from capital_line y join capital_plan yn on yn.id = y.plan_id
  where y.project_id = l.project_id and y.source = l.source and y.programme is not distinct from l.programme
    and y.kind <> 'other' and yn.kind = 'yearly' and ${YEAR_OF_ORIGIN} between ${firstYear} and ${lastYear})`;

/** `lock` keeps a payment from being reported between the check of a line and its change. */
export const selectStoredLines = (
  { db }: Context,
  plan: PlanHead,
  of: { projectIds: readonly string[] } | { lineIds: readonly string[] },
  { lock = false } = {},
): Promise<StoredLine[]> => {
  const query = db
    .selectFrom('capital_line as l')
    .select(['id', 'project_id as projectId', 'source', 'kind', 'programme', 'assigned', 'added', 'adjusted'])
    .select(['priority', 'payable_until as payableUntil', 'reported_month as reportedMonth'])
    .select((plan.kind === 'yearly' ? sql<string>`l.paid` : paidInYears(plan)).as('paid'))
    .select(
      sql`coalesce((select o.carried + o.cancelled from capital_carry_over o where o.line_id = l.id), 0)`.as(
        'closed',
      ),
    )
    .where('plan_id', '=', plan.id)
    .where('lineIds' in of ? isAnyOf('l.id', of.lineIds) : isAnyOf('l.project_id', of.projectIds))
    .orderBy('id')
    .$castTo<StoredLine>();
  return (lock ? query.forNoKeyUpdate() : query).execute();
};

export const selectProjectRefs = async (
  ctx: Context,
  ids: readonly string[],
): Promise<Map<string, ProjectRef>> => {
  const rows = await ctx.db
    .selectFrom('project as p')
    .select(['p.id', 'p.code', 'p.name'])
    .where(visibleProject(ctx))
    .where(isAnyOf('p.id', ids))
    .execute();
  return new Map(rows.map((row) => [row.id, row]));
};
