// Reminds the office of the due days of capital plans, also of plans that are not created yet.
import { upperFirst } from '../../kernel/format.ts';
import type { Context } from '../../store/context.ts';
import { type DueItem, listPersonsWithRole, remindOf, settle } from '../notices/index.ts';
import type { PlanHead } from './contract.ts';
import { selectPlans, summarizePlan } from './queries/plans.ts';
import { findCalendar, isDivided, nameOfPlan } from './rules.ts';
import { linkTo } from './verbs/notify-owners.ts';
import { reminderKeyOf, selectSteps } from './verbs/steps.ts';

type Period = Pick<PlanHead, 'kind' | 'firstYear' | 'lastYear'>;

/** The plans that can have a due day around this year. */
const listPeriods = (plans: readonly PlanHead[], year: number): Period[] => {
  // Due days before a year are announced while the plan is prepared; those after it need a plan to close.
  const years = [year - 2, year - 1, year, year + 1].filter(
    (one) => one > year || plans.some((plan) => plan.kind === 'yearly' && plan.firstYear === one),
  );
  const starts = plans
    .filter((plan) => plan.kind === 'medium_term')
    .flatMap((plan) => [plan.firstYear, plan.lastYear + 1]);
  return [
    ...years.map((one): Period => ({ kind: 'yearly', firstYear: one, lastYear: one })),
    ...[...new Set(starts)]
      .filter((one) => one >= year)
      .map((one): Period => ({ kind: 'medium_term', firstYear: one, lastYear: one + 4 })),
  ];
};

export const remindCapitalPlans = async (ctx: Context, day: string): Promise<void> => {
  const plans = await selectPlans(ctx);
  const unit = plans.length
    ? await ctx.db.selectFrom('org_unit').select('id').where('parent_id', 'is', null).executeTakeFirst()
    : null;
  if (!unit) return;
  const personIds = await listPersonsWithRole(ctx.db, 'office');
  const due: DueItem[] = [];
  for (const period of listPeriods(plans, Number(day.slice(0, 4)))) {
    const plan = plans.find((one) => one.kind === period.kind && one.firstYear === period.firstYear);
    const progress = plan && {
      steps: await selectSteps(ctx, plan.id),
      isDivided: isDivided(await summarizePlan(ctx, plan)),
    };
    const name = nameOfPlan(plan ?? period);
    for (const item of findCalendar(period, progress)?.items.filter((one) => !one.isCentral) ?? []) {
      const key = reminderKeyOf(period, item.key);
      // What leaves no record in Plenum is announced, but never reported as late.
      if (item.isDone ?? item.dueOn < day) await settle(ctx, key);
      else
        due.push({
          key,
          kind: 'capital_plan_due',
          objectType: 'capital_plan',
          objectId: plan?.id ?? ctx.body.id,
          dueOn: item.dueOn,
          unitId: unit.id,
          personIds,
          isPrivate: true,
          name: {
            vi: `${upperFirst(name.vi)} – ${item.name.vi}`,
            en: `${upperFirst(name.en)} – ${item.name.en}`,
          },
          link: linkTo(period, 'calendar'),
        });
    }
  }
  await remindOf(ctx, day, due);
};
