// Reads years and cut-off dates from titles and headers, and the years of a project from its cell.
import { fold } from '../../../kernel/folding.ts';
import { plainOf } from './labels.ts';

const withoutRanges = (plain: string): string => plain.replace(/\b20\d\d (?:den )?(?:nam )?20\d\d\b/g, ' ');

/** "Kèm theo Quyết định số 2456/QĐ-UBND ngày 10/12/2020" has dates that are not those of the figures. */
export const withoutCitation = (text: string): string =>
  fold(text).replace(
    /(?:kem theo|ban hanh|(?:theo|tai) (?:quyet dinh|nghi quyet|qd|nq)|(?:nghi dinh|thong tu|quyet dinh|nghi quyet|bao cao) so\b|, ngay\b).*/s,
    '',
  );

export const readFirstYear = (text: string): number | null => {
  const [, from, to] = /\b(20\d\d) (?:den )?(20\d\d)\b/.exec(plainOf(withoutCitation(text))) ?? [];
  return Number(to) - Number(from) === 4 ? Number(from) : null;
};

/** Of "vốn năm 2020 kéo dài sang năm 2021", the later year. */
export const readYear = (text: string): number | null => {
  const plain = withoutRanges(
    plainOf(withoutCitation(text).replace(/\b\d{1,2}[/.-]\d{1,2}[/.-]\d{4}\b/g, ' ')),
  );
  const years = [...plain.replace(/\bngay \d+ thang \d+ nam \d+/g, ' ').matchAll(/\b20\d\d\b/g)].map(Number);
  return years.length > 0 ? Math.max(...years) : null;
};

export type CutOff = { month: number; year: number | null };

const QUARTERS: Record<string, number> = { i: 3, ii: 6, iii: 9, iv: 12, 1: 3, 2: 6, 3: 9, 4: 12 };

export const readCutOff = (text: string): CutOff | null => {
  const plain = plainOf(withoutCitation(text));
  const [, month, year] =
    /\bden (?:het )?(?:ngay )?\d{1,2} (?:thang )?(\d{1,2})\b(?: (?:nam )?(20\d\d))?/.exec(plain) ??
    /\b(?:thang |t)(\d{1,2})\b(?: (?:nam )?(20\d\d))?/.exec(plain) ??
    /\b(\d{1,2}) thang\b(?: (?:dau )?(?:nam )?(20\d\d))?/.exec(plain) ??
    [];
  const quarter = QUARTERS[/\bquy (iv|i{1,3}|[1-4])\b/.exec(plain)?.[1] ?? ''];
  const found = month ? Number(month) : quarter;
  return found && found <= 13 ? { month: found, year: year ? Number(year) : null } : null;
};

/** The month within a plan year, where 13 is January of the next; null for a date outside it. */
export const monthIn = (planYear: number | null, { month, year }: CutOff): number | null => {
  if (year === null || planYear === null || year === planYear) return month;
  return year === planYear + 1 && month === 1 ? 13 : null;
};

/** "2020-2023", "2021", "03/2020 – 12/2023", "2020-23"; null where the text has no year. */
export const readYears = (text: string): [start: number, end: number] | null => {
  const full = text.replace(/^(20)(\d\d)\s*[-–]\s*(\d\d)$/, '$1$2-$1$3');
  const years = [...full.matchAll(/\b(?:19|20)\d\d\b/g)].map(Number);
  const [start] = years;
  return start === undefined ? null : [start, years.at(-1) ?? start];
};
