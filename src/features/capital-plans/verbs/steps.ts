import { formatDay } from '../../../kernel/format.ts';
import { invalidField, notFound, ruleBroken } from '../../../kernel/problem.ts';
import type { Context } from '../../../store/context.ts';
import { settle } from '../../notices/index.ts';
import type { Verb } from '../../slice.ts';
import { type contract, type PlanHead, STEP_NAMES, STEPS, type Step, type StepName } from '../contract.ts';
import { loadDocuments, toDecision } from '../queries/documents.ts';
import { getPlanRow } from '../queries/plans.ts';
import { nameOfPlan } from '../rules/lines.ts';
import { checkDecision } from './check-grounds.ts';
import { notifyOwners } from './notify-owners.ts';
import { recordPlanEvent } from './plans.ts';

/** Not by the plan's id, because reminders begin before the plan is created. */
export const reminderKeyOf = (
  { kind, firstYear }: Pick<PlanHead, 'kind' | 'firstYear'>,
  item: string,
): string => `capital_calendar:${kind}-${firstYear}/${item}`;

export const selectSteps = async (ctx: Context, planId: string): Promise<Step[]> => {
  const rows = await ctx.db
    .selectFrom('capital_plan_step')
    .selectAll()
    .where('plan_id', '=', planId)
    .execute();
  const documentOf = await loadDocuments(ctx, rows);
  return STEPS.flatMap((step) =>
    rows
      .filter((row) => row.step === step)
      .map((row) => ({ step, note: row.note, ...toDecision(row, documentOf) })),
  );
};

export const listCapitalSteps: Verb<typeof contract.listCapitalSteps> = async (ctx, { id }) => {
  await getPlanRow(ctx, id);
  return { steps: await selectSteps(ctx, id) };
};

/** Steps are recorded in their order, so the position in `steps` is that in STEPS. */
const checkOrder = (steps: readonly Step[], step: StepName, decidedOn: string): void => {
  const at = STEPS.indexOf(step);
  const missing = STEPS.slice(steps.length, at)[0];
  if (missing)
    throw ruleBroken('step_missing', {
      vi: `Cần ghi nhận bước “${STEP_NAMES[missing].vi}” trước`,
      en: `Record the step “${STEP_NAMES[missing].en}” first`,
    });
  const other = steps.find(
    (one, its) => (its < at && one.decidedOn > decidedOn) || (its > at && one.decidedOn < decidedOn),
  );
  if (!other) return;
  const name = STEP_NAMES[other.step];
  const order =
    other.decidedOn > decidedOn ? { vi: 'sớm hơn', en: 'before' } : { vi: 'muộn hơn', en: 'after' };
  throw invalidField('decidedOn', 'step_order', {
    vi: `Không thể ${order.vi} bước “${name.vi}” ngày ${formatDay(other.decidedOn)}`,
    en: `Cannot be ${order.en} the step “${name.en}” of ${formatDay(other.decidedOn, 'en')}`,
  });
};

export const recordCapitalStep: Verb<typeof contract.recordCapitalStep> = async (ctx, input) => {
  const { id, step, note, decidedOn } = input;
  const plan = await getPlanRow(ctx, id, { lock: true });
  const columns = { ...(await checkDecision(ctx, input, note)), note };
  checkOrder(await selectSteps(ctx, id), step, decidedOn);
  await ctx.db
    .insertInto('capital_plan_step')
    .values({ body_id: ctx.body.id, plan_id: id, step, ...columns })
    .onConflict((conflict) => conflict.columns(['body_id', 'plan_id', 'step']).doUpdateSet(columns))
    .execute();
  recordPlanEvent(ctx, plan, 'capital_plans.record_step', {
    step,
    on: decidedOn,
    number: input.documentNumber,
  });
  await settle(ctx, reminderKeyOf(plan, step));
  if (step === 'assignment') {
    const name = nameOfPlan(plan);
    const title = {
      vi: `Ủy ban nhân dân đã giao ${name.vi}`,
      en: `The People's Committee has assigned the ${name.en}`,
    };
    await notifyOwners(ctx, plan, { key: 'assigned', title, view: 'lines' });
  }
  return { steps: await selectSteps(ctx, id) };
};

export const removeCapitalStep: Verb<typeof contract.removeCapitalStep> = async (ctx, { id, step }) => {
  const plan = await getPlanRow(ctx, id, { lock: true });
  const steps = await selectSteps(ctx, id);
  if (!steps.some((one) => one.step === step)) throw notFound({ vi: 'bước này', en: 'step' });
  if (steps.at(-1)?.step !== step)
    throw ruleBroken('later_step', {
      vi: 'Cần bỏ các bước sau bước này trước',
      en: 'Remove the later steps first',
    });
  await ctx.db.deleteFrom('capital_plan_step').where('plan_id', '=', id).where('step', '=', step).execute();
  recordPlanEvent(ctx, plan, 'capital_plans.remove_step', { step });
  return { steps: steps.slice(0, -1) };
};
