// Finds the documents under review whose targets the year may need, but that saving does not take.
import { mustGet } from '../../../kernel/must-get.ts';
import type { Context } from '../../../store/context.ts';
import type { YearPapers } from '../contract.ts';
import { getBodyKind } from '../queries.ts';
import {
  type Column,
  type Figure,
  findLongestList,
  findRivalSetting,
  isAllocation,
  isAnnex,
  isInPlay,
  isPlan,
  type Parts,
  type Reading,
} from '../rules.ts';
import type { LoadedPaper } from './load-papers.ts';

/** Its new indicators do not exist yet, so a target that is stated twice is recognized by its name. */
const countListed = (figures: readonly Figure[]): number => {
  const listed = figures.filter((one) => isPlan(one) && isInPlay(one) && one.isOwn && !one.fact.isInTasks);
  return new Set(listed.map(({ subject, fact }) => subject ?? `${fact.indicator} ${fact.unit}`)).size;
};

const toNamed = ({ title, reading }: LoadedPaper, readingId: string, targets: number) => {
  const { symbol, issuedOn } = reading.header;
  return { readingId, title, symbol, issuedOn, targets };
};

const isAnnexOf = (setting: readonly LoadedPaper[], { reading, registered }: LoadedPaper): boolean =>
  isAnnex(reading) && setting.some(({ documentId }) => documentId === registered?.documentId);

/** `targetCount`: that of the resolution in use. */
export const findRivalResolution = async (
  ctx: Context,
  papers: readonly LoadedPaper[],
  { year, targetCount }: { year: number; targetCount: number },
): Promise<YearPapers['rivalResolution']> => {
  const setting = papers.filter(({ setsTargets }) => setsTargets);
  const [first, ...rest] = setting.map(({ reading }) => reading);
  if (!first) return undefined;
  const current: Parts = [first, ...rest];
  const byId = new Map(papers.map((one) => [one.id, one]));
  const paperOf = ({ id }: Reading) => mustGet(byId, id);
  const others = papers.flatMap((one) => (one.setsTargets || isAnnexOf(setting, one) ? [] : one.reading));
  const body = { kind: await getBodyKind(ctx), isElsewhere: (one: Reading) => Boolean(paperOf(one).place) };
  const proposed = findRivalSetting(others, current, year, body);
  if (!proposed) return undefined;
  const count = countListed(proposed.flatMap((one) => paperOf(one).figures));
  return {
    current: toNamed(paperOf(first), findLongestList(current).id, targetCount),
    proposed: toNamed(paperOf(proposed[0]), findLongestList(proposed).id, count),
  };
};

/** The annexes under review whose targets saving cannot add, because their resolution is adopted. */
export const listLateAnnexes = (
  papers: readonly LoadedPaper[],
  columns: readonly Column[],
): YearPapers['lateAnnexes'] => {
  const setting = papers.filter(({ setsTargets }) => setsTargets);
  const known = new Set<string | null>(columns.map(({ id }) => id));
  const late = papers
    .filter((one) => !one.setsTargets && isAnnexOf(setting, one) && !isAllocation(one.reading))
    .map((one) => toNamed(one, one.id, countListed(one.figures.filter(({ subject }) => !known.has(subject)))))
    .filter(({ targets }) => targets > 0);
  return late.length ? late : undefined;
};
