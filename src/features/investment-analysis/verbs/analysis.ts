import { invalidField } from '../../../kernel/problem.ts';
import { seesAllProjects } from '../../capital-plans/index.ts';
import type { Verb } from '../../slice.ts';
import { BASES, type contract } from '../contract.ts';
import {
  listDecidedSums,
  listLineSums,
  listUnitSums,
  listYearlyPlans,
  selectLatestMonth,
} from '../queries.ts';
import { getRankingRule, rankUnits } from '../rules/ranking.ts';
import { sumTrends } from '../rules/trends.ts';

export const getInvestmentTrends: Verb<typeof contract.getInvestmentTrends> = async (ctx, { from, to }) => {
  if (from && to && from > to)
    throw invalidField('to', 'before_start', {
      vi: `Năm cuối ${to} không được trước năm đầu ${from}`,
      en: `The last year ${to} must not be before the first year ${from}`,
    });
  const all = await listYearlyPlans(ctx);
  const plans = all.filter(({ year }) => year >= (from ?? year) && year <= (to ?? year));
  const ids = plans.map(({ id }) => id);
  const isPartial = !seesAllProjects(ctx);
  const decided = isPartial ? [] : await listDecidedSums(ctx, ids);
  return {
    ...sumTrends(
      plans.map(({ year }) => year),
      await listLineSums(ctx, ids),
      decided,
    ),
    planYears: all.map(({ year }) => year),
    isPartial,
    illustrative: plans.some(({ illustrative }) => illustrative),
  };
};

export const rankInvestmentUnits: Verb<typeof contract.rankInvestmentUnits> = async (ctx, input) => {
  const plan = (await listYearlyPlans(ctx)).find(({ year }) => year === input.year);
  const latestMonth = plan ? await selectLatestMonth(ctx, plan.id) : 0;
  const month = Math.min(input.month ?? latestMonth, latestMonth);
  const isPartial = !seesAllProjects(ctx);
  const sums = plan && month ? await listUnitSums(ctx, plan.id, month) : [];
  // A unit sees single projects of other owners to which it contributes; their sum is not that owner's rate.
  const units = sums.filter(({ id }) => !isPartial || ctx.actor?.unitIds.has(id));
  const { value, ...basis } = getRankingRule(input.year);
  return {
    month,
    latestMonth,
    rankings: units.length ? BASES.map((base) => rankUnits(units, base, value.minimumPlan)) : [],
    rule: { ...basis, ...value },
    isPartial,
  };
};
