// Finds a document under review that fits better as the year's resolution than the one that set its targets.
import { mustGet } from '../../../kernel/must-get.ts';
import type { Context } from '../../../store/context.ts';
import type { YearPapers } from '../contract.ts';
import { getBodyKind } from '../queries.ts';
import { findLongestList, findRivalSetting, isInPlay, isPlan, type Parts, type Reading } from '../rules.ts';
import type { LoadedPaper } from './load-papers.ts';

/** Its new indicators do not exist yet, so a target that is stated twice is recognized by its name. */
const countListed = (papers: readonly LoadedPaper[]): number => {
  const listed = papers
    .flatMap(({ figures }) => figures)
    .filter((one) => isPlan(one) && isInPlay(one) && one.isOwn && !one.fact.isInTasks);
  return new Set(listed.map(({ subject, fact }) => subject ?? `${fact.indicator} ${fact.unit}`)).size;
};

/** `targetCount`: that of the saved resolution. */
export const findRivalResolution = async (
  ctx: Context,
  papers: readonly LoadedPaper[],
  { year, targetCount }: { year: number; targetCount: number },
): Promise<YearPapers['rivalResolution']> => {
  const [first, ...others] = papers.flatMap((one) =>
    one.setsTargets && one.status === 'saved' ? one.reading : [],
  );
  if (!first) return undefined;
  const current: Parts = [first, ...others];
  const byId = new Map(papers.map((one) => [one.id, one]));
  const paperOf = ({ id }: Reading) => mustGet(byId, id);
  const proposed = findRivalSetting(
    papers.map(({ reading }) => reading),
    current,
    year,
    { kind: await getBodyKind(ctx), isElsewhere: (one) => Boolean(paperOf(one).place) },
  );
  const toNamed = (parts: Parts, targets: number) => ({
    readingId: findLongestList(parts).id,
    title: paperOf(parts[0]).title,
    symbol: parts[0].header.symbol,
    targets,
  });
  return (
    proposed && {
      current: toNamed(current, targetCount),
      proposed: toNamed(proposed, countListed(proposed.map(paperOf))),
    }
  );
};
