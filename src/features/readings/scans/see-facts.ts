// Facts read from pictures: where each is seen, and which of its numbers were hard to read. A fact with a doubtful
// number is reviewed before it is saved.
import type { WordPlace } from '../../../formats/read/scan/join-pages.ts';
import { firstMonths } from '../../../kernel/period.ts';
import type { MeasureFact, ReviewFact } from '../contract.ts';
import { isPlanned } from '../proposals.ts';
import type { UploadRead } from '../read-upload.ts';
import { numberInPrint } from '../rules.ts';
import type { Doubt, Sight } from '../scan-contract.ts';

/** Below the confidence from which facts are saved without a look. */
const DOUBTFUL = 0.5;
/** Of the engine, out of 100; a number that one of two readers did not find has 60. */
const CLEAR = 61;
const QUARTERS = ['I', 'II', 'III', 'IV'];

type Read = Pick<UploadRead, 'facts' | 'text' | 'header'>;
type SeenFacts = { facts: ReviewFact[]; sights: Record<string, Sight> };

const isWithin = (place: WordPlace, { start, end }: { start: number; end: number }): boolean =>
  place.start < end && start < place.end;

/** The words of one line of print become one box. */
const toBoxes = (places: readonly WordPlace[]): Sight['boxes'] => {
  const boxes: Sight['boxes'] = [];
  for (const { x1, y1, x2, y2 } of places) {
    const last = boxes.at(-1);
    const isSameLine = last && y1 < last.y2 && last.y1 < y2 && x1 >= last.x1;
    if (isSameLine)
      Object.assign(last, {
        x2: Math.max(last.x2, x2),
        y1: Math.min(last.y1, y1),
        y2: Math.max(last.y2, y2),
      });
    else boxes.push({ x1, y1, x2, y2 });
  }
  return boxes;
};

const doubtOf = ({ text, other, confidence }: WordPlace): Doubt[] =>
  other !== undefined || (/\d/.test(text) && confidence < CLEAR)
    ? [{ read: text, other: other ?? null }]
    : [];

type Quarter = { place: WordPlace; read: number; other: number | null; reach: number };

/** "quý II" where the two readings differ, or where the title has a quarter that looks alike. */
const findQuarters = ({ text, header }: Read, places: readonly WordPlace[]): Quarter[] => {
  const ofTitle = QUARTERS.indexOf(/quý\s+(I{1,3}|IV)(?!\p{L})/iu.exec(header.title)?.[1] ?? '') + 1;
  return places.flatMap((place, i) => {
    const before = places[i - 1];
    const read = QUARTERS.indexOf(place.text.replace(/[^IV]/g, '')) + 1;
    if (!before || !/^quý$/i.test(before.text) || !read) return [];
    const second = place.other === undefined ? 0 : QUARTERS.indexOf(place.other) + 1;
    const looksAlike =
      ofTitle && ofTitle !== read && Math.abs(ofTitle - read) === 1 && Math.max(ofTitle, read) < 4;
    if (!second && !looksAlike) return [];
    const newline = text.indexOf('\n', place.end);
    // A disputed quarter may be in a title or table header, from which the lines below take their period.
    return [{ place, read, other: second || ofTitle, reach: second || newline < 0 ? text.length : newline }];
  });
};

const OWN_MONTHS = /tháng|(?:cả|nửa|đầu) năm/iu;

/** A total since January that names no months ends with the quarter of its report (`sinceJanuary`). */
const isDatedBy = (fact: MeasureFact, quarter: number): boolean => {
  const { period, text } = fact;
  if (!period) return false;
  if (period.endsWith(`-Q${quarter}`)) return true;
  const isTotal = period === firstMonths(Number(period.slice(0, 4)), quarter * 3);
  return isTotal && !isPlanned(fact) && !OWN_MONTHS.test(text);
};

const quarterDoubts = (fact: ReviewFact, quarters: readonly Quarter[]): Doubt[] => {
  if (fact.kind !== 'measure') return [];
  const found = quarters.find(
    ({ place, read, reach }) => isDatedBy(fact, read) && fact.end > place.start && fact.start < reach,
  );
  return found
    ? [
        {
          read: `quý ${QUARTERS[found.read - 1]}`,
          other: found.other ? `quý ${QUARTERS[found.other - 1]}` : null,
        },
      ]
    : [];
};

/** The numbers that are stored of a fact; null where any number in its text can matter. */
const numbersOf = (fact: ReviewFact): Set<string> | null => {
  if (fact.kind === 'count') return new Set([String(fact.count), String(fact.total)]);
  if (fact.kind !== 'measure') return null;
  const stated = [
    fact.value,
    fact.valueMin,
    fact.valueMax,
    ...fact.relations.flatMap((one) => [
      one.value,
      one.valueMin,
      one.valueMax,
      one.numerator,
      one.denominator,
    ]),
  ];
  return new Set(stated.flatMap((value) => (value == null ? [] : [String(value)])));
};

/** The row of a table has numbers of several facts: only the own ones count. */
const ownWords = (fact: ReviewFact, places: readonly WordPlace[]): readonly WordPlace[] => {
  const numbers = numbersOf(fact);
  const own = places.filter(({ text }) => numbers?.has(numberInPrint(text) ?? ''));
  return own.length ? own : places;
};

const MOST_SHOWN = 12;

/** In a sentence the marked words; in the row of a table, where these are many, the figure itself. */
const shownWords = (fact: ReviewFact, places: readonly WordPlace[]): readonly WordPlace[] => {
  const [first] = fact.marks;
  const sentence = first ? places.filter((place) => isWithin(place, first)) : [];
  const value = fact.kind === 'measure' ? fact.value : null;
  const figure = value ? places.find(({ text }) => numberInPrint(text) === value) : undefined;
  const isShort = sentence.length <= MOST_SHOWN && !fact.text.includes('\t');
  return !figure || (isShort && sentence.includes(figure)) ? sentence : [figure];
};

export const seeFacts = (read: Read, places: readonly WordPlace[]): SeenFacts => {
  const quarters = findQuarters(read, places);
  const sights: Record<string, Sight> = {};
  const facts = read.facts.map((fact) => {
    const inMarks = places.filter((place) => fact.marks.some((mark) => isWithin(place, mark)));
    const shown = shownWords(fact, inMarks);
    const [start] = shown;
    if (!start) return fact;
    const doubts = [...ownWords(fact, inMarks).flatMap(doubtOf), ...quarterDoubts(fact, quarters)];
    sights[fact.id] = {
      page: start.page,
      boxes: toBoxes(shown.filter(({ page }) => page === start.page)).slice(0, 20),
      doubts: doubts.slice(0, 10),
    };
    return doubts.length ? { ...fact, confidence: Math.min(fact.confidence, DOUBTFUL) } : fact;
  });
  return { facts, sights };
};
