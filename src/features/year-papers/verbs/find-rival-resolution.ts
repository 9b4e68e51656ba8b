// Finds a document under review that fits better as the year's resolution than the one that set its targets.
import type { Context } from '../../../store/context.ts';
import type { YearPapers } from '../contract.ts';
import { getBodyKind } from '../queries.ts';
import { findRivalSetting, isInPlay, isPlan, type Reading } from '../rules.ts';
import type { LoadedPaper } from './load-papers.ts';

const toNamed = ({ id, title, reading }: LoadedPaper, targets: number) => ({
  readingId: id,
  title,
  symbol: reading.header.symbol,
  targets,
});

/** Its new indicators do not exist yet, so a target that is stated twice is recognized by its name. */
const countListed = ({ figures }: LoadedPaper): number => {
  const listed = figures.filter((one) => isPlan(one) && isInPlay(one) && one.isOwn && !one.fact.isInTasks);
  return new Set(listed.map(({ subject, fact }) => subject ?? `${fact.indicator} ${fact.unit}`)).size;
};

/** `targetCount`: that of the saved resolution. */
export const findRivalResolution = async (
  ctx: Context,
  papers: readonly LoadedPaper[],
  { year, targetCount }: { year: number; targetCount: number },
): Promise<YearPapers['rivalResolution']> => {
  const current = papers.find(({ setsTargets, status }) => setsTargets && status === 'saved');
  if (!current) return undefined;
  const paperOf = (reading: Reading | undefined) => papers.find((one) => one.reading === reading);
  const proposed = paperOf(
    findRivalSetting(
      papers.map(({ reading }) => reading),
      current.reading,
      year,
      { kind: await getBodyKind(ctx), isElsewhere: (one) => Boolean(paperOf(one)?.place) },
    ),
  );
  return (
    proposed && { current: toNamed(current, targetCount), proposed: toNamed(proposed, countListed(proposed)) }
  );
};
