// The figures of a measure for one unit and year, from its plan and its cumulative payments.
import { type DecimalString, decimal, toDecimalString } from '../../../kernel/decimal.ts';
import type { Kind, Vintage } from '../../../kernel/figures.ts';
import { convertMeasure } from '../../../kernel/measure.ts';
import { toBillions } from '../../../kernel/money.ts';
import { firstMonths } from '../../../kernel/period.ts';
import type { Measure } from '../contract.ts';
import { unitOf } from './measures.ts';

/** January of the next year, at the end of which the payments of a plan close. */
export const CLOSING_MONTH = 13;

export type UnitMoney = {
  assigned: DecimalString;
  /** Assigned, added and adjusted. */
  planned: DecimalString;
  /** Cumulative, for the months in which any of the unit's projects was reported, in their order. */
  months: readonly { month: number; paid: DecimalString }[];
  /** The payments of the closing month are completely reported. */
  isClosed: boolean;
};

type Figure = {
  period: string;
  kind: Kind;
  vintage: Vintage;
  value: DecimalString | null;
  numerator: DecimalString | null;
  denominator: DecimalString | null;
  note: string | null;
};
type Target = { unit: string; decimals: number };

const inUnitOf = (
  value: DecimalString,
  measure: Measure,
  { unit, decimals }: Target,
): DecimalString | null => {
  const converted = convertMeasure(value, unitOf(measure), unit);
  return converted && toDecimalString(decimal(converted).toDecimalPlaces(decimals));
};

const measureOf = (measure: Measure, paid: DecimalString, money: UnitMoney, target: Target) => {
  if (measure === 'paid')
    return { value: inUnitOf(paid, measure, target), numerator: null, denominator: null };
  const plan = measure === 'rate_assigned' ? money.assigned : money.planned;
  if (decimal(plan).lte(0))
    return { value: null, numerator: null, denominator: null, note: 'Không tính tỷ lệ vì kế hoạch bằng 0' };
  const rate = toDecimalString(decimal(paid).times(100).div(plan));
  return {
    value: inUnitOf(rate, measure, target),
    numerator: toBillions(paid),
    denominator: toBillions(plan),
  };
};

const yearNote = (year: number, month: number, isClosed: boolean): string => {
  if (isClosed) return `Giải ngân đến 31/01/${year + 1}`;
  return month === CLOSING_MONTH
    ? `Còn dự án chưa báo cáo số giải ngân đến 31/01/${year + 1}`
    : `Giải ngân đến 31/12/${year}; còn được thanh toán đến 31/01/${year + 1}`;
};

/**
 * January to November are parts of the year. The year has a figure from December on, which is provisional until the
 * closing month is reported.
 */
export const figuresOf = (
  measure: Measure,
  money: UnitMoney,
  { year, thisYear, target }: { year: number; thisYear: number; target: Target },
): Figure[] => {
  const kind = year > thisYear ? 'forecast' : 'actual';
  const ofYear = { period: String(year), kind, vintage: money.isClosed ? 'final' : 'provisional' } as const;
  if (measure === 'plan') {
    const value = inUnitOf(money.planned, measure, target);
    return [{ ...ofYear, value, numerator: null, denominator: null, note: null }];
  }
  const last = money.months.at(-1);
  return money.months.flatMap(({ month, paid }): Figure[] => {
    const figure = measureOf(measure, paid, money, target);
    if (month < 12)
      return [{ period: firstMonths(year, month), kind, vintage: 'provisional', note: null, ...figure }];
    return month === last?.month
      ? [{ ...ofYear, note: yearNote(year, month, money.isClosed), ...figure }]
      : [];
  });
};
