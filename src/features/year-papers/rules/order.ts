// The order of the documents in a year, in which a later figure replaces an earlier one.
import { localDay } from '../../../kernel/format.ts';
import { daysOf, parsePeriod } from '../../../kernel/period.ts';
import { dayOfPaper } from './paper.ts';
import type { Dated } from './years.ts';

type Filed = Dated & {
  writtenBy?: string | undefined;
  setsTargets: boolean;
  fileName: string;
  part?: number | undefined;
  isAnnex?: boolean;
};

/** Where the day of writing is unknown, the last day of the reported period. */
const dayOf = (paper: Filed): string => {
  const { period, startedAt } = paper;
  const day = dayOfPaper(paper);
  if (day) return day;
  const reported = period ? parsePeriod(period) : null;
  return reported ? daysOf(reported).to : localDay(startedAt);
};

const numberOf = ({ fileName }: Filed): number => Number.parseInt(fileName, 10);

const FEWEST_NUMBERED = 3;

/** The dated documents, if the office has numbered their files in the order of their dates. */
const listNumbered = (papers: readonly Filed[]): Filed[] => {
  const numbered = papers
    .filter((one) => one.issuedOn && !one.setsTargets && numberOf(one) >= 0)
    .sort((a, b) => numberOf(a) - numberOf(b));
  const days = numbered.map(dayOf);
  return days.length >= FEWEST_NUMBERED && days.every((day, i) => day >= (days[i - 1] ?? '')) ? numbered : [];
};

/** The files that set the targets first, then by date, a text before its annexes. A numbered file without a date keeps its place. */
export const inOrder = <T extends Filed>(papers: readonly T[]): T[] => {
  const numbered = listNumbered(papers);
  const estimateDay = (paper: Filed): string => {
    const day = dayOf(paper);
    if (paper.issuedOn) return day;
    const earliest = numbered.findLast((one) => numberOf(one) < numberOf(paper))?.issuedOn ?? day;
    const latest = numbered.find((one) => numberOf(one) > numberOf(paper))?.issuedOn ?? day;
    return day < earliest ? earliest : day > latest ? latest : day;
  };
  return papers
    .map((paper) => ({ paper, day: estimateDay(paper), number: numberOf(paper) || 0 }))
    .sort(
      (a, b) =>
        Number(b.paper.setsTargets) - Number(a.paper.setsTargets) ||
        (a.paper.part ?? 0) - (b.paper.part ?? 0) ||
        a.day.localeCompare(b.day) ||
        Number(a.paper.isAnnex ?? false) - Number(b.paper.isAnnex ?? false) ||
        a.number - b.number ||
        a.paper.startedAt.localeCompare(b.paper.startedAt),
    )
    .map(({ paper }) => paper);
};
