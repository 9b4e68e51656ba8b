import type { Context } from '../../../store/context.ts';
import { namePlan, type PlanSummary } from '../contract.ts';
import type { events } from '../records.ts';

export const recordEvent = (
  ctx: Context,
  plan: PlanSummary,
  verb: keyof typeof events,
  data: Record<string, string | number> = {},
): void =>
  ctx.record({
    verb,
    objectType: 'financial_plan',
    objectId: plan.id,
    data: { title: namePlan(plan).vi, ...data },
  });
