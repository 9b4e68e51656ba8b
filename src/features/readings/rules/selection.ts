// Proposes a measure for words that the user has selected.
import { readTypedNumber } from '../../../kernel/format.ts';
import { isPlanKind, type MeasureKind } from '../../../kernel/measure-kinds.ts';
import { type MeasureFact, MOST_QUOTED, type ReviewFact, type Span } from '../contract.ts';

const NUMBER = /[-−–]?\d[\d.,\u00a0]*\d|\d/;
const LONG_UNIT =
  'điểm phần trăm|lao động|doanh nghiệp|hợp tác xã|dự án|công trình|sản phẩm|cơ sở|học sinh|đảng viên|hồ sơ|bác s[ĩỹ]|vạn dân';
const UNIT_WORD = String.raw`(?:${LONG_UNIT}|\p{L}[\p{L}\d]*)`;
const UNIT = new RegExp(
  String.raw`^\s*([%‰]|(?:(?:nghìn|ngàn|triệu|tỷ|tỉ)\s+)*${UNIT_WORD}(?:\s*/\s*${UNIT_WORD})*)`,
  'u',
);
const LIST_MARKER = /^(?:\(?\d{1,2}[.)]|[a-zđ]\)|[-–+•]|\d{1,2}(?=\t))\s+/u;
const DATES = /(?:\d{1,2} tháng (?:đầu )?)?năm 20\d\d\b,? ?|(?:ngày|tháng) \d{1,2}(?:\/\d+)+,? ?/giu;
const OPENING_YEAR = /^(?:trong |cả |đến )?năm (20\d\d)\b/iu;
const BEFORE_NUMBER = /(?:[\s,;:(]+(?:ước|đạt|là|được|thực hiện|khoảng|trên|hơn|gần))*[\s,;:(.]*$/u;
const ESTIMATE = /(?<!\p{L}|hương |quy )(?:ước|dự kiến)(?!\p{L})/iu;

const textBetween = (text: string, a: Span, b: Span): string =>
  text.slice(Math.min(a.end, b.end) - 1, Math.max(a.start, b.start));

type Neighbour = { fact: MeasureFact; shares: 'sentence' | 'paragraph' | null };

/** Of the two measures around a span, the earlier one is preferred: a place or period holds until another is named. */
export const findNeighbour = (text: string, span: Span, facts: readonly ReviewFact[]): Neighbour | null => {
  const measures = facts.filter((one) => one.kind === 'measure').sort((a, b) => a.start - b.start);
  const around = [
    measures.findLast(({ start }) => start <= span.start),
    measures.find(({ start }) => start > span.start),
  ].flatMap((fact) => (fact ? [{ fact, gap: textBetween(text, fact, span) }] : []));
  const inSentence = around.find(({ gap }) => !/[.!?]\s|\n/.test(gap));
  if (inSentence) return { fact: inSentence.fact, shares: 'sentence' };
  const [nearest] = around.sort((a, b) => a.gap.split(/\n+/).length - b.gap.split(/\n+/).length);
  return nearest ? { fact: nearest.fact, shares: nearest.gap.includes('\n') ? null : 'paragraph' } : null;
};

const kindOf = (words: string, neighbour: Neighbour | null): MeasureKind => {
  const kind = neighbour?.fact.measureKind ?? 'actual';
  if (isPlanKind(kind)) return kind;
  if (ESTIMATE.test(words)) return 'estimate';
  return neighbour?.shares === 'sentence' ? kind : 'actual';
};

/** The first number with the word after it, and the words before it as the name. */
const readFigure = (words: string): Pick<MeasureFact, 'indicator' | 'value' | 'unit'> => {
  const found = NUMBER.exec(words);
  const read = found && readTypedNumber(found[0]);
  const unit = found && UNIT.exec(words.slice(found.index + found[0].length))?.[1];
  return {
    indicator: words.slice(0, found?.index).replace(BEFORE_NUMBER, '').trim().slice(0, 500),
    value: read?.ok ? read.value : (read?.readings[0] ?? null),
    unit: unit?.slice(0, 60) ?? null,
  };
};

/** `period` and `place` are those of the whole document; they apply where the `facts` around the span give none. */
type Options = { id: string; period: string | null; place?: string | null; facts?: readonly ReviewFact[] };

export const factOfSelection = (text: string, span: Span, options: Options): MeasureFact | null => {
  const selected = text.slice(span.start, span.end);
  const quoted = selected.trim();
  if (!quoted || quoted.length > MOST_QUOTED) return null;
  const start = span.start + selected.indexOf(quoted);
  const mark = { start, end: start + quoted.length };
  const neighbour = findNeighbour(text, mark, options.facts ?? []);
  const words = quoted.replace(LIST_MARKER, '');
  return {
    id: options.id,
    kind: 'measure',
    ...mark,
    text: quoted,
    confidence: 1,
    marks: [mark],
    ...readFigure(words.replace(DATES, '')),
    measureKind: kindOf(words, neighbour),
    period: OPENING_YEAR.exec(words)?.[1] ?? neighbour?.fact.period ?? options.period,
    partOfYear: neighbour?.fact.partOfYear,
    yearOffset: neighbour?.fact.yearOffset,
    yearCount: neighbour?.fact.yearCount,
    place: (neighbour?.shares ? neighbour.fact.place : options.place) ?? null,
    relations: [],
  };
};

const MOST_BEFORE_FIGURE = 200;
/** Back to a punctuation mark or another number. A year belongs to the words. */
const WORDS_BEFORE = /(?:(?<=năm )20\d\d|[^\d\n\t.,;:!?()%])*[:(]? *$/iu;

/** A figure with the words that may name it, and no other number. */
export const withWordsBefore = (text: string, { start, end }: Span): Span => {
  const before = text.slice(Math.max(0, start - MOST_BEFORE_FIGURE), start);
  return { start: start - (WORDS_BEFORE.exec(before)?.[0].trimStart().length ?? 0), end };
};

/** Up to a punctuation mark that is not within a number. */
const CLAUSE = /[\p{L}\d(](?:[^\n.,;!?]|[.,](?=\S))*/gu;

/** The passages from which one can be chosen without a pointer. */
export const listClauses = (text: string): Span[] =>
  [...text.matchAll(CLAUSE)].map(({ index, 0: words }) => ({
    start: index,
    end: index + words.slice(0, MOST_QUOTED).trimEnd().length,
  }));
