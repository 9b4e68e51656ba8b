// Reminds the office of the steps of the calendar, and of results that should have replaced an estimate.
import type { Words } from '../../kernel/problem.ts';
import type { Context } from '../../store/context.ts';
import { listPersonsWithRole, remindOf, settle } from '../notices/index.ts';
import { columnOf, listYears, namePlan, type PlanPeriod, type PlanSummary, STEP_NAMES } from './contract.ts';
import { selectPlans, selectSteps, selectValues } from './queries.ts';
import { findSettlementDay, listCalendar } from './rules/law.ts';

/** By period, because the start of a plan is due before the plan exists. */
const keyOf = ({ kind, firstYear }: PlanPeriod, matter?: string): string =>
  `financial_plan:${kind}-${firstYear}${matter ? `/${matter}` : ''}`;

/** `matter`: a step or the column of a result; all reminders of the plan without it. */
export const settleReminders = (ctx: Context, plan: PlanPeriod, matter?: string): Promise<void> =>
  settle(ctx, keyOf(plan, matter));

type Due = { period: PlanPeriod; matter: string; name: Words; dueOn: string | null };

const listStepsOf = (period: PlanPeriod): Due[] =>
  listCalendar(period).map(({ step, dueOn }) => ({ period, matter: step, name: STEP_NAMES[step], dueOn }));

const listDue = async (ctx: Context, plan: PlanSummary, hasSuccessor: boolean): Promise<Due[]> => {
  const done = new Set<string>((await selectSteps(ctx.db, plan.id)).map(({ step }) => step));
  const steps = done.has('council_decision')
    ? []
    : listStepsOf(plan).filter(({ matter }) => !done.has(matter));
  if (plan.kind !== 'five_year') return steps;
  const filled = new Set((await selectValues(ctx.db, plan.id, plan.version)).map(({ column }) => column));
  const results = listYears(plan)
    .filter((year) => filled.has(columnOf(year, 'estimate')) && !filled.has(columnOf(year, 'result')))
    .map((year) => ({
      period: plan,
      matter: columnOf(year, 'result'),
      name: { vi: `Nhập số quyết toán năm ${year}`, en: `Enter the result of ${year}` },
      dueOn: findSettlementDay(plan, year),
    }));
  const next = hasSuccessor
    ? []
    : listStepsOf({ kind: plan.kind, firstYear: plan.firstYear + 5 }).slice(0, 1);
  return [...steps, ...results, ...next];
};

export const remindOfFinancialPlans = async (ctx: Context, day: string): Promise<void> => {
  const plans = await selectPlans(ctx).execute();
  if (plans.length === 0) return;
  const personIds = await listPersonsWithRole(ctx.db, 'office');
  const root = await ctx.db
    .selectFrom('org_unit')
    .select('id')
    .where('parent_id', 'is', null)
    .executeTakeFirstOrThrow();
  for (const plan of plans) {
    const hasSuccessor = plans.some(
      ({ kind, firstYear }) => kind === plan.kind && firstYear > plan.firstYear,
    );
    const items = (await listDue(ctx, plan, hasSuccessor)).flatMap(({ period, matter, name, dueOn }) => {
      const title = namePlan(period);
      if (!dueOn) return [];
      return {
        key: keyOf(period, matter),
        kind: 'financial_step_due' as const,
        objectType: 'financial_plan',
        objectId: plan.id,
        dueOn,
        unitId: root.id,
        personIds,
        isPrivate: true,
        name: { vi: `${name.vi} (${title.vi})`, en: `${name.en} (${title.en})` },
        link: `/investment/financial-plan?plan=${plan.id}&view=checks`,
      };
    });
    await remindOf(ctx, day, items);
  }
};
