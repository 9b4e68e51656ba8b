import { decimal } from '../../../kernel/decimal.ts';
import { invalidField } from '../../../kernel/problem.ts';
import { json } from '../../../store/json.ts';
import type { Verb } from '../../slice.ts';
import type { contract } from '../contract.ts';
import { getYearPlan } from '../queries/year.ts';

export const getDisbursementSchedule: Verb<typeof contract.getDisbursementSchedule> = async (ctx, { year }) =>
  (await getYearPlan(ctx.db, year)).schedule;

export const setDisbursementSchedule: Verb<typeof contract.setDisbursementSchedule> = async (
  ctx,
  { year, curve, dueDay },
) => {
  const plan = await getYearPlan(ctx.db, year);
  const wrong = curve.findIndex(
    (percent, index) => decimal(percent).gt(100) || decimal(percent).lt(curve[index - 1] ?? 0),
  );
  if (wrong >= 0)
    throw invalidField(`curve.${wrong}`, 'not_cumulative', {
      vi: 'Tỷ lệ lũy kế không được thấp hơn tháng trước và không quá 100',
      en: 'A cumulative percentage is at least that of the month before and at most 100',
    });
  const values = { curve: json(curve), due_day: dueDay };
  await ctx.db
    .insertInto('disbursement_schedule')
    .values({ body_id: ctx.body.id, plan_id: plan.id, ...values })
    .onConflict((conflict) => conflict.columns(['body_id', 'plan_id']).doUpdateSet(values))
    .execute();
  ctx.record({
    verb: 'disbursements.set_schedule',
    objectType: 'disbursement',
    objectId: plan.id,
    data: { year, curve, dueDay },
  });
  return { curve, dueDay };
};
