import { newId } from '../../../kernel/ids.ts';
import { invalidField, notFound, ruleBroken } from '../../../kernel/problem.ts';
import { refuseSecretWords } from '../../documents/index.ts';
import type { Verb } from '../../slice.ts';
import { type contract, MAX_SCENARIOS } from '../contract.ts';
import { getPlanRow, selectScenarios } from '../queries.ts';
import { findAssumptionFault } from '../rules/scenarios.ts';
import { recordEvent } from './record-event.ts';

export const addFinancialScenario: Verb<typeof contract.addFinancialScenario> = async (ctx, input) => {
  const { id, ...scenario } = input;
  const plan = await getPlanRow(ctx, id, { isLocked: true });
  if (plan.kind !== 'five_year')
    throw ruleBroken('no_frame', {
      vi: 'Kịch bản được so với khung 5 năm; kế hoạch 3 năm không có khung',
      en: 'Scenarios are compared with the five-year frame; a three-year plan has none',
    });
  for (const field of ['growth', 'shortfall'] as const) {
    const fault = findAssumptionFault(field, scenario[field]);
    if (fault) throw invalidField(field, 'out_of_range', fault);
  }
  refuseSecretWords([scenario.name]);
  const others = await selectScenarios(ctx.db, id);
  if (others.some(({ name }) => name === scenario.name))
    throw invalidField('name', 'name_taken', {
      vi: 'Đã có kịch bản tên này',
      en: 'A scenario has this name',
    });
  if (others.length >= MAX_SCENARIOS)
    throw ruleBroken('too_many_scenarios', {
      vi: `Một kế hoạch lưu tối đa ${MAX_SCENARIOS} kịch bản; hãy xóa bớt`,
      en: `A plan keeps at most ${MAX_SCENARIOS} scenarios; delete one`,
    });
  const scenarioId = newId();
  await ctx.db
    .insertInto('financial_scenario')
    .values({ body_id: ctx.body.id, id: scenarioId, plan_id: id, ...scenario })
    .execute();
  recordEvent(ctx, plan, 'financial_plans.add_scenario', { name: scenario.name });
  return { scenarioId };
};

export const removeFinancialScenario: Verb<typeof contract.removeFinancialScenario> = async (ctx, input) => {
  const plan = await getPlanRow(ctx, input.id);
  const removed = await ctx.db
    .deleteFrom('financial_scenario')
    .where('plan_id', '=', plan.id)
    .where('id', '=', input.scenarioId)
    .returning('name')
    .executeTakeFirst();
  if (!removed) throw notFound({ vi: 'kịch bản này', en: 'scenario' });
  recordEvent(ctx, plan, 'financial_plans.remove_scenario', removed);
  return {};
};
