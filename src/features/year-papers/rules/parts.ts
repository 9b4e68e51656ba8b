// The files of one resolution: its text, and the annexes that cite it.
import { isPlanKind } from '../../../kernel/measure-kinds.ts';
import type { Reading } from './paper.ts';

/** In the order of saving. */
export type Parts = readonly [Reading, ...Reading[]];

export const isAnnex = ({ header }: Reading): boolean => header.annexOf !== undefined;

export const countPlans = ({ facts }: Reading): number =>
  facts.filter((fact) => fact.kind === 'measure' && isPlanKind(fact.measureKind)).length;

const ALLOCATION = /dự toán|phân bổ|danh mục|biên chế|đầu tư công|kế hoạch vốn|thu\P{L}+chi/iu;
const OF_TARGETS = /chỉ tiêu|kinh tế\P{L}+xã hội/iu;

/** A budget or a list of projects, whose lines are plans but not the targets of the year. */
export const isAllocation = ({ header: { title } }: Reading): boolean =>
  ALLOCATION.test(title) && !OF_TARGETS.test(title);

/**
 * The text first, because the first file gives the document its title. An annexed allocation counts only where no other
 * file has plans.
 */
export const listParts = (readings: readonly Reading[]): Reading[] => {
  const lists = readings.filter((one) => !isAnnex(one) || !isAllocation(one));
  return (lists.some(countPlans) ? lists : readings).toSorted(
    (a, b) =>
      Number(isAnnex(a)) - Number(isAnnex(b)) ||
      a.fileName.localeCompare(b.fileName, 'vi', { numeric: true }),
  );
};

const numberOf = ({ header }: Reading): string | undefined =>
  (header.annexOf?.symbol ?? header.symbol)?.toLowerCase();

/** A number or date that was left blank fits any. The state numbers its documents anew each year. */
const mayBeOne = (a: Reading, b: Reading): boolean =>
  [numberOf, ({ header }: Reading) => header.issuedOn?.slice(0, 4)].every(
    (read) => !read(a) || !read(b) || read(a) === read(b),
  );

/** An annex that fits several resolutions stays apart. */
export const groupParts = (readings: readonly Reading[]): Parts[] => {
  const groups = readings.filter((one) => !isAnnex(one)).map((one): [Reading, ...Reading[]] => [one]);
  for (const annex of readings.filter(isAnnex)) {
    const fitting = groups.filter(([first]) => first.header.type === 'nghi_quyet' && mayBeOne(first, annex));
    const group =
      fitting.find(([first]) => numberOf(annex) && numberOf(first) === numberOf(annex)) ??
      (fitting.length === 1 ? fitting[0] : fitting.find(([first]) => isAnnex(first) && !numberOf(first)));
    if (group) group.push(annex);
    else groups.push([annex]);
  }
  return groups.flatMap((group): Parts[] => {
    const [first, ...others] = listParts(group);
    return first ? [[first, ...others]] : [];
  });
};

/** The file in which the targets are corrected and counted. */
export const findLongestList = ([first, ...others]: Parts): Reading =>
  others.reduce((a, b) => (countPlans(b) > countPlans(a) ? b : a), first);
