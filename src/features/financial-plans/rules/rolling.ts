// The frame as the years pass: what is done, what is left, and the growth that would still reach it.
import { type DecimalString, decimal } from '../../../kernel/decimal.ts';
import { sumAmounts } from '../../../kernel/money.ts';
import { columnOf, lastYearOf, listColumns, listYears, readColumn } from '../contract/columns.ts';
import type { Cell, Value } from '../contract/plan.ts';
import { isPercent, isTotal, ROW_CODES, ROWS, type RowCode, rootOf } from '../contract/rows.ts';
import { computeFigures, type Figures, rounded } from './figures.ts';

/** Null where the base is missing or not positive. */
export const percentOf = (part: DecimalString | null, base: DecimalString | null): DecimalString | null =>
  part !== null && base !== null && decimal(base).gt(0) ? rounded(decimal(part).div(base).times(100)) : null;

export const growthOf = (value: DecimalString | null, base: DecimalString | null): DecimalString | null => {
  const percent = percentOf(value, base);
  return percent === null ? null : rounded(decimal(percent).minus(100));
};

/** The result of a year, or its estimate until there is one. A total and its parts come from the same column. */
export const findDoneColumn = ({ value }: Figures, row: RowCode, year: number): string | null =>
  [columnOf(year, 'result'), columnOf(year, 'estimate')].find((one) => value(rootOf(row), one) !== null) ??
  null;

/** The year before the plan while none is done. */
export const findLastDoneYear = (figures: Figures): number =>
  listYears(figures.plan).findLast((year) => findDoneColumn(figures, 'revenue', year)) ??
  figures.plan.firstYear - 1;

/** The rate g, in per cent, for which base × ((1 + g) + … + (1 + g)^years) is `left`. */
export const solveGrowth = (
  base: DecimalString,
  left: DecimalString,
  years: number,
): DecimalString | null => {
  if (years < 1 || decimal(base).lte(0) || decimal(left).lte(0)) return null;
  const wanted = decimal(left).div(base);
  let [low, high] = [decimal(0), wanted.plus(1)];
  while (high.minus(low).gt('1e-10')) {
    const factor = low.plus(high).div(2);
    let sum = decimal(0);
    for (let year = 0; year < years; year++) sum = sum.plus(1).times(factor);
    if (sum.lt(wanted)) low = factor;
    else high = factor;
  }
  return rounded(high.minus(1).times(100));
};

type Remaining = {
  frame: DecimalString | null;
  doneCells: Cell[];
  /** Null where a year that counts as done has no figures; `left` is then unknown too. */
  done: DecimalString | null;
  /** The next year's budget, where there is one. */
  budgetCell: Cell | null;
  budget: DecimalString | null;
  left: DecimalString | null;
  /** The years that have neither a result nor a budget. */
  openYears: number[];
  /** The amount of the year before those. */
  base: DecimalString | null;
  neededGrowth: DecimalString | null;
};

/** left = frame − Σ done − budget of the next year. */
export const computeRemaining = (figures: Figures, row: RowCode, afterYear: number): Remaining => {
  const years = listYears(figures.plan);
  const amountOf = ({ column }: Cell) => figures.value(row, column) ?? '0';
  const columns = years.filter((year) => year <= afterYear).map((year) => findDoneColumn(figures, row, year));
  const doneCells = columns.flatMap((column) => (column ? [{ row, column }] : []));
  const done = columns.includes(null) ? null : sumAmounts(doneCells.map(amountOf));
  const next = columnOf(afterYear + 1, 'budget');
  const budgetCell = figures.value(rootOf(row), next) === null ? null : { row, column: next };
  const budget = budgetCell && amountOf(budgetCell);
  const frame = figures.value(row, 'frame');
  const left =
    frame === null || done === null
      ? null
      : rounded(
          decimal(frame)
            .minus(done)
            .minus(budget ?? 0),
        );
  const openYears = years.filter((year) => year > afterYear + (budgetCell ? 1 : 0));
  const base = budget ?? figures.value(row, findDoneColumn(figures, row, afterYear) ?? '');
  const neededGrowth =
    ROWS[row].grows && left !== null && base !== null ? solveGrowth(base, left, openYears.length) : null;
  return { frame, doneCells, done, budgetCell, budget, left, openYears, base, neededGrowth };
};

/**
 * The geometric mean over the planned years: of the rates in a row of rates, else of the growth from the year before
 * the plan, or from its first year where that is missing.
 */
export const computeAverageGrowth = (figures: Figures, row: RowCode): DecimalString | null => {
  const { plan, value } = figures;
  const planned = listYears(plan).map(
    (year) => value(row, columnOf(year, 'plan')) ?? value(row, columnOf(year, 'budget')),
  );
  const meanOf = (factor: ReturnType<typeof decimal>, years: number) =>
    rounded(factor.pow(decimal(1).div(years)).minus(1).times(100));
  if (isPercent(row)) {
    if (ROWS[row].block !== 'assumptions' || planned.includes(null)) return null;
    const factors = planned.map((rate) => decimal(rate ?? 0).div(100));
    return meanOf(
      factors.reduce((product, rate) => product.times(rate.plus(1)), decimal(1)),
      planned.length,
    );
  }
  const before = value(row, findDoneColumn(figures, row, plan.firstYear - 1) ?? '');
  const percent = percentOf(planned.at(-1) ?? null, before ?? planned[0] ?? null);
  if (!ROWS[row].grows || percent === null) return null;
  return meanOf(decimal(percent).div(100), planned.length - (before === null ? 1 : 0));
};

/** One amount against the central estimate and against the province's own budget. */
export const compareRevenue = (figures: Figures, year: number) => {
  const column = findDoneColumn(figures, 'revenue', year);
  const revenue = column && figures.value('revenue', column);
  if (!column || revenue === null) return null;
  const bases = (['central', 'budget'] as const).flatMap((stage) => {
    const percent = percentOf(revenue, figures.value('revenue', columnOf(year, stage)));
    return percent === null ? [] : [{ stage, column: columnOf(year, stage), percent }];
  });
  return { column, revenue, bases };
};

/** What the next plan of the same kind takes over. */
export const carryOver = (earlier: Figures): Value[] => {
  const { kind, firstYear } = earlier.plan;
  const next = { kind, firstYear: firstYear + (kind === 'five_year' ? 5 : 1) };
  const find = kind === 'five_year' ? findForNextPeriod : findForNextYear;
  const values = listColumns(next).flatMap((column) =>
    ROW_CODES.flatMap((row) => {
      const value = row === 'ceiling_rate' ? null : find(earlier, row, column);
      return value === null ? [] : [{ row, column, value }];
    }),
  );
  const figures = computeFigures(next, values);
  return values.filter(({ row, column }) => !isTotal(row) || !figures.figure(row, column).formula);
};

/** The first ceiling becomes the starting point of the budget; the new third year is empty. */
const findForNextYear = (earlier: Figures, row: RowCode, column: string): DecimalString | null => {
  const year = earlier.plan.firstYear + 1;
  return earlier.figure(row, column === columnOf(year, 'budget') ? columnOf(year, 'plan') : column).entered;
};

const findForNextPeriod = (earlier: Figures, row: RowCode, column: string): DecimalString | null => {
  const last = lastYearOf(earlier.plan);
  const doneIn = (year: number) => earlier.value(row, findDoneColumn(earlier, row, year) ?? '');
  if (column === 'previous_plan') return earlier.value(row, 'frame');
  if (readColumn(column)?.year === last) return earlier.value(row, column);
  if (column !== 'previous_done' || isPercent(row)) return null;
  if (row === 'debt_opening') return doneIn(earlier.plan.firstYear);
  if (ROWS[row].measure) return doneIn(last);
  const isUsed = listYears(earlier.plan).some((year) => doneIn(year) !== null);
  return isUsed ? computeRemaining(earlier, row, last).done : null;
};
