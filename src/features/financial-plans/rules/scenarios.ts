// What another course of revenue does to investment, or to debt where investment is kept.
import { type DecimalString, decimal } from '../../../kernel/decimal.ts';
import { sumAmounts } from '../../../kernel/money.ts';
import type { Words } from '../../../kernel/problem.ts';
import { columnOf, lastYearOf, readColumn, type Stage } from '../contract/columns.ts';
import type { Assumptions } from '../contract/plan.ts';
import type { RowCode } from '../contract/rows.ts';
import { type Figures, rounded } from './figures.ts';
import { findLimits } from './law.ts';
import { computeRemaining, growthOf, percentOf } from './rolling.ts';

type ScenarioYear = {
  year: number;
  stage: Stage;
  revenue: DecimalString;
  growth: DecimalString | null;
};

export type Outcome = {
  years: ScenarioYear[];
  revenue: DecimalString;
  /** The frame minus the revenue; negative where the frame is exceeded. */
  gap: DecimalString;
  /** The part of revenue that the province keeps, in per cent, as in the frame. */
  ownShare: DecimalString | null;
  /** Without new loans: the province's part of the gap, also in per cent of the investment left. */
  investmentCut: DecimalString | null;
  investmentCutPercent: DecimalString | null;
  /** With investment kept: the closing debt of the frame plus that part, and the ceiling of the last year. */
  debt: DecimalString | null;
  ceiling: DecimalString | null;
  isOverCeiling: boolean;
};

const RANGES = { growth: [-50, 100], shortfall: [0, 100] } as const;

export const findAssumptionFault = (
  field: keyof typeof RANGES,
  value: DecimalString | null,
): Words | null => {
  const [min, max] = RANGES[field];
  return value !== null && (decimal(value).lt(min) || decimal(value).gt(max))
    ? { vi: `Hãy nhập từ ${min}% đến ${max}%`, en: `Enter ${min}% to ${max}%` }
    : null;
};

const factorOf = (percent: DecimalString) => decimal(percent).div(100).plus(1);

/** Null where a figure that the assumptions need is missing. */
const projectYears = (figures: Figures, afterYear: number, assumed: Assumptions): ScenarioYear[] | null => {
  const { value } = figures;
  const { doneCells, done, budgetCell, base, openYears } = computeRemaining(figures, 'revenue', afterYear);
  if (done === null) return null;
  const years = [...doneCells, ...(budgetCell ? [budgetCell] : [])].flatMap(({ column }) => {
    const yearly = readColumn(column);
    return yearly ? [{ ...yearly, revenue: value('revenue', column) ?? '0' }] : [];
  });
  let last = base;
  for (const year of openYears) {
    const planned = columnOf(year, 'plan');
    const prices = assumed.driver === 'grdp' ? (value('cpi', planned) ?? value('cpi', 'frame')) : '0';
    if (assumed.growth === null) last = value('revenue', planned);
    else if (last === null || prices === null) return null;
    else last = rounded(factorOf(assumed.growth).times(factorOf(prices)).times(last));
    if (last === null) return null;
    years.push({ year, stage: 'plan', revenue: last });
  }
  const collected = decimal(100).minus(assumed.shortfall).div(100);
  return years
    .map((one) => (one.year > afterYear ? { ...one, revenue: rounded(collected.times(one.revenue)) } : one))
    .map((one, at, all) => ({ ...one, growth: growthOf(one.revenue, all[at - 1]?.revenue ?? null) }));
};

/** The ceiling of the last year moves with that year's revenue. */
const findCeiling = ({ plan, value }: Figures, revenue: DecimalString, ownShare: DecimalString | null) => {
  const column = columnOf(lastYearOf(plan), 'plan');
  const rate = value('ceiling_rate', column) ?? findLimits(plan)?.value.ceiling.lower;
  const share = percentOf(value('own_revenue', column), value('revenue', column)) ?? ownShare;
  return rate && share ? rounded(decimal(revenue).times(share).times(rate).div(10_000)) : null;
};

export const runScenario = (figures: Figures, afterYear: number, assumed: Assumptions): Outcome | null => {
  const { value } = figures;
  const frame = value('revenue', 'frame');
  const years = projectYears(figures, afterYear, assumed);
  if (frame === null || !years) return null;
  const revenue = sumAmounts(years.map((one) => one.revenue));
  const gap = rounded(decimal(frame).minus(revenue));
  const ownShare = percentOf(value('own_revenue', 'frame'), frame);
  const kept = (amount: DecimalString) => ownShare && rounded(decimal(amount).times(ownShare).div(100));
  const investmentCut = kept(decimal(gap).gt(0) ? gap : '0');
  const closing = value('debt_closing', 'frame');
  const debt = closing && investmentCut && sumAmounts([closing, investmentCut]);
  const ceiling = findCeiling(figures, years.at(-1)?.revenue ?? '0', ownShare);
  return {
    years,
    revenue,
    gap,
    ownShare,
    investmentCut,
    investmentCutPercent: percentOf(investmentCut, computeRemaining(figures, 'investment', afterYear).left),
    debt,
    ceiling,
    isOverCeiling: debt !== null && ceiling !== null && decimal(debt).gt(ceiling),
  };
};

/** The needed growth rounded up to one decimal, so that the stated rate does reach the frame. */
export const findReachingGrowth = (
  figures: Figures,
  afterYear: number,
  row: RowCode = 'revenue',
): DecimalString | null => {
  const { neededGrowth } = computeRemaining(figures, row, afterYear);
  return neededGrowth && rounded(decimal(neededGrowth).times(10).ceil().div(10));
};
