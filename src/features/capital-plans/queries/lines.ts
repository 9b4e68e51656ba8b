import { sql } from 'kysely';
import type { Context } from '../../../store/context.ts';
import { visibleProject } from '../../projects/index.ts';
import type { CapitalLine, ProjectRef } from '../contract.ts';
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

/** `lock` keeps a payment from being reported between the check of a line and its change. */
export const selectStoredLines = (
  { db }: Context,
  planId: string,
  projectIds: readonly string[],
  { lock = false } = {},
): Promise<StoredLine[]> => {
  const query = db
    .selectFrom('capital_line')
    .select(['id', 'project_id as projectId', 'source', 'kind', 'programme', 'assigned', 'added', 'adjusted'])
    .select(['priority', 'payable_until as payableUntil', 'paid', 'reported_month as reportedMonth'])
    .where('plan_id', '=', planId)
    .where(isAnyOf('project_id', projectIds))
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
