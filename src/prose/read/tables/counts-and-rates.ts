// "Kế hoạch | Số lượng | Tỷ lệ (%)": the plan is that of either column, and the rate can be the share of that plan.
import type { Picked } from './figures.ts';

/** In points. */
const MOST_ROUNDED = 0.6;

const isRate = ({ read, column }: Picked): boolean => (read.unit || column.unit) === '%';

const isBeside = (a: Picked, b: Picked): boolean =>
  a.period === b.period && a.column.part === b.column.part && a.column.place === b.column.place;

/** A plan whose cell says "80%" belongs to the rate beside the count. */
export function findPlanOfRate(result: Picked, plans: readonly Picked[]): Picked | undefined {
  return result.column.measure !== undefined && isRate(result)
    ? plans.find((plan) => plan.read.unit === '%' && isBeside(plan, result))
    : undefined;
}

/** The rate that is the result divided by its plan, and so no measure of its own. */
export function findShareOfPlan(
  result: Picked,
  plan: Picked,
  results: readonly Picked[],
): Picked | undefined {
  if (result.column.measure === undefined || isRate(result) || isRate(plan)) return undefined;
  const share = (Number(result.read.value) / Number(plan.read.value)) * 100;
  return results.find(
    (one) => isRate(one) && isBeside(one, result) && Math.abs(Number(one.read.value) - share) < MOST_ROUNDED,
  );
}
