import type { InputOf } from '../../../kernel/endpoint.ts';
import { newId } from '../../../kernel/ids.ts';
import { invalidField, Problem, ruleBroken } from '../../../kernel/problem.ts';
import type { Context } from '../../../store/context.ts';
import { refuseSecretWords } from '../../documents/index.ts';
import type { Verb } from '../../slice.ts';
import {
  type contract,
  type FinancialPlan,
  namePlan,
  type PlanPeriod,
  type PlanSummary,
} from '../contract.ts';
import {
  chooseVersion,
  getPlanRow,
  seesDrafts,
  selectCapitalTotals,
  selectPlans,
  selectScenarios,
  selectSteps,
  selectValues,
  withDocuments,
} from '../queries.ts';
import { settleReminders } from '../remind.ts';
import { runChecks } from '../rules/checks.ts';
import { computeFigures, listCells } from '../rules/figures.ts';
import { findProcedure } from '../rules/law.ts';
import { carryOver } from '../rules/rolling.ts';
import { recordEvent } from './record-event.ts';
import { insertVersion } from './values.ts';

export const listFinancialPlans: Verb<typeof contract.listFinancialPlans> = async (ctx) => ({
  plans: await selectPlans(ctx).orderBy('first_year', 'desc').orderBy('kind').execute(),
});

const refusePeriod = (period: PlanPeriod, others: readonly PlanPeriod[]): void => {
  if (period.kind === 'three_year' && !findProcedure(period)?.value.three_year)
    throw invalidField('firstYear', 'three_year_closed', {
      vi: 'Kế hoạch 3 năm chỉ có cho các năm ngân sách 2017 đến 2025; từ năm 2026 Luật 89/2025/QH15 không còn quy định kế hoạch này',
      en: 'Three-year plans exist for the budget years 2017 to 2025 only; Law 89/2025/QH15 ended them in 2026',
    });
  const distance = period.kind === 'five_year' ? 5 : 1;
  const other = others.find(({ firstYear }) => Math.abs(firstYear - period.firstYear) < distance);
  if (!other) return;
  const { vi, en } = namePlan(other);
  const message = { vi: `Đã có ${vi}; hãy mở kế hoạch đó`, en: `${en} exists; open that one` };
  throw new Problem('duplicate', 'period_taken', message, [
    { field: 'firstYear', code: 'period_taken', message },
  ]);
};

/** Returns the version of the new plan. */
const takeOver = async (ctx: Context, plan: PlanSummary, earlier: PlanSummary): Promise<number> => {
  const values = carryOver(computeFigures(earlier, await selectValues(ctx.db, earlier.id, earlier.version)));
  if (values.length === 0) return 0;
  return insertVersion(ctx, plan, {
    reason: `Chuyển từ ${namePlan(earlier).vi}, bản ${earlier.version}`,
    documentId: null,
    fileName: null,
    changes: values.map((value) => ({ ...value, place: null })),
  });
};

export const createFinancialPlan: Verb<typeof contract.createFinancialPlan> = async (ctx, input) => {
  const { kind, firstYear } = input;
  const others = await selectPlans(ctx).where('kind', '=', kind).execute();
  refusePeriod(input, others);
  const earlier = others.find((one) => one.firstYear === firstYear - (kind === 'five_year' ? 5 : 1));
  const illustrative = input.illustrative || Boolean(earlier?.illustrative);
  const plan = { id: newId(), kind, firstYear, illustrative, isDraft: true, version: 0 };
  await ctx.db
    .insertInto('financial_plan')
    .values({ body_id: ctx.body.id, id: plan.id, kind, first_year: firstYear, illustrative })
    .execute();
  recordEvent(ctx, plan, 'financial_plans.create');
  return { ...plan, version: earlier ? await takeOver(ctx, plan, earlier) : 0 };
};

export const getFinancialPlan = async (
  ctx: Context,
  { id, version }: InputOf<typeof contract.getFinancialPlan>,
): Promise<FinancialPlan> => {
  const plan = await getPlanRow(ctx, id);
  const shownVersion = chooseVersion(ctx, plan, version);
  const values = await selectValues(ctx.db, id, shownVersion);
  const figures = computeFigures(plan, values);
  const steps = await withDocuments(ctx, await selectSteps(ctx.db, id));
  // The totals of capital plans include projects that others may not see.
  const capital = seesDrafts(ctx) ? await selectCapitalTotals(ctx.db, plan) : [];
  return {
    ...plan,
    shownVersion,
    values,
    totals: listCells(plan).flatMap((cell) => {
      const { value, formula } = figures.figure(cell.row, cell.column);
      return formula && value !== null ? [{ ...cell, value }] : [];
    }),
    checks: runChecks({ ...figures, capital, steps }),
    steps,
    scenarios: await selectScenarios(ctx.db, id),
  };
};

export const updateFinancialPlan: Verb<typeof contract.updateFinancialPlan> = async (ctx, input) => {
  const { id, isDraft, review, generalAim, specificAims, measures } = input;
  const plan = await getPlanRow(ctx, id, { isLocked: true });
  refuseSecretWords([review, generalAim, specificAims, measures]);
  await ctx.db
    .updateTable('financial_plan')
    .set({ is_draft: isDraft, review, general_aim: generalAim, specific_aims: specificAims, measures })
    .where('id', '=', id)
    .execute();
  if (isDraft === plan.isDraft) recordEvent(ctx, plan, 'financial_plans.update');
  else recordEvent(ctx, plan, isDraft ? 'financial_plans.withdraw' : 'financial_plans.share');
  return {};
};

export const deleteFinancialPlan: Verb<typeof contract.deleteFinancialPlan> = async (ctx, { id }) => {
  const plan = await getPlanRow(ctx, id, { isLocked: true });
  if (!plan.isDraft || (await selectSteps(ctx.db, id)).length > 0)
    throw ruleBroken('plan_in_use', {
      vi: 'Chỉ xóa được dự thảo chưa ghi nhận bước nào',
      en: 'Only a draft without recorded steps can be deleted',
    });
  await ctx.db.deleteFrom('financial_plan').where('id', '=', id).execute();
  await settleReminders(ctx, plan);
  recordEvent(ctx, plan, 'financial_plans.delete');
  return {};
};
