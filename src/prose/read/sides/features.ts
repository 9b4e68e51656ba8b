// What the model of sides sees of a run and the words around it.
import { tagged, termsOf } from '../../../kernel/terms.ts';
import { modeIn } from '../frame/kind-cues.ts';
import { lunarYearPattern } from '../lexicon/lunar-years.ts';
import { wordKey } from '../text/word-keys.ts';
import type { Run, Turn } from './runs.ts';

export const SIDES = ['result', 'target'] as const;
export type Side = (typeof SIDES)[number];

export type Setting = Turn & {
  title: string;
  /** The side of the run before. */
  before: Side | null;
};

const DAY = /\d\d?[/.-]\d\d?(?:[/.-]\d{4})?(?![\d%])|ngày \d\d? tháng \d\d? năm \d{4}/gu;
const NAME = /(?<=[ -])[A-ZĐ]\p{Ll}+(?: \p{Lu}\p{Ll}*)+/gu;
/** It spans both years, and turns to neither. */
const SEASON = /(?:năm học|niên vụ|đông xuân) \d{4} ?- ?\d{4}/giu;
const OLD =
  /(?:năm|mười hai tháng|12 tháng) (?:vừa |đã )?(?:qua|rồi|cũ)|năm liền trước|một năm(?! mới| nữa| tới)/giu;
const NEW =
  /(?:năm|mười hai tháng|12 tháng) (?:sắp tới|tới|sau|mới|trước mắt|kế tiếp|tiếp theo)|sang năm(?! \d)/giu;
const COMPARED = /(?<=(?:so với|so|hơn)(?: cùng kỳ| ước)?(?: thực hiện)? )(old|new)year/gu;
const WORD = /[A-Za-zÀ-ỹ]+|\d[\d.,]*|[,:?]/gu;
/** In characters. */
const LONGEST_TEXT = 600;
const LAST_WORDS = 8;
const FIRST_WORDS = 4;
const MOST_LEADS = 3;

/** All ways to name the two years become "oldyear" and "newyear". */
function keysOf(words: string, { oldYear, isPast }: Turn): string[] {
  const years = words
    .slice(-LONGEST_TEXT)
    .replace(DAY, (day) => (/^\d\d?\.\d\d?$/.test(day) ? day : 'day'))
    .replace(new RegExp(lunarYearPattern(oldYear), 'gu'), 'oldyear')
    .replace(new RegExp(lunarYearPattern(oldYear + 1), 'gu'), 'newyear')
    .replace(NAME, 'name')
    .replace(SEASON, 'season')
    .replace(new RegExp(`(?:năm )?${oldYear}(?! ?-)`, 'giu'), 'oldyear')
    .replace(new RegExp(`(?:năm )?${oldYear + 1}`, 'giu'), 'newyear')
    .replace(/năm nay/giu, isPast ? 'newyear' : 'oldyear')
    .replace(/năm ngoái/giu, isPast ? 'oldyear' : 'năm trước')
    .replace(OLD, 'oldyear')
    .replace(NEW, 'newyear')
    .replace(COMPARED, '$1base');
  return years.match(WORD)?.map((word) => (/^\d/.test(word) ? '0' : wordKey(word))) ?? [];
}

const yearsIn = (keys: readonly string[]): string[] => keys.filter((key) => key.endsWith('year'));

/** The years that these words name, in their order. */
export const listYears = (words: string, turn: Turn): string[] => yearsIn(keysOf(words, turn));

/** Which years and which words of results or aims come first and last. */
function signsOf(words: string, keys: readonly string[]): string[] {
  const years = yearsIn(keys);
  const [first, last] = [modeIn(words, 'first'), modeIn(words, 'last')];
  return [
    `years=${years[0]},${years.at(-1)}`,
    `year=${years.at(-1)}`,
    `modes=${first},${last}`,
    `last=${years.at(-1)},${last}`,
  ];
}

/** Targets are mostly round: 9,5 and 13.200. */
function roundness({ drafts }: Run): string[] {
  const digits = drafts.map(({ value = '' }) => value.replace(/\D|^0\.0*|0+$/g, '').replace(/5$/, '').length);
  const uneven = digits.filter((count) => count >= 3).length;
  const round = digits.filter((count) => count <= 2).length;
  return [
    `uneven=${Math.min(uneven, 3)},${Math.min(round, 3)}`,
    `decimals=${drafts.some(({ value = '' }) => /\.\d\d/.test(value))}`,
  ];
}

export function listFeatures(run: Run, setting: Setting): string[] {
  const { title, before } = setting;
  const leads = run.lead.slice(-MOST_LEADS).map((words) => ({ words, keys: keysOf(words, setting) }));
  const { words = '', keys = [] } = leads.at(-1) ?? {};
  const earlier = leads.slice(0, -1).flatMap((one) => termsOf(one.keys));
  const [headline, own] = [keysOf(title, setting), keysOf(run.words.slice(0, LONGEST_TEXT), setting)];
  const lastYear = yearsIn(leads.flatMap((one) => one.keys)).at(-1);
  const lastMode = modeIn(leads.map((one) => one.words).join(' '), 'last');
  const features = [
    ...termsOf(keys),
    ...tagged('end', termsOf(keys.slice(-LAST_WORDS))),
    ...tagged('lead', signsOf(words, keys)),
    ...tagged('earlier', earlier),
    ...tagged('title', signsOf(title, headline)),
    ...tagged('headline', before === null ? [...termsOf(headline), ...signsOf(title, headline)] : []),
    ...tagged('own', [...termsOf(own), ...signsOf(run.words, own), ...roundness(run)]),
    ...tagged('opening', termsOf(own.slice(0, FIRST_WORDS))),
    ...tagged('comment', termsOf(keysOf(run.comment, setting))),
    `leads=${lastYear},${lastMode}`,
    `before=${before}`,
    `before=${before},${lastYear}`,
    `before=${before},${leads.length > 0},${lastYear},${lastMode}`,
  ];
  return [...new Set(features)];
}
