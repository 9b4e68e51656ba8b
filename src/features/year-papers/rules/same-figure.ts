// Whether two numbers can be the same figure with different rounding: 77.223 and "78.000", 4.209 and "trên 4.200".
import { type Decimal, decimal } from '../../../kernel/decimal.ts';
import { convertMeasure } from '../../../kernel/measure.ts';
import type { MeasureFact } from '../../readings/contract.ts';
import type { Stated } from '../contract.ts';

/** At least two digits are significant: 100 is rounded to tens at most. */
const SURE_DIGITS = 2;
/** The maximum difference by rounding; "trên", "gần" and "khoảng" allow more. */
const ROUNDED = 0.015;
const APPROXIMATE = 0.05;

/** The value of the last significant digit. */
const stepOf = (printed: string): Decimal => {
  const [whole = '', fraction] = printed.replace('-', '').split('.');
  if (fraction) return decimal(10).pow(-fraction.length);
  const zeros = whole.length - whole.replace(/0+$/, '').length;
  return decimal(10).pow(Math.max(0, Math.min(zeros, whole.length - SURE_DIGITS)));
};

/** The value in another unit; null for incompatible units. */
export const inUnit = (
  value: string | null | undefined,
  from: string | null | undefined,
  to: string | null | undefined,
): string | null => {
  if (!value) return null;
  return from && to ? convertMeasure(value, from, to) : from === to || !from || !to ? value : null;
};

/** Null where they cannot be compared. */
export const isSameFigure = (a: MeasureFact, b: MeasureFact): boolean | null => {
  const other = inUnit(b.value, b.unit, a.unit);
  if (!a.value || !b.value || other === null) return null;
  const scale = inUnit('1', b.unit, a.unit) ?? '1';
  const step = [stepOf(a.value), stepOf(b.value).times(scale)].reduce((x, y) => (x.gt(y) ? x : y));
  const difference = decimal(a.value).minus(other).abs();
  if (difference.isZero()) return true;
  const isRough = Boolean(a.approx || b.approx || a.qualifier || b.qualifier);
  const allowed = decimal(a.value)
    .abs()
    .times(isRough ? APPROXIMATE : ROUNDED);
  // 63,1 can be cut to 63, but only a round number such as "78.000" is raised by more than half a step.
  const higher = decimal(a.value).abs().gt(decimal(other).abs()) ? a.value : b.value;
  const isRaised =
    stepOf(higher).lte(1) &&
    stepOf(higher)
      .times(higher === a.value ? 1 : scale)
      .eq(step);
  if (!isRough && isRaised && difference.times(2).gt(step)) return false;
  // "Khoảng 9.605" has too many digits to stand for 9.618.
  return difference.lte(allowed) && (isRough ? difference.lte(step) : difference.lt(step));
};

export type Level = Pick<Stated, 'value' | 'valueMin' | 'valueMax'>;

/** Plans are set, not measured, so no rounding is allowed. Both must be in one unit. */
export const isSameLevel = (a: Level, b: Level): boolean =>
  (['value', 'valueMin', 'valueMax'] as const).every((key) => {
    const [x, y] = [a[key], b[key]];
    return x && y ? decimal(x).eq(y) : x === y;
  });
