// Finds another document's figure for the same subject and period that may be the newer one. Without dates, only the
// order of saving has decided between them.
import { type Decimal, decimal } from '../../../kernel/decimal.ts';
import { convertMeasure } from '../../../kernel/measure.ts';
import { isRoundingOf, lastPlaceOf } from '../../../kernel/rounding.ts';
import type { YearResult } from '../../../kernel/stated.ts';
import type { DocumentFigure } from '../contract.ts';

/** A result this close to an estimate is the usual revision of it. */
const MOST_REVISED = 0.05;

/** A document without a date is taken to be newer than a forecast, and older than the final figures of the next year. */
const isKnownNewer = ({ issuedOn, period }: DocumentFigure, other: DocumentFigure): boolean => {
  const year = period.slice(0, 4);
  if (issuedOn && other.issuedOn) return issuedOn !== other.issuedOn;
  if (issuedOn) return issuedOn > `${year}-12-31` && other.kind === 'estimate';
  return period === year && other.issuedOn !== null && other.issuedOn < `${year}-11`;
};

/** A round figure stands for the exact ones near it. */
const isRounding = (a: Decimal, b: Decimal): boolean =>
  a
    .minus(b)
    .abs()
    .lt(lastPlaceOf(a.precision() < b.precision() ? a : b));

const differs = (chosen: DocumentFigure, other: DocumentFigure): boolean => {
  const { value, unit, kind } = chosen;
  // Points convert to per cent, but a change in points is no level.
  if (
    !value ||
    !unit ||
    !other.value ||
    !other.unit ||
    unit.startsWith('điểm') !== other.unit.startsWith('điểm')
  )
    return false;
  const converted = convertMeasure(other.value, other.unit, unit);
  if (converted === null) return false;
  const [own, rival] = [decimal(value), decimal(converted)];
  if (own.minus(rival).abs().gt(own.abs().times(MOST_REVISED))) return !isRoundingOf(other, chosen);
  return !isRounding(own, rival) && !(kind === 'actual' && other.kind === 'estimate');
};

/** `figures`: all of the subject and period of the chosen one. */
export const findRival = (
  chosen: DocumentFigure,
  figures: readonly DocumentFigure[],
): YearResult['rival'] => {
  const rival = figures.find(
    (other) =>
      other.source.documentId !== chosen.source.documentId &&
      !isKnownNewer(chosen, other) &&
      differs(chosen, other),
  );
  return rival?.value && rival.unit
    ? { value: rival.value, unit: rival.unit, source: rival.source }
    : undefined;
};
