// The figures of a plan: entered values, and the formulas that compute the rest. Pages, checks, the workbook and the
// report all read the same formulas.
import { type Decimal, type DecimalString, decimal, toDecimalString } from '../../../kernel/decimal.ts';
import {
  columnOf,
  lastYearOf,
  listColumns,
  listYears,
  type PlanPeriod,
  readColumn,
  type Stage,
} from '../contract/columns.ts';
import type { Cell, Value } from '../contract/plan.ts';
import { isTotal, listParts, ROW_CODES, ROWS, type RowCode } from '../contract/rows.ts';
import { findLimits } from './law.ts';

export type Term = Cell & { isSubtracted?: true };
export type Formula =
  | { kind: 'sum'; terms: Term[] }
  /** The first term times the second, which is a percentage. */
  | { kind: 'share'; terms: [Term, Term] }
  /** The first term as a percentage of the second. */
  | { kind: 'ratio'; terms: [Term, Term] }
  /** A rate of the law; the terms decide which of its rates applies. */
  | { kind: 'law'; terms: Term[]; percent: DecimalString };

type Figure = {
  value: DecimalString | null;
  /** Null where the value is the entered one. */
  formula: Formula | null;
  entered: DecimalString | null;
};

export type Figures = {
  plan: PlanPeriod;
  figure: (row: RowCode, column: string) => Figure;
  value: (row: RowCode, column: string) => DecimalString | null;
};

export const keyOf = ({ row, column }: Cell): string => `${row}/${column}`;

/** Exact to the đồng. */
export const rounded = (value: Decimal): DecimalString => toDecimalString(value.toDecimalPlaces(6));

const hasAll = ({ value }: Figures, terms: readonly Term[]): boolean =>
  terms.every(({ row, column }) => value(row, column) !== null);

const sumOfAll = (figures: Figures, terms: Term[]): Formula | null =>
  hasAll(figures, terms) ? { kind: 'sum', terms } : null;

/** The closing debts of the year before, the one that a column continues first. */
export const listEarlierDebts = (figures: Figures, column: string): Cell[] => {
  const yearly = readColumn(column);
  if (!yearly && column !== 'frame') return [];
  const year = (yearly?.year ?? figures.plan.firstYear) - 1;
  const stages: Stage[] = ['result', 'estimate', 'budget'];
  const order: Stage[] = yearly?.stage === 'plan' ? ['plan', ...stages] : [...stages, 'plan'];
  return [
    ...order.map((stage) => columnOf(year, stage)),
    ...(year === figures.plan.firstYear - 1 ? ['previous_done'] : []),
  ]
    .map((earlier): Cell => ({ row: 'debt_closing', column: earlier }))
    .filter((cell) => hasAll(figures, [cell]));
};

const findOpening = (figures: Figures, column: string): Formula | null => {
  if (figures.value('borrowing', column) === null && figures.value('repaid', column) === null) return null;
  const first: Cell = { row: 'debt_opening', column: columnOf(figures.plan.firstYear, 'plan') };
  const [from] = column === 'frame' && hasAll(figures, [first]) ? [first] : listEarlierDebts(figures, column);
  return from ? { kind: 'sum', terms: [from] } : null;
};

/** The higher rate applies only where the figures show that its condition holds. */
const findCeilingRate = ({ plan, value }: Figures, column: string): Formula | null => {
  const ceiling = findLimits(plan)?.value.ceiling;
  const own = value('own_revenue', column);
  if (!ceiling || own === null || !readColumn(column)) return null;
  const rows: RowCode[] = ceiling.higherIf === 'no_balancing' ? ['balancing'] : ['recurrent', 'own_revenue'];
  const other = value(ceiling.higherIf === 'no_balancing' ? 'balancing' : 'recurrent', column);
  const isHigher =
    other !== null &&
    (ceiling.higherIf === 'no_balancing' ? decimal(other).isZero() : decimal(own).gt(other));
  return {
    kind: 'law',
    terms: rows.map((row) => ({ row, column })),
    percent: isHigher ? ceiling.higher : ceiling.lower,
  };
};

const findDebtFormula = (figures: Figures, row: RowCode, column: string): Formula | null => {
  const at = (code: RowCode): Term => ({ row: code, column });
  if (row === 'debt_opening') return findOpening(figures, column);
  if (row === 'ceiling_rate') return findCeilingRate(figures, column);
  if (row === 'debt_closing')
    return hasAll(figures, [at('debt_opening')])
      ? { kind: 'sum', terms: [at('debt_opening'), at('borrowing'), { ...at('repaid'), isSubtracted: true }] }
      : null;
  if (row === 'debt_ceiling') {
    if (column === 'frame')
      return sumOfAll(figures, [{ row, column: columnOf(lastYearOf(figures.plan), 'plan') }]);
    const terms: [Term, Term] = [at('own_revenue'), at('ceiling_rate')];
    return readColumn(column) && hasAll(figures, terms) ? { kind: 'share', terms } : null;
  }
  const terms: [Term, Term] = [at('debt_closing'), at('debt_ceiling')];
  const hasCeiling = () => decimal(figures.value('debt_ceiling', column) ?? 0).gt(0);
  return row === 'ceiling_used' && hasAll(figures, terms) && hasCeiling() ? { kind: 'ratio', terms } : null;
};

const findFormula = (figures: Figures, row: RowCode, column: string): Formula | null => {
  if (ROWS[row].measure) return findDebtFormula(figures, row, column);
  if (row === 'deficit')
    return sumOfAll(figures, [
      { row: 'spending', column },
      { row: 'local_revenue', column, isSubtracted: true },
    ]);
  const terms = listParts(row).map((part) => ({ row: part, column }));
  return terms.some((term) => hasAll(figures, [term])) ? { kind: 'sum', terms } : null;
};

/** An empty cell counts as zero where the other parts of its sum are given, and so do the loans of a budget. */
const isKnown = (figures: Figures, row: RowCode, column: string): boolean => {
  if (figures.value(row, column) !== null) return true;
  if (row === 'borrowing' || row === 'repaid') return figures.value('deficit', column) !== null;
  const total = ROWS[row].partOf as RowCode | undefined;
  if (!total) return false;
  const { value, formula } = figures.figure(total, column);
  return formula !== null || (value === null && isKnown(figures, total, column));
};

/** The five planned years of a row, where all of them are known. */
export const findSumOfYears = (figures: Figures, row: RowCode): Formula | null => {
  const terms = listYears(figures.plan).map((year) => ({ row, column: columnOf(year, 'plan') }));
  const isComplete = !ROWS[row].measure && terms.every(({ column }) => isKnown(figures, row, column));
  return isComplete && terms.some((term) => hasAll(figures, [term])) ? { kind: 'sum', terms } : null;
};

export const compute = ({ value }: Figures, formula: Formula): DecimalString => {
  const amountOf = ({ row, column }: Term) => decimal(value(row, column) ?? 0);
  switch (formula.kind) {
    case 'law':
      return formula.percent;
    case 'share':
      return rounded(amountOf(formula.terms[0]).times(amountOf(formula.terms[1])).div(100));
    case 'ratio':
      return rounded(amountOf(formula.terms[0]).div(amountOf(formula.terms[1])).times(100));
    case 'sum':
      return rounded(
        formula.terms.reduce(
          (sum, term) => (term.isSubtracted ? sum.minus(amountOf(term)) : sum.plus(amountOf(term))),
          decimal(0),
        ),
      );
  }
};

const NO_FIGURE: Figure = { value: null, formula: null, entered: null };

/** The formula of a total goes before a stated value; in other rows a formula only fills an empty cell. */
export const computeFigures = (plan: PlanPeriod, values: readonly Value[]): Figures => {
  const entries = new Map(values.map((one) => [keyOf(one), one.value]));
  const columns = new Set(listColumns(plan));
  const cache = new Map<string, Figure>();
  const evaluate = (row: RowCode, column: string): Figure => {
    const entered = entries.get(keyOf({ row, column })) ?? null;
    let formula = isTotal(row) || entered === null ? findFormula(figures, row, column) : null;
    if (!formula && entered === null && column === 'frame') formula = findSumOfYears(figures, row);
    return { value: formula ? compute(figures, formula) : entered, formula, entered };
  };
  const figure = (row: RowCode, column: string): Figure => {
    if (!columns.has(column)) return NO_FIGURE;
    const key = keyOf({ row, column });
    const found = cache.get(key) ?? evaluate(row, column);
    cache.set(key, found);
    return found;
  };
  const figures: Figures = { plan, figure, value: (row, column) => figure(row, column).value };
  return figures;
};

export const listCells = (plan: PlanPeriod): Cell[] =>
  listColumns(plan).flatMap((column) => ROW_CODES.map((row) => ({ row, column })));

export const applyChanges = (
  values: readonly Value[],
  changes: readonly (Cell & { value: DecimalString | null })[],
): Value[] =>
  [...new Map([...values, ...changes].map((one) => [keyOf(one), one])).values()].flatMap(
    ({ row, column, value }) => (value === null ? [] : [{ row, column, value }]),
  );

export const isSameAmount = (a: DecimalString | null, b: DecimalString | null): boolean =>
  a === null || b === null ? a === b : decimal(a).eq(b);
