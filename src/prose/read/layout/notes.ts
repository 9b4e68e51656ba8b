// The brackets that adjoin a measure. They often say what its figure covers: "(số liệu đến 30/9)", "(toàn tỉnh)".
import type { Draft, Prose } from '../site.ts';
import { unwrap } from '../text/clause.ts';
import { countBefore, endOf, type Spanned } from '../text/spans.ts';

/** Without its brackets. Behind a comparison, a note can be about the base instead: "so với cùng kỳ (năm 2025)". */
export type Note = Spanned & { words: string; followsComparison: boolean };

const LONGEST = 120;
const NONE: readonly Note[] = [];

/** What can lie between a name and its figure, as a pattern. */
export const UP_TO_FIGURE =
  '(?: (?:ước|tính|đạt|còn|là|tăng|giảm|xuống|có|đã|chỉ|mới|khoảng|trên|dưới|hơn|gần)){0,4}:? $';
const BEFORE = new RegExp(`(?<= \\()([^()]+)\\)${UP_TO_FIGURE}`, 'u');
const BEHIND = /^( ?\()([^()]+)\)/u;
/** "900 [hộ nghèo] (…)". */
const NAME_BEHIND = /^(?: [A-Za-zÀ-ỹ]+)+/u;

export const endOfFigure = (
  { sentence, start, at = start }: Draft,
  { sentences }: Pick<Prose, 'sentences'>,
): number => {
  const items = sentences[sentence]?.items ?? [];
  return endOf(items, countBefore(items, at));
};

function noteBehind(text: string, end: number, followsComparison: boolean): Note | undefined {
  const [, opening, words] = BEHIND.exec(unwrap(text.slice(end, end + LONGEST))) ?? [];
  if (opening === undefined || words === undefined) return undefined;
  const start = end + opening.length;
  return { start, end: start + words.length, words, followsComparison };
}

function noteBefore(text: string, from: number, at: number): Note | undefined {
  const found = BEFORE.exec(unwrap(text.slice(from, at)));
  if (found?.[1] === undefined) return undefined;
  const [start, words] = [from + found.index, found[1]];
  return { start, end: start + words.length, words, followsComparison: false };
}

/** Those before its figure, behind its figure and name, and behind its comparisons. */
export function findNotes(draft: Draft, prose: Pick<Prose, 'text' | 'sentences'>): readonly Note[] {
  const { text, sentences } = prose;
  const sentence = sentences[draft.sentence];
  if (sentence === undefined || !text.slice(draft.start, draft.end + ' ('.length).includes('(')) return NONE;
  const at = draft.at ?? draft.start;
  const figure = endOfFigure(draft, prose);
  const nameEnds = Math.min(
    draft.end,
    ...draft.relations.map(({ span }) => (span && span.start >= figure ? span.start : draft.end)),
  );
  const end = figure + (NAME_BEHIND.exec(text.slice(figure, nameEnds))?.[0].length ?? 0);
  const before = noteBefore(text, Math.max(sentence.start, draft.start, at - LONGEST), at);
  // "giảm từ 12% [(năm 2025)] xuống 4%"
  const isOfOther = before && sentence.figures.some((other) => other.end === before.start - ' ('.length);
  return [
    isOfOther ? undefined : before,
    noteBehind(text, end, false),
    draft.end > end ? noteBehind(text, draft.end, true) : undefined,
  ].filter((note) => note !== undefined);
}
