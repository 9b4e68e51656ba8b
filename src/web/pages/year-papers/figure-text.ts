// Formats figures read from documents.
import type { Stated } from '../../../features/year-papers/contract.ts';
import type { Words } from '../../../kernel/problem.ts';
import type { Format } from '../../format.ts';

export const withUnit = (number: string, unit: string | null): string =>
  unit ? `${number}${unit.startsWith('%') ? '' : ' '}${unit}` : number;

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
  const number =
    valueMin && valueMax
      ? `${f.num(valueMin)} – ${f.num(valueMax)}`
      : ((one) => (one ? f.num(one) : ''))(value ?? valueMin ?? valueMax);
  if (!number) return share ? f.pct(share) : '–';
  return withUnit(qualifier ? `${BOUNDS[qualifier][f.lang]} ${number}` : number, unit);
};
