// Extracts a document's metadata to prefill the registration form. Any field can be wrong, and the user can correct
// it.

import type { z } from 'zod';
import {
  DOCUMENT_TYPE_CODES,
  type DocumentType,
  typeName,
  typesOfSymbol,
} from '../../kernel/document-types.ts';
import { fold } from '../../kernel/folding.ts';
import { isPlanKind, isResultKind } from '../../kernel/measure-kinds.ts';
import { daysOf, parsePeriod } from '../../kernel/period.ts';
import type { Facts } from '../../prose/facts.ts';
import { findAnnexLine } from './annex-line.ts';
import type { ReadingHeader, ReviewFact } from './contract.ts';
import { findHeadline } from './headline.ts';

type Header = z.input<typeof ReadingHeader>;
const SYMBOL =
  /(\d{1,5})\s*-\s*([A-ZĐ][A-Za-zĐđ]{0,5})\s*\/\s*([A-ZĐ][A-Za-zĐ]{1,11})|(\d{1,5})\s*\/\s*(?:\d{4}\s*\/\s*)?([A-ZĐ][A-Za-zĐđ]{0,5})\s*-\s*([A-ZĐ]{2,12})/;

/** Longest names first, so that "quyết định" does not match within "nghị quyết". */
const TYPES = DOCUMENT_TYPE_CODES.filter((type) => type !== 'khac').sort(
  (a, b) => typeName(b).length - typeName(a).length,
);

/** "Tân Lập: một năm được mùa", "Tân Lập về đích sớm". Longer names in capitals are those of menus, firms and feasts. */
const opensHeadline = (text: string, place = ''): boolean =>
  /^\p{Lu}\S* \p{Lu}\S*$/u.test(place) &&
  text.trimStart().startsWith(place) &&
  /^(?::| \p{Ll})/u.test(text.trimStart().slice(place.length, place.length + 2));

export const suggestHeader = (
  facts: Facts,
  text: string,
  fileName: string,
  paperTitle: string | undefined,
  reviewed: readonly ReviewFact[] = [],
): Header => {
  const { header } = facts;
  const symbol = header.number?.text ?? null;
  const issuedOn = issueDay(facts) ?? (symbol ? (signedDay(facts, text) ?? adoptedDay(facts, text)) : null);
  const title = (header.title?.text ?? paperTitle ?? findHeadline(text) ?? fileName)
    .replace(/\s+/g, ' ')
    .trim();
  const type = typeOf(header.type?.text, symbol, title, fileName);
  const targets = facts.measures.filter((measure) => !isResult(measure));
  const setsTargets = isMostlyTargets(facts) || (type !== 'bao_cao' && isAboutList(reviewed, title));
  const writtenBy = issuedOn ? null : estimateDay(facts, text, title);
  return {
    type,
    symbol: symbol && (SYMBOL.exec(symbol)?.[0]?.replace(/\s+/g, '') ?? null),
    issuer: header.issuer?.text.replace(/\s+/g, ' ').trim() ?? null,
    issuedOn,
    ...(writtenBy && { writtenBy }),
    title: title.slice(0, 1000) || fileName,
    period: reviewedInTitle(facts, title, issuedOn) ?? suggestPeriod(facts, issuedOn),
    theme: facts.theme?.text.slice(0, 300) ?? null,
    place: facts.place ?? null,
    level: facts.level,
    ...(opensHeadline(text, facts.place) && { isHeadlined: true }),
    setsTargets,
    ...(targets.filter(({ isAdjusted }) => isAdjusted).length * 2 > targets.length && {
      adjustsTargets: true,
    }),
    targetPeriod:
      type === 'nghi_quyet' || setsTargets
        ? (commonPeriod(targets) ?? plannedInTitle(title, issuedOn))
        : null,
    reviewedYears: listReviewedYears(facts),
    ...inheritFromResolution(facts, text, title),
  };
};

/** The last year of "về kết quả năm 2025, nhiệm vụ năm 2026", but not the horizon of "đến năm 2030". */
const plannedInTitle = (title: string, issuedOn: string | null): string | null => {
  const years = [...title.matchAll(/(?<!(?:đến|nhìn) )năm (20\d\d)(?! ?[-–] ?20)/giu)].map(
    ([, year]) => year ?? '',
  );
  const isNear = (year: string) => !issuedOn || [0, 1].includes(Number(year) - Number(issuedOn.slice(0, 4)));
  return years.findLast(isNear) ?? null;
};

/** An annex with plans of a period that it does not report on sets the targets of the resolution that it cites. */
const inheritFromResolution = (facts: Facts, text: string, title: string): Partial<Header> => {
  const line = findAnnexLine(facts, text);
  if (!line || startsWithType(line.words) !== 'nghi_quyet') return {};
  const { issuedOn } = line;
  const reported = new Set(facts.measures.filter(isResult).map(({ period }) => period));
  const plans = facts.measures.filter((one) => !isResult(one) && !reported.has(one.period));
  if (plans.length === 0) return {};
  const year = plannedInTitle(title, issuedOn);
  const titled = plans.filter(({ period }) => year && period?.startsWith(year));
  const [symbol = null, partyNumber] = SYMBOL.exec(line.words)?.map((one) => one?.replace(/\s+/g, '')) ?? [];
  return {
    type: 'nghi_quyet',
    // A number of the state cannot be registered without its year.
    symbol: issuedOn || partyNumber ? symbol : null,
    ...(issuedOn && { issuedOn }),
    annexOf: { symbol },
    setsTargets: true,
    targetPeriod: commonPeriod(titled.length ? titled : plans) ?? year,
  };
};

const listReviewedYears = ({ measures }: Facts): number[] => [
  ...new Set(
    measures.filter((one) => isResult(one) && one.period?.length === 4).map(({ period }) => Number(period)),
  ),
];

const FEWEST_TARGETS = 5;

/** True where most figures are targets: a resolution, or a newspaper page that lists them. */
const isMostlyTargets = ({ measures }: Facts): boolean => {
  const set = measures.filter(({ kind }) => kind === 'target' || kind === 'plan').length;
  return set >= FEWEST_TARGETS && set * 10 >= measures.length * 7;
};

const FEWEST_LISTED = 8;

/** A page or decision around a list of targets also recalls results, often one beside each target. */
const isAboutList = (facts: readonly ReviewFact[], title: string): boolean => {
  const measures = facts.filter((fact) => fact.kind === 'measure');
  const listed = measures.filter((fact) => isPlanKind(fact.measureKind) && !fact.isInTasks);
  const results = measures.filter((fact) => isResultKind(fact.measureKind));
  const year = commonPeriod(listed);
  if (listed.length < FEWEST_LISTED || !year) return false;
  const earlier = results.filter(({ period }) => (period ?? year) < year).length;
  const named = title.match(/20\d\d/g);
  if (earlier * 10 < results.length * 7 || named?.some((one) => one < year)) return false;
  return named?.includes(year) === true || listed.length * 2 >= results.length * 3;
};

const typeOf = (
  named: string | undefined,
  symbol: string | null,
  title: string,
  fileName: string,
): DocumentType => {
  const parts = symbol ? SYMBOL.exec(symbol) : null;
  const types = parts ? typesOfSymbol(parts[2] ?? parts[5] ?? '', parts[2] ? 'party' : 'state') : [];
  for (const words of [named, title, fileName]) {
    const found = words ? startsWithType(words) : null;
    if (found && (!types.length || types.includes(found))) return found;
  }
  return types[0] ?? 'khac';
};

const startsWithType = (words: string): DocumentType | null => {
  const folded = fold(words)
    .replace(/[^a-z0-9]+/g, ' ')
    .trim();
  return TYPES.find((type) => folded.startsWith(fold(typeName(type)))) ?? null;
};

/** The last column "9 tháng" above row 1 is not 9 January. */
const COLUMN_AND_ROW = /tháng\s*\n\s*\d+$/iu;

/** A date in the first lines, or else one below the text, is usually the date of the document. */
const firstDay = ({ dates, measures }: Facts): string | null => {
  const day = dates.find(
    ({ start, text, cited, closes, iso = '' }) =>
      (start < 400 || closes) && !cited && !COLUMN_AND_ROW.test(text) && /^\d{4}-\d{2}-\d{2}$/.test(iso),
  );
  if (!day?.iso) return null;
  const year = day.iso.slice(0, 4);
  // "Ngày 18/1, …" above the results of a whole year is a day of the year after.
  const isEarly =
    !/\d[/.-]\d+[/.-]\d|\d{4}/.test(day.text) && Number(day.iso.slice(5, 7)) <= LAST_MONTH_OF_REVIEWS;
  const results = isEarly ? measures.filter(isResult) : [];
  const isReview =
    results.length > 1 &&
    results.every(({ period = year }) => period.length === 4) &&
    commonPeriod(results) === year;
  return isReview ? `${Number(year) + 1}${day.iso.slice(4).replace('-02-29', '-02-28')}` : day.iso;
};

export const issueDay = (facts: Facts): string | null => facts.header.date?.iso ?? firstDay(facts);

/** "ngày   /9/2026", "ngày … tháng 9 năm 2026". */
const BLANK_DAY = /ngày[\s.…_]*(?:\/|tháng) *(0?[1-9]|1[0-2]) *(?:\/|năm) *(20\d\d)/iu;
/** "9 tháng, ước cả năm". A column of nine months proves nothing, because tables of December have one too. */
const MONTHS_AND_FORECAST = /(?<!\d)0?([3-9]|1[01]) tháng(?! cuối)(?=.*(?<!\p{L})ước ).*? năm (20\d\d)/iu;

/** The end of the month that an annex cites without a day, or of the months from which a title forecasts the year. */
const estimateDay = (facts: Facts, text: string, title: string): string | null => {
  const [, month, year] =
    BLANK_DAY.exec(findAnnexLine(facts, text)?.words ?? '') ?? MONTHS_AND_FORECAST.exec(title) ?? [];
  const period = month && parsePeriod(`${year}-${month.padStart(2, '0')}`);
  return period ? daysOf(period).to : null;
};

/** A workbook is dated above its signature. A numbered document cannot be registered without its year. */
const signedDay = ({ dates }: Facts, text: string): string | null =>
  dates.find(
    ({ start, end, cited, iso = '' }) =>
      !cited &&
      /^\d{4}-\d\d-\d\d$/.test(iso) &&
      /[\n\t]\p{Lu}[\p{L} ]{2,30}, (?:ngày )?$/u.test(text.slice(Math.max(0, start - 45), start)) &&
      /^\s*?(?:[\t\n]|$)/.test(text.slice(end, end + 3)),
  )?.iso ?? null;

/** A council's resolution ends with the day of its adoption, which is also that of its issue. */
const adoptedDay = ({ dates }: Facts, text: string): string | null =>
  dates.findLast(
    ({ start, iso = '' }) =>
      /^\d{4}-\d\d-\d\d$/.test(iso) &&
      /Nghị quyết (?:này )?(?:đã )?được [^.]*thông qua (?:vào )?(?:ngày )?$/u.test(
        text.slice(Math.max(0, start - 200), start),
      ),
  )?.iso ?? null;

const isResult = ({ kind }: Facts['measures'][number]): boolean => isResultKind(kind);

const commonPeriod = (measures: readonly { period?: string | null | undefined }[]): string | null => {
  const counts = new Map<string, number>();
  for (const { period } of measures) if (period) counts.set(period, (counts.get(period) ?? 0) + 1);
  return [...counts].sort((a, b) => b[1] - a[1])[0]?.[0] ?? null;
};

/** A table has as many figures of earlier years as of the one it reports on, which is the latest with many. */
const ofReportedYear = (results: Facts['measures']): Facts['measures'] => {
  const dated = results.filter(({ period }) => period);
  const years = [...Map.groupBy(dated, ({ period = '' }) => period.slice(0, 4))];
  const most = Math.max(...years.map(([, ofYear]) => ofYear.length));
  return years.sort(([a], [b]) => b.localeCompare(a)).find(([, { length }]) => length * 2 > most)?.[1] ?? [];
};

/**
 * The most frequent period, used for figures that name none. Results take precedence over targets, because they show
 * what the document reports on.
 */
const suggestPeriod = ({ measures }: Facts, issuedOn: string | null): string | null => {
  const results = measures.filter(isResult);
  const common =
    commonPeriod(results.length ? ofReportedYear(results) : measures) ?? issuedOn?.slice(0, 4) ?? null;
  const undated = results.filter(({ period }) => !period).length;
  if (!common || !issuedOn || undated === 0) return common;
  // An article of July that recalls one figure of the year before is not about that year.
  const isOfIssue = undated * 2 > results.length && Number(issuedOn.slice(5, 7)) > LAST_MONTH_OF_REVIEWS;
  return withinIssue(isOfIssue && common < issuedOn.slice(0, 4) ? issuedOn.slice(0, 4) : common, issuedOn);
};

/** A report of January can review the year before in words alone. */
const reviewedInTitle = ({ measures }: Facts, title: string, issuedOn: string | null): string | null => {
  const year = /năm (\d{4})/iu.exec(title)?.[1];
  return year && measures.length === 0 && issuedOn?.startsWith(String(Number(year) + 1)) ? year : null;
};

const LAST_MONTH_OF_REVIEWS = 2;
const LAST_MONTH_WITHIN = 10;
/**
 * A result without a period, in a document issued before the end of the year, covers the months until then and never
 * the whole year.
 */
const withinIssue = (period: string, issuedOn: string): string => {
  const [year, month, day] = issuedOn.split('-').map(Number) as [number, number, number];
  if (period !== String(year) || month > LAST_MONTH_WITHIN) return period;
  const passed = Math.max(1, day < 20 ? month - 1 : month);
  const named: Record<number, string> = { 1: '01', 3: 'Q1', 6: 'H1' };
  return `${year}-${named[passed] ?? `${passed}M`}`;
};

/** Reports on the whole year are written from September on. */
const FIRST_MONTH_OF_YEARLY = 9;

/** The first months of the year that a document written during the year can report on; null for any other. */
export const monthsReported = (facts: Facts): string | null => {
  const issuedOn = issueDay(facts);
  if (!issuedOn || !/^\d{4}-\d\d-\d\d$/.test(issuedOn)) return null;
  const year = issuedOn.slice(0, 4);
  const common = commonPeriod(facts.measures.filter(isResult));
  if (common === year && Number(issuedOn.slice(5, 7)) >= FIRST_MONTH_OF_YEARLY) return null;
  const months = withinIssue(year, issuedOn);
  return months === year ? null : months;
};
