// The sentences and table rows of a year's documents, with an index of their syllables.
import { memoize } from '../../../kernel/memoize.ts';
import { foldName } from '../../../kernel/name-meaning.ts';
import type { DocumentFigure } from '../../document-figures/index.ts';

export type Span = { start: number; end: number };

/** What people decided before a document was saved. */
export type Review = {
  /** The document is about a place outside the body, and its figures were accepted for that place. */
  isOfOtherPlace: boolean;
  /** Where the figures start that were edited. */
  editedStarts: ReadonlySet<number | null>;
};

export type YearText = {
  documentId: string;
  fileId: string;
  number: string | null;
  title: string;
  issuedOn: string | null;
  text: string;
  /** Those that were saved from its document, also withdrawn ones. */
  figures: readonly DocumentFigure[];
  review: Review;
};

export type Sentence = Span & {
  of: YearText;
  /** In the corpus. */
  index: number;
  words: string;
  /** The saved figures that start in it. */
  figures: DocumentFigure[];
  /** An article names its subject once and goes on without it: the sentences before, with how much each still counts. */
  context: readonly (readonly [Sentence, number])[];
};

export type Corpus = {
  /** Those that were indexed, newest first. */
  texts: readonly YearText[];
  sentences: readonly Sentence[];
  /** The indexes of the sentences that have it. */
  bySyllable: ReadonlyMap<string, readonly number[]>;
};

/** A longer one is cut, so that the work on one sentence is bounded. */
const SENTENCE = /\S(?:[^\n.!?]|[.!?](?=[^\s])|(?<=(?:^|\n)\d\d?|TP|TT|TX)\.){0,700}[.!?]?/g;

const CONTEXT = { sentences: 4, first: 0.7, next: 0.85, overParagraph: 0.55 };

const contextAfter = (last: Sentence, start: number): Sentence['context'] => {
  // The items of a list continue the line that introduces them.
  const opensParagraph = !last.words.endsWith(':') && last.of.text.slice(last.end, start).includes('\n');
  const factor = opensParagraph ? CONTEXT.overParagraph : 1;
  const earlier = last.context.slice(0, CONTEXT.sentences - 1);
  return [
    [last, factor * CONTEXT.first],
    ...earlier.map(([one, weight]) => [one, factor * weight * CONTEXT.next] as const),
  ];
};

/** Four times as many as the longest searched text usually has. It bounds the memory for a file of very short lines. */
const MOST_SENTENCES = 30_000;

/** Null where the corpus has no room for all of them. */
const listSentences = (of: YearText, firstIndex: number): Sentence[] | null => {
  const sentences: Sentence[] = [];
  for (const { 0: words, index: start } of of.text.matchAll(SENTENCE)) {
    if (firstIndex + sentences.length === MOST_SENTENCES) return null;
    const last = sentences.at(-1);
    const [index, context] = [firstIndex + sentences.length, last ? contextAfter(last, start) : []];
    sentences.push({ of, index, words, start, end: start + words.length, figures: [], context });
  }
  // The files of a document share its figures, and only the quoted words show which file has one.
  const figures = of.figures
    .filter(({ source: { start, text } }) => start !== null && of.text.startsWith(text ?? '', start))
    .sort((a, b) => Number(a.source.start) - Number(b.source.start));
  let at = 0;
  for (const figure of figures) {
    while (Number(sentences[at]?.end) <= Number(figure.source.start)) at++;
    sentences[at]?.figures.push(figure);
  }
  return sentences;
};

/** An abbreviation gives several. */
const foldWord = memoize((word) => foldName(word).split(' '), 20_000);

export const syllablesOf = (words: string): Set<string> => {
  const syllables = new Set<string>();
  for (const word of words.normalize().match(/[A-Za-zÀ-ỹ]+/g) ?? [])
    for (const one of foldWord(word)) syllables.add(one);
  return syllables;
};

export const indexTexts = (texts: readonly YearText[]): Corpus => {
  const sentences: Sentence[] = [];
  const bySyllable = new Map<string, number[]>();
  const indexed: YearText[] = [];
  for (const text of texts) {
    const own = listSentences(text, sentences.length);
    if (own) indexed.push(text);
    for (const sentence of own ?? []) {
      sentences.push(sentence);
      for (const syllable of syllablesOf(sentence.words)) {
        const known = bySyllable.get(syllable);
        if (known) known.push(sentence.index);
        else bySyllable.set(syllable, [sentence.index]);
      }
    }
  }
  return { texts: indexed, sentences, bySyllable };
};

/** From 0 for a syllable that every sentence has, to 1 for one that none has. */
export const rarityOf = ({ sentences: { length }, bySyllable }: Corpus, syllable: string): number =>
  Math.log((length + 2) / ((bySyllable.get(syllable)?.length ?? 0) + 1)) / Math.log(length + 2);
