// The items of a resolution that have several figures. How they are counted decides the "24" of "13/24 chỉ tiêu".
import { upperFirst } from '../../../kernel/format.ts';
import { firstOf } from '../../../kernel/must-get.ts';
import type { MeasureFact } from '../../readings/contract.ts';
import type { CompoundItem, Counting } from '../contract.ts';
import { columnsOfPaper } from './columns.ts';
import { type Figure, isInPlay, isPlan, keyOf, type Paper, type Reading } from './paper.ts';

/** With more figures, an item is a group of targets. */
const MOST_PARTS = 8;
const LONGEST_TITLE = 400;
const LONGEST_OPENING = 80;
const LONGEST_QUOTE = 600;

/** From the outermost list to the innermost. */
const MARKERS = [/^\s*(?:(?:chỉ tiêu )?\(?\d[\d.]* ?[.)/:\t-]|[a-zđ][.)] )/iu, /^\s*[-–•*]/u, /^\s*\+/u];
const NUMBER_IN_LINE = /\(\d+\)/;
const STRUCTURE = /^(cơ cấu[^:]*):/iu;
/** "a) Về kinh tế: …" lists the targets of an area. */
const OF_AREA =
  /^\S+ (?:(?:các|nhóm|chỉ tiêu|về|lĩnh vực) )*(?:kinh tế|văn hóa|xã hội|môi trường|xây dựng đảng|quốc phòng)[^:\d]{0,40}:/iu;

const lineStart = (text: string, at: number): number => text.lastIndexOf('\n', at) + 1;

/** -1 outside the item of a list. */
const depthAt = (text: string, at: number): number => {
  const start = lineStart(text, at);
  const opening = text.slice(start, start + LONGEST_OPENING);
  return OF_AREA.test(opening) ? -1 : MARKERS.findIndex((marker) => marker.test(opening));
};

const structureOf = ({ indicator }: MeasureFact): string | undefined => STRUCTURE.exec(indicator)?.[1];

const continuesItem = (text: string, item: readonly Figure[], next: MeasureFact): boolean => {
  const first = firstOf(item).fact;
  // Only the agency that leads a compound target is graded on it.
  if (next.owner !== first.owner) return false;
  if (structureOf(next) && structureOf(next) === structureOf(first)) return true;
  const between = text.slice(item.at(-1)?.fact.end, next.start);
  const depth = depthAt(text, first.start);
  if (depth < 0 || NUMBER_IN_LINE.test(between)) return false;
  const breaks = between.match(/\n\s*/g)?.length ?? 0;
  return breaks === 0 || (breaks === 1 && depthAt(text, next.start) > depth);
};

const titleOf = (words: string, facts: readonly MeasureFact[]): string => {
  const first = firstOf(facts);
  const structure = structureOf(first);
  if (structure && facts.every((one) => structureOf(one) === structure)) return structure;
  const isBreakdown = /trong đó|gồm/iu.test(words.slice(0, (facts[1]?.end ?? 0) - first.start));
  return isBreakdown ? first.indicator : [...new Set(facts.map(({ indicator }) => indicator))].join('; ');
};

const toItem = (text: string, figures: readonly Figure[]): CompoundItem => {
  const facts = figures.map(({ fact }) => fact);
  const { start } = firstOf(facts);
  const end = Math.max(...facts.map((fact) => fact.end));
  const rest = /^[^\n;.]*/.exec(text.slice(end, end + LONGEST_QUOTE))?.[0] ?? '';
  const from = Math.max(lineStart(text, start), start - LONGEST_OPENING);
  return {
    start,
    end,
    text: (text.slice(from, end) + rest)
      .replace(/^\s*[-–+•*]|\s+/g, ' ')
      .trim()
      .slice(0, LONGEST_QUOTE),
    title: upperFirst(titleOf(text.slice(start, end), facts)).slice(0, LONGEST_TITLE),
    parts: facts.length,
  };
};

/** An item is offered only once none of its figures waits for an answer. */
const listItems = ({ text, figures }: Paper, held: ReadonlySet<string>): CompoundItem[] => {
  const plans = figures.filter((one) => isPlan(one) && one.subject && isInPlay(one));
  // Of a target that is stated twice, the later statement is saved.
  const once = [...new Map(plans.map((one) => [one.subject, one])).values()];
  const items: Figure[][] = [];
  for (const figure of once.sort((a, b) => a.fact.start - b.fact.start)) {
    const last = items.at(-1);
    if (last && continuesItem(text, last, figure.fact)) last.push(figure);
    else items.push([figure]);
  }
  return items
    .filter(
      (item) => item.length > 1 && item.length <= MOST_PARTS && !item.some((one) => held.has(keyOf(one))),
    )
    .map((item) => toItem(text, item));
};

const totalsOf = ({ facts, header }: Reading, year: number): number[] =>
  facts.flatMap((fact) =>
    fact.kind === 'count' && !fact.place && (fact.period ?? header.period)?.slice(0, 4) === String(year)
      ? (fact.total ?? (fact.band === 'set' ? fact.count : []))
      : [],
  );

export const countTargets = (figures: number, combined: readonly CompoundItem[]): number =>
  combined.reduce((total, { parts }) => total - parts + 1, figures);

/** The items are those of `listing`, one of the files of `setting`. `readings`: the documents on the body itself. */
export const proposeCounting = (
  listing: Paper,
  setting: readonly Paper[],
  readings: readonly Reading[],
  { year, held }: { year: number; held: ReadonlySet<string> },
): Counting => {
  const earlier = new Set(
    setting
      .slice(0, setting.indexOf(listing))
      .flatMap(({ figures }) => figures.filter(isPlan).map(({ subject }) => subject)),
  );
  const items = listItems(
    { ...listing, figures: listing.figures.filter(({ subject }) => !earlier.has(subject)) },
    held,
  );
  const columns = columnsOfPaper({ figures: setting.flatMap(({ figures }) => figures) });
  const totals = readings.flatMap((reading) => totalsOf(reading, year));
  // Smaller totals are those of single areas.
  const statedTotal = totals.length ? Math.max(...totals) : null;
  return {
    items,
    statedTotal,
    isProposed: statedTotal === countTargets(columns.length, items),
  };
};
