// Determines the year of a document.
import { itemAt } from '../../../kernel/must-get.ts';
import { parsePeriod } from '../../../kernel/period.ts';

export type Dated = { period: string | null; issuedOn: string | null; startedAt: string };

/** The year that it reports on or plans; for a plan of several years, the one in which it was issued. */
export const yearOfPaper = ({ period, issuedOn, startedAt }: Dated): number => {
  const reported = period ? parsePeriod(period) : null;
  if (reported && reported.kind !== 'span') return reported.year;
  return Number((issuedOn ?? (reported ? String(reported.year) : startedAt)).slice(0, 4));
};

const HOUR = 3_600_000;

/** The later one where two are equally frequent. */
const commonestYear = (papers: readonly { year: number }[]): number | null =>
  [...Map.groupBy(papers, ({ year }) => year)].sort(
    (a, b) => b[1].length - a[1].length || b[0] - a[0],
  )[0]?.[0] ?? null;

/** The year of most of the drafts created in the hour before the latest one; null without drafts. */
export const yearOfNewest = (drafts: readonly (Dated & { year: number })[]): number | null => {
  const times = drafts.map(({ startedAt }) => Date.parse(startedAt));
  const newest = Math.max(...times);
  return commonestYear(drafts.filter((_, i) => newest - itemAt(times, i) <= HOUR));
};

export const isUndated = ({ period, issuedOn }: Omit<Dated, 'startedAt'>): boolean => !period && !issuedOn;

/** With so many documents, a year is being worked on in its own right. */
const FEWEST_OF_YEAR = 3;

/** `savedAt`: null while it is a draft. */
type Uploaded = Dated & { savedAt: string | null; reviewedYears?: readonly number[]; isReport?: boolean };

/** A report on the first quarter can restate a result of the year before. An article is often kept for just that. */
const reportsPartOfYear = ({ period, isReport }: Uploaded): boolean =>
  isReport === true && period?.includes('-') === true;

/** An office can load one year and then the next, so the documents uploaded between the same two saves count first. */
const listCompanions = <T extends Uploaded>({ startedAt }: Uploaded, near: readonly T[]): T[] => {
  const saves = near.flatMap(({ savedAt }) => savedAt ?? []);
  const last = saves.reduce((latest, at) => (at <= startedAt && at > latest ? at : latest), '');
  const next = saves.reduce<string | null>(
    (first, at) => (at > startedAt && (!first || at < first) ? at : first),
    null,
  );
  const known = near.filter((one) => next === null || one.startedAt < next);
  const together = known.filter((one) => one.startedAt >= last);
  return together.length >= FEWEST_OF_YEAR ? together : known;
};

/**
 * Gives each document its year. That of most documents uploaded within an hour of it goes to one that names no year,
 * and to a stray one that has results of it: an article on next year's targets.
 */
export const withYears = <T extends Uploaded>(papers: readonly T[]): (T & { year: number })[] => {
  const all = papers.map((paper) => ({ ...paper, year: yearOfPaper(paper) }));
  const dated = all.filter((paper) => !isUndated(paper));
  const byHour = Map.groupBy(dated, ({ startedAt }) => Math.floor(Date.parse(startedAt) / HOUR));
  return all.map((paper) => {
    const others = paper.reviewedYears?.filter((year) => year !== paper.year) ?? [];
    if (!isUndated(paper) && (others.length === 0 || reportsPartOfYear(paper))) return paper;
    const time = Date.parse(paper.startedAt);
    const near = [-1, 0, 1]
      .flatMap((step) => byHour.get(Math.floor(time / HOUR) + step) ?? [])
      .filter(({ startedAt }) => Math.abs(Date.parse(startedAt) - time) <= HOUR);
    const year = commonestYear(listCompanions(paper, near)) ?? paper.year;
    const isStray = near.filter((one) => one.year === paper.year).length < FEWEST_OF_YEAR;
    return isUndated(paper) || (isStray && others.includes(year)) ? { ...paper, year } : paper;
  });
};
