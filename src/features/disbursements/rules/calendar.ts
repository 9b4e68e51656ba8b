// The months of a plan's year, its deadlines and the thresholds of its signals.
import { type DatedRule, findRuleOn } from '../../../kernel/dated-rule.ts';
import type { DecimalString } from '../../../kernel/decimal.ts';
import { firstOf } from '../../../kernel/must-get.ts';
import { LAST_MONTH } from '../contract/figures.ts';

export const MONTHS = Array.from({ length: LAST_MONTH }, (_, index) => index + 1);

const dayOf = (year: number, month: number, day: number): string =>
  new Date(Date.UTC(year, month - 1, day)).toISOString().slice(0, 10);

export const monthStartsOn = (year: number, month: number): string => dayOf(year, month, 1);
export const monthEndsOn = (year: number, month: number): string => dayOf(year, month + 1, 0);
export const reportDueOn = (year: number, month: number, dueDay: number): string =>
  dayOf(year, month + 1, dueDay);
export const countDays = (from: string, to: string): number =>
  (Date.parse(to) - Date.parse(from)) / 86_400_000;

/** The latest month of the plan's year that has ended on a day; 0 before the first. */
export const lastEndedMonth = (year: number, day: string): number =>
  MONTHS.findLast((month) => monthEndsOn(year, month) < day) ?? 0;

export const lastBegunMonth = (year: number, day: string): number =>
  MONTHS.findLast((month) => monthStartsOn(year, month) <= day) ?? 0;

/** The last month that has ended; in a year whose reports are no longer due, the first that is not published. */
export const monthToReport = (year: number, day: string, frozenThrough: number): number =>
  frozenThrough && day > monthEndsOn(year, LAST_MONTH + 1)
    ? Math.min(LAST_MONTH, frozenThrough + 1)
    : Math.max(1, lastEndedMonth(year, day));

/** "11/2021"; month 13 of 2021 is "1/2022". */
export const formatMonth = (year: number, month: number): string =>
  month === LAST_MONTH ? `1/${year + 1}` : `${month}/${year}`;

/** The last months, counted from January of the plan's year, for paying, paying a carry-over and dividing capital. */
type Deadlines = { payment: number; carryOver: number; division: number };
const DEADLINES: DatedRule<Deadlines>[] = [
  {
    basis: 'Luật 39/2019/QH14',
    validFrom: '2020-01-01',
    validTo: '2024-12-31',
    isConfirmed: false,
    value: { payment: 13, carryOver: 12, division: 0 },
  },
  {
    basis: 'Luật 58/2024/QH15',
    validFrom: '2025-01-01',
    validTo: null,
    isConfirmed: true,
    value: { payment: 13, carryOver: 12, division: 0 },
  },
];

export type Thresholds = {
  warningPoints: number;
  criticalPoints: number;
  /** A month below this percentage of its registered amount is a signal. */
  registeredPercent: number;
  /** A forecast below this percentage of the plan makes a line a candidate for moving capital. */
  forecastPercent: number;
  daysWithoutPayment: number;
  daysBeforeCarryOverEnds: number;
};
/** No legal text sets these. */
const THRESHOLDS: DatedRule<Thresholds>[] = [
  {
    basis: 'Thông lệ theo dõi giải ngân',
    validFrom: '2015-01-01',
    validTo: null,
    isConfirmed: false,
    value: {
      warningPoints: 10,
      criticalPoints: 20,
      registeredPercent: 80,
      forecastPercent: 80,
      daysWithoutPayment: 28,
      daysBeforeCarryOverEnds: 60,
    },
  },
];

/** Years before the first rule are judged by it. */
const ruleOfYear = <Value>(rules: DatedRule<Value>[], year: number): DatedRule<Value> =>
  findRuleOn(rules, `${year}-01-01`) ?? firstOf(rules);

export const deadlinesOf = (year: number): DatedRule<Deadlines> => ruleOfYear(DEADLINES, year);
export const thresholdsOf = (year: number): DatedRule<Thresholds> => ruleOfYear(THRESHOLDS, year);

export const carryOverEndsOn = (year: number, payableUntil: string | null): string =>
  payableUntil ?? monthEndsOn(year, deadlinesOf(year).value.carryOver);

export type Schedule = { curve: DecimalString[]; dueDay: number };
/** Payments are few before the lunar new year and gather at the end of the year. */
export const DEFAULT_SCHEDULE: Schedule = {
  curve: ['2', '5', '10', '15', '21', '28', '34', '40', '47', '55', '65', '82', '100'],
  dueDay: 5,
};
