// Loads what the checks of a plan need, for the projects that the caller may see.
import { sql } from 'kysely';
import { localDay } from '../../../kernel/format.ts';
import type { Context } from '../../../store/context.ts';
import { HALTED_STATUSES, visibleProject } from '../../projects/index.ts';
import type { PlanHead, Source } from '../contract.ts';
import type { CheckedLine, History, PlanFacts } from '../rules/check-facts.ts';
import { YEAR_OF_ORIGIN } from './lines.ts';
import { findCapitalPlan, seesAllProjects, selectDecidedTotals } from './plans.ts';

const selectCheckedLines = ({ db }: Context, planId: string): Promise<CheckedLine[]> =>
  db
    .selectFrom('capital_line')
    .select(['project_id as projectId', 'source', 'kind', 'programme', 'priority'])
    .select(sql`assigned + added + adjusted`.as('planned'))
    .where('plan_id', '=', planId)
    .$castTo<CheckedLine>()
    .execute();

const selectHistory = async ({ db }: Context, plan: PlanHead, periodStart: number) => {
  const { rows } = await sql<History & { projectId: string }>`
    select project_id as "projectId", source,
      coalesce(sum(allotted) filter (where year < ${plan.firstYear}), 0) as "allottedBefore",
      coalesce(sum(allotted) filter (where year < ${plan.firstYear} and year >= ${periodStart}), 0) as "allottedInPeriod",
      coalesce(sum(accepted) filter (where year >= ${periodStart}), 0) as accepted,
      coalesce(array_agg(year) filter (where year < ${plan.firstYear} and is_counted), '{}') as years,
      sum(allotted - paid) filter (where year = ${plan.firstYear - 1} and kind = 'current') as "unpaidLastYear"
    from (
      select y.project_id, y.source, y.kind, y.accepted, y.paid, ${YEAR_OF_ORIGIN} as year,
        case y.kind when 'current' then y.assigned + y.added + y.adjusted else 0 end - coalesce(o.cancelled, 0) as allotted,
        y.kind = 'current' and y.assigned + y.added + y.adjusted > 0 and y.priority is distinct from 'preparation' as is_counted
      from capital_line y join capital_plan yn on yn.id = y.plan_id left join capital_carry_over o on o.line_id = y.id
      where yn.kind = 'yearly' and y.kind <> 'other' and ${YEAR_OF_ORIGIN} <= ${plan.lastYear}
    ) lines
    group by project_id, source`.execute(db);
  return Map.groupBy(rows, (row) => row.projectId);
};

export const loadPlanFacts = async (ctx: Context, plan: PlanHead): Promise<PlanFacts> => {
  const mediumTerm =
    plan.kind === 'yearly' ? await findCapitalPlan(ctx, plan.firstYear, 'medium_term') : null;
  const listed = Map.groupBy(
    mediumTerm ? await selectCheckedLines(ctx, mediumTerm.id) : [],
    (line) => line.projectId,
  );
  const history = await selectHistory(ctx, plan, (mediumTerm ?? plan).firstYear);
  const rows = await ctx.db
    .selectFrom('project as p')
    .select(['p.id', 'p.code', 'p.name', 'p.investment_group as group', 'p.total_cost as totalCost'])
    .select((eb) =>
      eb('p.status', 'in', [...HALTED_STATUSES])
        .$castTo<boolean>()
        .as('isHalted'),
    )
    .select(
      sql<Source[]>`array(select s.source from project_source s where s.project_id = p.id)`.as('sources'),
    )
    .where(visibleProject(ctx))
    .orderBy('p.code')
    .execute();
  const projects = new Map(
    rows.map((row) => [
      row.id,
      { ...row, mediumTerm: listed.get(row.id) ?? [], history: history.get(row.id) ?? [] },
    ]),
  );
  return {
    plan,
    mediumTerm,
    totals: seesAllProjects(ctx) ? await selectDecidedTotals(ctx, plan.id) : [],
    lines: (await selectCheckedLines(ctx, plan.id)).filter((line) => projects.has(line.projectId)),
    projects,
    today: localDay(ctx.now),
  };
};
