// Compares an entry with the current version of the figure: whether it changes anything, whether it conflicts, and
// the new version.
import { decimal, toDecimalString } from '../../../kernel/decimal.ts';
import { formatDecimal, formatInstant } from '../../../kernel/format.ts';
import { newId } from '../../../kernel/ids.ts';
import type { FieldError, Words } from '../../../kernel/problem.ts';
import type { CurrentValue, NewValue } from '../queries/write-values.ts';
import type { CheckedEntry } from './check-entry.ts';

const same = (a: string | null | undefined, b: string | null | undefined): boolean =>
  a === null || a === undefined || b === null || b === undefined
    ? (a ?? null) === (b ?? null)
    : decimal(a).eq(b);

/**
 * A rate entered again without its numerator and denominator keeps the denominator, and the numerator is recomputed. Without them
 * it would be missing from the total above.
 */
export const withParts = (entry: CheckedEntry, current: CurrentValue | undefined): CheckedEntry => {
  const { unitAggregation, ratioScale, numeratorIndicatorId } = entry.indicator;
  if (unitAggregation !== 'ratio' || numeratorIndicatorId || entry.figure === null) return entry;
  if (entry.numerator || entry.denominator || !current?.numerator || !current.denominator) return entry;
  const { numerator, denominator } = current;
  if (same(entry.figure, current.value)) return { ...entry, numerator, denominator };
  const recomputed = decimal(entry.figure).times(denominator).dividedBy(ratioScale).toDecimalPlaces(10);
  return { ...entry, numerator: toDecimalString(recomputed), denominator };
};

/** Whether the entry equals the current version. */
export const isUnchanged = (entry: CheckedEntry, current: CurrentValue): boolean =>
  same(entry.figure, current.value) &&
  (entry.noFigureReason ?? null) === current.noFigureReason &&
  same(entry.numerator, current.numerator) &&
  same(entry.denominator, current.denominator) &&
  entry.note === current.note &&
  entry.illustrative === current.illustrative &&
  // A reason for a plausibility warning is a change, even with the same figure.
  !(current.isOdd && entry.reason) &&
  (entry.source?.documentId ?? null) === current.documentId &&
  (entry.source?.start ?? null) === current.start &&
  (entry.sourcePage ?? null) === current.sourcePage &&
  JSON.stringify(entry.stated) === JSON.stringify(current.stated.map(({ type, value }) => ({ type, value })));

const figureWords = (value: string | null): Words =>
  value === null
    ? { vi: 'không có số', en: 'no figure' }
    : { vi: formatDecimal(value), en: formatDecimal(value, 'en') };

/** Contains both figures and the author of the other one, so that the user can decide. */
export const changedMeanwhile = (entry: CheckedEntry, current: CurrentValue | undefined): FieldError => {
  const mine = figureWords(entry.figure);
  if (!current)
    return {
      field: 'expectedVersion',
      code: 'value_changed',
      message: {
        vi: 'Số liệu này chưa có, tải lại trang',
        en: 'This figure does not exist, reload the page',
      },
    };
  const theirs = figureWords(current.value);
  const who = current.reportedByName ?? 'Plenum';
  return {
    field: 'expectedVersion',
    code: 'value_changed',
    message: {
      vi: `${who} đã ghi ${theirs.vi} lúc ${formatInstant(current.reportedAt)}; bạn ghi ${mine.vi}`,
      en: `${who} wrote ${theirs.en} at ${formatInstant(current.reportedAt, 'en')}; you wrote ${mine.en}`,
    },
  };
};

export const toNewValue = (entry: CheckedEntry, version: number, reportedBy: string | null): NewValue => ({
  id: newId(),
  indicatorId: entry.indicatorId,
  unitId: entry.unitId,
  period: entry.period,
  kind: entry.kind,
  vintage: entry.vintage,
  version,
  value: entry.figure,
  noFigureReason: entry.noFigureReason ?? null,
  numerator: entry.numerator ?? null,
  denominator: entry.denominator ?? null,
  stated: entry.stated,
  note: entry.note,
  reason: entry.reason,
  illustrative: entry.illustrative,
  warnings: null,
  reportedBy,
  documentId: entry.source?.documentId ?? null,
  start: entry.source?.start ?? null,
  end: entry.source?.end ?? null,
  text: entry.source?.text ?? null,
  sourcePage: entry.sourcePage ?? null,
});
