// Selects and orders the results that are not targets, so that the draft states nothing twice.
import { fold } from '../../../kernel/folding.ts';
import type { YearResult } from '../../../kernel/stated.ts';
import type { ScorecardRow } from '../../assessments/index.ts';
import { listCapitals, listStocks } from '../selection/investments.ts';
import { lacksQuantity } from '../selection/named-quantities.ts';
import { listAnnexRows, listOfOrganisations, listSideDetails } from '../selection/side-details.ts';
import {
  isCustomary,
  isFiller,
  isResultOfYear,
  isWorthStating,
  worthOf,
} from '../selection/worth-stating.ts';
import { clashesWithTarget } from './beside-targets.ts';
import { listBeyondTotals } from './conflicting-figures.ts';
import { type Position, positionResults } from './order.ts';
import { findNamesake, isSameWords } from './related-targets.ts';
import { listRepeats } from './repeats.ts';
import { findSector, listSectorRepeats } from './sectors.ts';
import { listTableRepeats } from './table-repeats.ts';
import { listTopicRepeats } from './topic-repeats.ts';
import { isHeadline } from './topics.ts';

/** Limits the results that are not targets, to keep the draft readable. */
const MOST_OTHER_RESULTS = 60;
/** With so many of them, a draft needs no fillers. */
const FULL_DRAFT = 30;

/** In characters: a comma or "và". */
const MOST_BETWEEN = 5;

/** "Kỷ luật 9 tổ chức đảng và [213 đảng viên]": the first alone would pass for all. */
const continuesList = (first: YearResult, { name, source }: YearResult): boolean => {
  const between = (source.start ?? 0) - (first.source.end ?? 0);
  if (first.source.documentId !== source.documentId || between <= 0 || between > MOST_BETWEEN) return false;
  const verbOf = (words: string) => fold(words).split(' ').slice(0, 2).join();
  return /^\d/.test(source.text ?? '') && verbOf(first.name) === verbOf(name);
};

/** A monthly report repeats the same subjects, so a third document adds nothing. Parts give way to other totals. */
const weightOf = (result: YearResult): number => {
  const { name, mentions, whole, isOnlyInTables } = result;
  const isPart = whole !== undefined || name.includes(': ');
  const isConfirmed = mentions > 1 && !isOnlyInTables;
  return (
    worthOf(result) +
    Number(isHeadline(name) || findSector(result) !== null) +
    0.2 * (Number(isConfirmed) - Number(isPart))
  );
};

const hasNumber = ({ value, valueMin, relations }: YearResult): boolean =>
  value !== null || valueMin !== null || relations.length > 0;

const listRepeated = (stated: readonly YearResult[]): Set<YearResult> => {
  const tabulated = listTableRepeats(stated);
  const reworded = new Set([...tabulated, ...listRepeats(stated.filter((one) => !tabulated.has(one)))]);
  const distinct = stated.filter((one) => !reworded.has(one));
  return new Set([...reworded, ...listSectorRepeats(distinct), ...listTopicRepeats(distinct)]);
};

/** The subjects of no target that make no clear sentence, and whose figure no other result states. */
const listUnclear = (results: readonly YearResult[], stated: readonly YearResult[]): Set<string> => {
  const values = new Set(stated.flatMap(({ value }) => value ?? []));
  const unclear = results.filter(
    (one) => one.targetId === null && hasNumber(one) && !isWorthStating(one) && !values.has(one.value ?? ''),
  );
  return new Set(unclear.map(({ subjectId }) => subjectId));
};

/** As many of the candidates as a draft has room for; what documents report most often has precedence. */
const choose = (
  rows: readonly ScorecardRow[],
  results: readonly YearResult[],
  candidates: readonly YearResult[],
): YearResult[] => {
  const details = listSideDetails(results);
  const annexRows = listAnnexRows(results);
  const isWanted = (result: YearResult) =>
    !details.has(result) || isCustomary(result) || isHeadline(result.name);
  // Without "87 dự án mới", its "41 dự án trong nước" would pass for all such projects.
  const wholes = new Set(candidates.filter(isWanted).map(({ whole }) => whole?.subjectId));
  return candidates
    .filter((result) => isWanted(result) || wholes.has(result.subjectId))
    .filter((result) => annexRows.get(result) !== 'detail' || findSector(result) || isHeadline(result.name))
    .map((result) => ({
      result,
      isFiller:
        (isFiller(result) || (annexRows.has(result) && !findSector(result))) &&
        !isHeadline(result.name) &&
        !findNamesake(rows, result) &&
        !rows.some((row) => isSameWords(row.result?.source, result.source)),
      weight: weightOf(result),
    }))
    .sort((a, b) => Number(a.isFiller) - Number(b.isFiller) || b.weight - a.weight)
    .filter((one, i) => !one.isFiller || i < FULL_DRAFT)
    .slice(0, MOST_OTHER_RESULTS)
    .map(({ result }) => result);
};

export type OtherResult = {
  result: YearResult;
  position: Position;
  /** Set into the first draft. */
  isComposed: boolean;
  /** Left out because its sentence may be unclear or untrue, rather than for lack of room or as a repeat. */
  needsCheck: boolean;
  /** The subject whose projects or firms it is the capital of. */
  capitalOf: string | undefined;
};

/** In the order of the text. `withdrawn`: the subjects whose figure a later document corrects. */
export const listOtherResults = (
  rows: readonly ScorecardRow[],
  results: readonly YearResult[],
  withdrawn: ReadonlySet<string>,
): OtherResult[] => {
  const barred = new Set([
    ...listOfOrganisations(results),
    ...listBeyondTotals(results),
    ...listStocks(results),
  ]);
  const holds = (result: YearResult) =>
    !barred.has(result) &&
    !result.whole?.isReplaced &&
    !withdrawn.has(result.subjectId) &&
    !clashesWithTarget(rows, results, result);
  const stated = results.filter((one) => one.targetId !== null || (isWorthStating(one) && holds(one)));
  const repeats = listRepeated(stated);
  const distinct = new Set(stated.filter((one) => !repeats.has(one)));
  const unclear = listUnclear(results, stated);
  const ordered = positionResults(results.filter(hasNumber)).filter(([{ targetId }]) => targetId === null);
  const candidates = ordered
    .map(([result]) => result)
    .filter((result) => distinct.has(result))
    // Without its whole, an amount that only one document states would be taken for the whole.
    .filter(
      ({ whole, mentions, unit }) => !whole || mentions > 1 || unit === '%' || !unclear.has(whole.subjectId),
    );
  const chosen = choose(rows, results, candidates);
  const inDraft = new Set(
    [...chosen, ...stated.filter(({ targetId }) => targetId)].map((one) => one.subjectId),
  );
  const composed = chosen.filter((one) => !lacksQuantity(one) || inDraft.has(one.whole?.subjectId ?? ''));
  const capitals = listCapitals(results);
  const isListedOn = (result: YearResult) =>
    distinct.has(result) && composed.some((first) => continuesList(first, result));
  return ordered.map(([result, position]) => {
    const capitalOf = capitals.get(result)?.subjectId;
    const isStatedCapital =
      inDraft.has(capitalOf ?? '') && isResultOfYear(result) && holds(result) && !repeats.has(result);
    const isComposed = composed.includes(result) || isListedOn(result) || isStatedCapital;
    return { result, position, isComposed, needsCheck: !isComposed && !stated.includes(result), capitalOf };
  });
};
