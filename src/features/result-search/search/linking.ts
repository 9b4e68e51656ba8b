// What linking a saved figure to a target would do.
import type { DecimalString } from '../../../kernel/decimal.ts';
import { convertMeasure } from '../../../kernel/measure.ts';
import { isResultKind } from '../../../kernel/measure-kinds.ts';
import type { DocumentFigure } from '../../document-figures/index.ts';
import { findMeantSide, keptTerms, toFact } from '../../readings/index.ts';
import type { Target } from './target.ts';

export const isYearResult = ({ kind, period, orgUnit }: DocumentFigure, { year, unitId }: Target): boolean =>
  isResultKind(kind) && period === String(year) && orgUnit?.id === unitId;

/** Its growth, share or change, where the target is set in that form. */
export const findSide = (figure: DocumentFigure, { name, unit, plan, form, isAddition }: Target) =>
  findMeantSide(toFact(figure), {
    nameVi: name,
    unit,
    planned: plan,
    isAddition,
    isGrowth: form === 'growth',
  });

/** In the target's unit. Null also for a figure that would be taken from one of the other targets, the `taken` ones. */
export const linkedValue = (
  figure: DocumentFigure,
  target: Target,
  taken: ReadonlySet<string>,
): DecimalString | null => {
  if (figure.withdrawnAt !== null) return null;
  const side = findSide(figure, target);
  if (!side && figure.subjectId !== target.indicatorId && taken.has(figure.subjectId)) return null;
  const { value, unit } = side ?? figure;
  return value ? convertMeasure(value, unit ?? target.unit, target.unit) : null;
};

const NAMES_QUANTITY =
  /^(?:tổng )?(?:diện tích|sản lượng|năng suất|t[ỷỉ] lệ|giá trị|doanh thu|kim ngạch) \S+ \S/iu;

/** It says what is measured, or shares a phrase with the name of the target. */
export const isTellingName = (name: string, target: string): boolean => {
  const own = keptTerms(target);
  return (
    NAMES_QUANTITY.test(name) ||
    [...keptTerms(name).keys()].some((term) => /[ =]/.test(term) && own.has(term))
  );
};
