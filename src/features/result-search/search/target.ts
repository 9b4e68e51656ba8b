// A target as the search needs it.
import type { DecimalString } from '../../../kernel/decimal.ts';
import { isPartial } from '../../../kernel/figures.ts';
import { REVISION_NOTE } from '../../../kernel/hedges.ts';
import { isYesNo } from '../../../kernel/yes-no.ts';
import type { ScorecardRow } from '../../assessments/index.ts';

export type Target = {
  indicatorId: string;
  unitId: string;
  year: number;
  name: string;
  unit: string;
  plan: DecimalString | null;
  /** The figure is a level, the growth of one, or the size of its fall. */
  form: 'level' | 'growth' | 'fall';
  /** The plan is one of so many more. */
  isAddition: boolean;
  /** Less is better. */
  isCeiling: boolean;
  /** The documents that set its plans. */
  planDocumentIds: readonly string[];
  /** Of the whole year. */
  result: (NonNullable<ScorecardRow['result']> & { value: DecimalString }) | null;
};

/** An estimate that revises a result is stored as one, with a note. */
export const isEstimate = ({ kind, vintage, note }: NonNullable<Target['result']>): boolean =>
  kind === 'estimate' || vintage === 'estimate' || note?.includes(REVISION_NOTE) === true;

const formOf = ({ operator, method }: ScorecardRow): Target['form'] => {
  if (operator === 'reduce_by') return 'fall';
  return method === 'difference' ? 'growth' : 'level';
};

/** Null for a target without an indicator, or of another period than the year. */
export const toTarget = (row: ScorecardRow, year: number, isAddition: boolean): Target | null => {
  const { indicator, baselines, result, period } = row;
  if (!indicator || period !== String(year)) return null;
  const rated = baselines.find(({ isRating }) => isRating);
  return {
    indicatorId: indicator.id,
    unitId: row.unit.id,
    year,
    name: indicator.nameVi,
    unit: indicator.unit,
    plan: rated?.value ?? rated?.valueMin ?? null,
    form: formOf(row),
    isAddition,
    isCeiling: row.operator === 'lte' || row.operator === 'reduce_to' || indicator.direction === 'down',
    planDocumentIds: baselines.flatMap(({ source }) => source?.documentId ?? []),
    result:
      result?.value && result.period === period && !isPartial(result)
        ? { ...result, value: result.value }
        : null,
  };
};

const OF_ANY_OUTCOME =
  /hoàn thành(?: tốt)?(?: (?:chỉ tiêu|công tác|kế hoạch|nhiệm vụ(?= .)))?|giữ vững|duy trì|bảo đảm|đảm bảo|(?:đủ )?(?:số|chất) lượng|không (?:để )?(?:xảy ra|phát sinh|có)|được công nhận|tổ chức thành công|trên địa bàn|trở lên/giu;

/** The name without the words that every share of a plan has, or every target without a quantity. */
export const subjectOf = ({ name, unit }: Target): string =>
  isYesNo(unit)
    ? name.replace(OF_ANY_OUTCOME, ' ').trim() || name
    : name.replace(/ so với (?:kế hoạch|dự toán)$/u, '');

/** From 0 to 1: the smaller of a value and the target's plan or result, as a share of the larger. */
export const nearnessOf = (value: number, { plan, result }: Target): number => {
  const to = (other: DecimalString | null | undefined): number => {
    if (other == null) return 0;
    const [a, b] = [Math.abs(value), Math.abs(Number(other))];
    return a === b ? 1 : Math.min(a, b) / Math.max(a, b);
  };
  return Math.max(to(plan), to(result?.value));
};
