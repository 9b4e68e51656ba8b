// A typed figure and the different figure of a document that was saved after it, whichever of them is the result.
import { decimal } from '../../../kernel/decimal.ts';
import { formatDecimal } from '../../../kernel/format.ts';
import { convertMeasure } from '../../../kernel/measure.ts';
import { isRoundingOf } from '../../../kernel/rounding.ts';
import type { YearResult } from '../../../kernel/stated.ts';
import { asTypedFigure } from '../../../kernel/typed-figures.ts';
import type { Finding, ScorecardRow } from '../contract.ts';

type Row = Pick<ScorecardRow, 'name' | 'targetId' | 'indicator' | 'result'>;

/**
 * The typed result of a row, and what documents state instead, both in the unit of the indicator. A person who typed
 * after the document was saved has decided against it, and an earlier estimate contradicts nothing.
 */
export const findUnusedFigure = (
  { result, indicator }: Row,
  stated: YearResult | undefined,
): { typed: string; stated: string } | null => {
  if (!result || !indicator || !stated?.value || stated.period !== result.period) return null;
  const typed = asTypedFigure(result, indicator.unit);
  if (!typed || stated.reportedAt < typed.savedAt || stated.isOutlier) return null;
  const isPreliminary = stated.kind === 'estimate' || stated.countedTo !== undefined;
  const year = stated.period.slice(0, 4);
  // A typed estimate can be an old one that was entered late.
  const reviewsYear = typed.kind === 'estimate' && (stated.issuedOn ?? '') >= `${year}-12-15`;
  if (isPreliminary && !reviewsYear && (stated.issuedOn ?? `${year}-12-30`) < typed.issuedOn) return null;
  const value = convertMeasure(stated.value, stated.unit ?? indicator.unit, indicator.unit);
  return value === null || decimal(value).eq(typed.value) || isRoundingOf(stated, typed)
    ? null
    : { typed: typed.value, stated: value };
};

const twoValuesOf = ({ targetId, indicator }: Row) =>
  ({ code: 'two_values', targetId, indicatorId: indicator?.id ?? null }) as const;

export const typedKept = (row: Row, figure: YearResult | undefined): Finding | null => {
  const found = findUnusedFigure(row, figure);
  if (!found || !figure) return null;
  const { typed, stated } = found;
  return {
    ...twoValuesOf(row),
    message: {
      vi: `${row.name.vi}: đang dùng số nhập tay ${formatDecimal(typed)}, văn bản nêu ${formatDecimal(stated)}`,
      en: `${row.name.en}: the typed figure ${formatDecimal(typed, 'en')} is in use; a document states ${formatDecimal(stated, 'en')}`,
    },
    detail: {
      vi: 'sửa số nhập tay (đã khóa thì đề nghị đính chính), hoặc thôi dùng số của văn bản',
      en: 'change the typed figure (propose a correction if it is locked), or withdraw that of the document',
    },
    valueIds: row.result?.valueId ? [row.result.valueId] : [],
    sources: [figure.source],
  };
};

type Version = Parameters<typeof asTypedFigure>[0] & { id: string; reportedAt: string };

/** `versions`: those of the row's period. Making the result final confirms it. */
export const typedReplaced = (row: Row, versions: readonly Version[]): Finding | null => {
  const { value, valueId, source, vintage } = row.result ?? {};
  if (!value || !valueId || source?.start == null) return null;
  const [last] = versions
    .filter((one) => one.source?.start == null && one.kind !== 'forecast')
    .sort((a, b) => b.reportedAt.localeCompare(a.reportedAt));
  const typed = last && asTypedFigure(last, null);
  const same = versions.filter((one) => one.value !== null && decimal(one.value).eq(value));
  const isConfirmed = vintage === 'final' && same.some((one) => one.vintage !== 'final');
  if (!typed || isConfirmed || same.some(({ reportedAt }) => reportedAt <= typed.savedAt)) return null;
  return {
    ...twoValuesOf(row),
    message: {
      vi: `${row.name.vi}: số ${formatDecimal(value)} của văn bản đã thay số nhập tay ${formatDecimal(typed.value)}`,
      en: `${row.name.en}: the figure ${formatDecimal(value, 'en')} of a document has replaced the typed ${formatDecimal(typed.value, 'en')}`,
    },
    detail: {
      vi: 'ghi số của văn bản là số chính thức, hoặc thôi dùng số đó',
      en: 'make the figure of the document final, or withdraw it',
    },
    valueIds: [valueId, last.id],
    sources: [source],
  };
};
