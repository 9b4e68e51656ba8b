// Compares the figures of a form with the plan: entered rows replace what is stored, totals are checked.
import { type DecimalString, decimal } from '../../../kernel/decimal.ts';
import {
  type Change,
  type Choices,
  depthOf,
  type FormPreview,
  isTotal,
  listColumns,
  type PlanPeriod,
  REMAINDERS,
  ROW_CODES,
  type Value,
} from '../contract.ts';
import {
  applyChanges,
  computeFigures,
  type Figures,
  isSameAmount,
  keyOf,
  rounded,
} from '../rules/figures.ts';

export type Stated = Value & { place: string; step: DecimalString; isFormula: boolean };
type Written = Omit<Change, 'before'>;

/** Rows that a formula fills while they are empty; they stay empty where the form agrees with it. */
const hasDefault = ({ row, column, isFormula }: Stated): boolean =>
  row === 'debt_opening' || row === 'ceiling_rate' || (column === 'frame' && isFormula);

/** Inputs come before the formulas that use them: earlier years first, and parts before their sums. */
const sortByDependency = (plan: PlanPeriod, stated: readonly Stated[]): Stated[] => {
  const columns = [...listColumns(plan).filter((column) => column !== 'frame'), 'frame'];
  const rows = ROW_CODES.toSorted((a, b) => depthOf(b) - depthOf(a));
  return stated.toSorted(
    (a, b) =>
      columns.indexOf(a.column) - columns.indexOf(b.column) || rows.indexOf(a.row) - rows.indexOf(b.row),
  );
};

/** Each part of a form is rounded by itself, so a total may be off by half a digit for each. */
const agrees = (stated: Stated, figures: Figures): boolean => {
  const { value, formula } = figures.figure(stated.row, stated.column);
  if (!formula || value === null) return false;
  const parts = formula.terms.filter(({ row, column }) => figures.value(row, column) !== null).length;
  const difference = decimal(value).minus(stated.value).abs();
  const limit = decimal(stated.step).times(isTotal(stated.row) ? parts / 2 : 0);
  return difference.lte(limit) && difference.lte(decimal(value).abs().div(200));
};

const toRemainder = (stated: Stated, figures: Figures): Written | null => {
  const row = REMAINDERS[stated.row];
  if (!row) return null;
  const { column, place } = stated;
  const value = decimal(stated.value)
    .minus(figures.value(stated.row, column) ?? 0)
    .plus(figures.value(row, column) ?? 0);
  return value.lt(0) ? null : { row, column, place, value: rounded(value) };
};

export const reconcile = (
  plan: PlanPeriod,
  stored: readonly Value[],
  stated: readonly Stated[],
  answers: Choices['totals'],
): Pick<FormPreview, 'changes' | 'differences'> => {
  const before = new Map(stored.map((one) => [keyOf(one), one.value]));
  const isEntry = (one: Stated) => !isTotal(one.row) && (!hasDefault(one) || before.has(keyOf(one)));
  const written = new Map<string, Written>(stated.filter(isEntry).map((one) => [keyOf(one), one]));
  const differences: FormPreview['differences'] = [];
  let figures = computeFigures(plan, applyChanges(stored, [...written.values()]));
  const write = (change: Written) => {
    if (isSameAmount(figures.figure(change.row, change.column).entered, change.value)) return;
    written.set(keyOf(change), change);
    figures = computeFigures(plan, applyChanges(stored, [...written.values()]));
  };
  for (const one of sortByDependency(plan, stated).filter((each) => !isEntry(each))) {
    const { row, column, place } = one;
    const { value: computed, formula } = figures.figure(row, column);
    if (agrees(one, figures)) {
      // A formula of an exported workbook says nothing about a total that was stated beside it.
      if (!one.isFormula) write({ ...one, value: null });
    } else if (!isTotal(row) || !formula || computed === null) write(one);
    else {
      differences.push({ row, column, place, stated: one.value, computed });
      const remainder = answers[row] === 'remainder' ? toRemainder(one, figures) : null;
      if (remainder) write(remainder);
      write(remainder || answers[row] === 'formula' ? { ...one, value: null } : one);
    }
  }
  const changes = [...written.values()]
    .map(({ row, column, value, place }) => ({
      row,
      column,
      value,
      place,
      before: before.get(keyOf({ row, column })) ?? null,
    }))
    .filter((change) => !isSameAmount(change.before, change.value));
  return { changes, differences };
};
