// An article as the models of owners and of times see it: a row of words that mention candidates, and figures that each
// belong to one of these.
import type { Draft } from '../site.ts';
import { findAll } from '../text/clause.ts';
import type { Spanned } from '../text/spans.ts';
import { wordKey } from '../text/word-keys.ts';
import type { Sentence } from '../tokens/items.ts';

/** `role`: how it relates to the first candidate, such as "above" or "past". */
export type Candidate = { role: string };

/** Words that count as one, under `key`. `form`: what the rules know about this mention of the candidate. */
export type Phrase<C> = Spanned & { key: string; candidate?: C; form?: string };
export type Word<C> = Phrase<C> & { sentence: number; paragraph: number };

/** `word`: the index of its number. `ruled`: the candidate that the rules chose, and `evidence` their reason. */
export type Figure<C> = { draft: Draft; word: number; ruled: C; evidence: string };

export type Passage<C extends Candidate = Candidate> = {
  /** The first is the one whose figures are wanted: the locality, or the whole year. */
  candidates: readonly C[];
  words: readonly Word<C>[];
  figures: readonly Figure<C>[];
  /** What the whole article is about, by the rules. */
  subject: C;
  /** Features that only one of the models has. */
  describe(candidate: C, figure: Figure<C>): string[];
};

/** An excerpt is shorter than any text that the models were trained on. A report is longer, and gives its parts headings. */
const SENTENCES = { fewest: 3, most: 80 };
const MOST_CHARACTERS = 20_000;
export const MOST_CANDIDATES = 40;
const MOST_FIGURES = 200;

export const isArticle = (text: string, sentences: readonly Sentence[], drafts: readonly Draft[]): boolean =>
  sentences.length >= SENTENCES.fewest &&
  sentences.length <= SENTENCES.most &&
  text.length <= MOST_CHARACTERS &&
  drafts.length <= MOST_FIGURES;

const WORD = /[A-Za-zÀ-ỹ]+|\d(?:[\d.,/]*\d)?|[,;:?()“”"%-]/gu;

/** Of two that overlap, the one that starts first stays, else the one listed first. */
export function withoutOverlaps<T extends Spanned>(spans: readonly T[]): T[] {
  let end = 0;
  return spans
    .toSorted((a, b) => a.start - b.start)
    .filter((span) => {
      if (span.start < end) return false;
      end = span.end;
      return true;
    });
}

export function listWords<C>(
  text: string,
  sentences: readonly Sentence[],
  given: readonly Phrase<C>[],
): Word<C>[] {
  const phrases = withoutOverlaps(given);
  const words: Word<C>[] = [];
  let next = 0;
  for (const [sentence, { opening, end, paragraph }] of sentences.entries())
    for (const { 0: written, index } of findAll(WORD, text.slice(opening, end))) {
      const start = opening + index;
      while ((phrases[next]?.end ?? text.length) <= start) next++;
      const phrase = phrases[next];
      if (phrase === undefined || phrase.start > start) {
        const key = /^\d/.test(written) ? '0' : wordKey(written);
        words.push({ start, end: start + written.length, key, sentence, paragraph });
      } else if (words.at(-1)?.start !== phrase.start) words.push({ ...phrase, sentence, paragraph });
    }
  return words;
}

/** `rule` gives null for a figure that the model does not judge. */
export function listFigures<C>(
  words: readonly Word<C>[],
  drafts: readonly Draft[],
  rule: (draft: Draft) => Pick<Figure<C>, 'ruled' | 'evidence'> | null,
): Figure<C>[] {
  const figures = drafts.flatMap((draft) => {
    const ruling = rule(draft);
    const word = words.findLastIndex(({ start }) => start <= (draft.at ?? draft.start));
    return ruling === null || word < 0 ? [] : [{ draft, word, ...ruling }];
  });
  return figures.sort((a, b) => a.word - b.word);
}
