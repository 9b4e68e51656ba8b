// The period in a column header, a table title or a sheet name, in the short forms used only in tables: "Quý I", "6
// tháng", "KH2021", "T11", "Lũy kế đến 30/9".
import { restOfStretch } from '../frame/period-cues.ts';

export type PeriodMention = {
  year?: number;
  toYear?: number;
  /** Completes a year to a Period code; '' is the whole year, undefined is unknown. */
  rest?: string;
  /** The first month of a stretch "đến nay". Its `rest` assumes that it ends with the year. */
  since?: number;
};

const ROMAN: Record<string, string> = { i: '1', ii: '2', iii: '3', iv: '4' };
const YEAR = '(?:19|20)\\d\\d';
const RANGE = new RegExp(`(?<!\\d)(${YEAR})\\s*(?:-|đến)\\s*(?:năm\\s*)?(${YEAR})(?!\\d)`, 'u');
const ONE_YEAR = new RegExp(`(?<![\\d.,])(${YEAR})(?![\\d]|[.,]\\d)`, 'u');
/** "KH26", "TH 25". */
const SHORT_YEAR = /^(?:kh|ư?th|nq|dt) ?([12]\d)$/u;
/** "Nghị quyết số 45 [ngày 10/12/2025]", "Kế hoạch [(giao tháng 12/2025)]": when a plan was set. */
const SET_ON = /(?<=(?:\/\S+|số \d+)) ngày \d\d?\/\d\d?\/\d{4}|\(giao (?:ngày|tháng) [\d/]+\)/u;
/** The base year of prices, and the year in the number of a document. */
const OTHER_YEAR = /giá (?:so sánh|cố định|ss|cđ)(?: năm)? \d{4}|\d\/\d{4}\/[A-Za-zÀ-ỹ]/u;
const QUARTER = /(?<![A-Za-zÀ-ỹ])(?:quý|qúy|q\.?)\s*(iv|i{1,3}|[1-4])(?![A-Za-zÀ-ỹ]|\d)/u;
const CUMULATIVE = /(?<![\d.,/])(1[0-2]|0?[1-9])\s*(?:tháng|th(?=\s|\/|$)|t(?=\s|\/|\d|$))/u;
const MONTH = /(?<![A-Za-zÀ-ỹ])(?:tháng|t)\s*(1[0-2]|0?[1-9])(?!\d|[A-Za-zÀ-ỹ]|[.,]\d)/u;
const UP_TO =
  /(?:lũy kế|luỹ kế|cộng dồn|đến|hết|tại|chốt)[^\d]{0,24}(?:\d{1,2}(?:\s*[/.-]\s*| tháng ))?(1[0-2]|0?[1-9])(?=\s*(?:[/.-]\s*(?:19|20)\d\d|$|\s|\)))/u;
/** A balance is headed by its day alone. */
const LAST_DAY = /^(?:(?:ước|th|thực hiện|số dư) )*(?:ngày )?3[01]\/(1[0-2]|0?[1-9])\/\d{4}$/u;
const WHOLE_YEAR = /cả năm|12 tháng/u;

const restOfMonths = (months: number, last: boolean): string => {
  if (months === 12) return '';
  if (months === 1) return '-01';
  if (months === 6) return last ? '-H2' : '-H1';
  if (months === 3) return last ? '-Q4' : '-Q1';
  return `-${months}M`;
};

const DATE = String.raw`(?:(?:ngày )?(\d\d?)(?:[/.]| tháng )|(?:đầu |cuối )?tháng )(1[0-2]|0?[1-9])(?:(?:[/.]| năm )(${YEAR}))?(?![\d/])`;
/** "từ 01/7 đến 31/12/2025", "(01/7 - 31/12)", "từ tháng 7 đến nay". */
export const STRETCH = new RegExp(
  `(?:(?:(?:kể|tính) )?từ |(?<=^|\\()(?=\\d\\d?/))${DATE} ?(?:-|đến|tới)(?: hết)? ?(?:nay|${DATE})`,
  'iu',
);

/** A stretch that begins after January. A year of accounts that begins in the autumn before is none. */
export function laterStretchIn(text: string): PeriodMention | undefined {
  const [, day = 1, first = 1, year, lastDay = 31, last, lastYear = year] = STRETCH.exec(text) ?? [];
  const [from, to] = [Number(first), Number(last ?? 12)];
  const goesForward = from < to || (from === to && Number(day) < Number(lastDay));
  if (from === 1 || !goesForward || (year !== undefined && year !== lastYear)) return undefined;
  return {
    ...(lastYear !== undefined && { year: Number(lastYear) }),
    rest: restOfStretch(from, to),
    ...(last === undefined && { since: from }),
  };
}

function restOf(text: string): string | undefined {
  const quarter = QUARTER.exec(text)?.[1];
  const isRunning = /lũy kế|luỹ kế|cộng dồn/u.test(text);
  if (WHOLE_YEAR.test(text)) return '';
  if (text.includes('nửa đầu năm')) return '-H1';
  if (quarter !== undefined) {
    const number = ROMAN[quarter] ?? quarter;
    return isRunning || /^(?!.*từ quý).*(?:đến|hết) q/u.test(text)
      ? restOfMonths(Number(number) * 3, false)
      : `-Q${number}`;
  }
  const months = CUMULATIVE.exec(text)?.[1];
  if (months !== undefined) return restOfMonths(Number(months), /cuối/u.test(text));
  const closing = LAST_DAY.exec(text)?.[1];
  if (closing !== undefined) return restOfMonths(Number(closing), false);
  const until = UP_TO.exec(text)?.[1];
  if (
    until !== undefined &&
    (isRunning || /(?:đến|hết)\s+(?:hết\s+)?(?:ngày|tháng|t?\d)|(?:tại|chốt) (?:ngày )?3[01]\//u.test(text))
  )
    return restOfMonths(Number(until), false);
  const month = MONTH.exec(text)?.[1];
  return month === undefined ? undefined : `-${month.padStart(2, '0')}`;
}

/** From the beginning of the year to the end of a month or quarter: "-Q2" gives "-H1". */
export function runningTo(rest: string): string {
  const quarter = /^-Q(\d)$/.exec(rest)?.[1];
  const month = /^-(\d{2})$/.exec(rest)?.[1];
  const months = quarter ? Number(quarter) * 3 : Number(month ?? 0);
  return months > 0 ? restOfMonths(months, false) : rest;
}

/** `words`: in lower case. */
export function periodIn(words: string): PeriodMention {
  const text = words.replace(SET_ON, '').replace(/(?<=từ (?:ngày )?0?1\/0?1 )-/u, 'đến');
  const range = RANGE.exec(text);
  if (range !== null && Number(range[2]) > Number(range[1]))
    return { year: Number(range[1]), toYear: Number(range[2]) };
  const short = SHORT_YEAR.exec(text)?.[1];
  const year = ONE_YEAR.exec(text.replace(OTHER_YEAR, ''))?.[1] ?? (short && `20${short}`);
  const rest = restOf(text);
  return {
    ...(year === undefined ? {} : { year: Number(year) }),
    ...(rest === undefined ? {} : { rest }),
    ...laterStretchIn(text),
  };
}

export const periodCode = (mention: PeriodMention): string | undefined =>
  mention.year === undefined
    ? undefined
    : mention.toYear === undefined
      ? `${mention.year}${mention.rest ?? ''}`
      : `${mention.year}/${mention.toYear}`;
