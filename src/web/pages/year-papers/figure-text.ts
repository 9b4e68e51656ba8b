// Formats figures read from documents.

import type { Stated } from '../../../features/year-papers/contract.ts';
import { englishUnit } from '../../../kernel/english-units.ts';
import { unitAfterNumber } from '../../../kernel/measure-spelling.ts';
import type { Words } from '../../../kernel/problem.ts';
import { yesNoText } from '../../../kernel/yes-no.ts';
import type { Format } from '../../format.ts';

const withUnit = (number: string, unit: string | null, { lang }: Format): string =>
  unit
    ? `${number}${unit.startsWith('%') ? '' : ' '}${(lang === 'en' ? englishUnit : unitAfterNumber)(unit)}`
    : number;

/** "12.800 tỷ đồng", "đạt". */
export const exactText = (value: string, unit: string | null, f: Format): string =>
  yesNoText(value, unit, f.lang) ?? withUnit(f.num(value), unit, f);

const BOUNDS: Record<NonNullable<Stated['qualifier']>, Words> = {
  '>': { vi: 'trên', en: 'over' },
  '>=': { vi: 'ít nhất', en: 'at least' },
  '<': { vi: 'dưới', en: 'under' },
  '<=': { vi: 'không quá', en: 'no more than' },
};

/** "12.800 tỷ đồng", "trên 10%", "1 – 1,2%", "78,01%" of a plan, "–" if only a rank is given. */
export const figureText = (
  { value, valueMin, valueMax, unit, share, qualifier }: Omit<Stated, 'isEstimate'>,
  f: Format,
): string => {
  const answer = yesNoText(value, unit, f.lang);
  if (answer) return answer;
  const number =
    valueMin && valueMax
      ? `${f.num(valueMin)} – ${f.num(valueMax)}`
      : ((one) => (one ? f.num(one) : ''))(value ?? valueMin ?? valueMax);
  if (!number) return share ? f.pct(share) : '–';
  return withUnit(qualifier ? `${BOUNDS[qualifier][f.lang]} ${number}` : number, unit, f);
};
