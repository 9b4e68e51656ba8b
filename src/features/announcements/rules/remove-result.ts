// Taking a result out of a text: the whole clause with its numbers, and the punctuation around it.
import type { Content, Run } from '../contract/content.ts';
import { listRuns, mapRuns, textOf, tidyContent, withoutEmptiedHeadings } from './content.ts';
import { holdsResult, type Result, spanOf } from './results.ts';
import { OF_WHICH, sliceRuns, splitSentences, trimStart } from './sentences.ts';

/** "…; còn 2%", "…; tương đương 9 USD": a figure without a name cannot stay without the clause before it. */
const NAMELESS =
  / (?:(?:ở|thể|khu vực) (?:đô thị|thành thị|nông thôn|nhẹ cân|thấp còi) )?(?:tương đương|ở mức|(?:ước )?(?:(?:giảm )?còn|đạt|thực hiện|tăng|giảm)) (?:\p{L}+ )?\d/u;
/** Sentences and the clauses of a list end here; a full stop within a number has no space after it. */
const BOUNDARY = new RegExp(`[.;](?=\\s|$)(?!${NAMELESS.source})`, 'gu');

/** A semicolon within brackets ends no clause: "đạt 68% (32/47 xã; kế hoạch 70%)". */
const listBoundaries = (text: string): number[] => {
  const masked = text.replace(/\([^()]*\)/g, (bracket) => bracket.replaceAll(';', ','));
  return [...masked.matchAll(BOUNDARY)].map(({ index }) => index);
};

const upperFirst = (runs: readonly Run[]): Run[] =>
  runs.map((run, i) =>
    i === 0 && !run.factId
      ? { ...run, text: run.text.replace(/\p{L}/u, (letter) => letter.toLocaleUpperCase('vi')) }
      : run,
  );

/** "Cơ cấu kinh tế: " before a name belongs to the whole list; before a number it is the name. */
const LEAD_IN = /^[^:]*:(?= (?!(?:ước|đạt|tăng|giảm|trên|gần|hơn|khoảng) )\p{L})/u;

/** The runs without the clause that holds these numbers; the same runs where there is none. */
const withoutClause = (runs: readonly Run[], factIds: ReadonlySet<string>): Run[] => {
  const numbers = spanOf(runs, factIds);
  if (!numbers) return [...runs];
  const text = textOf(runs);
  const marks = listBoundaries(text);
  const before = marks.findLast((mark) => mark < numbers.from) ?? -1;
  const after = marks.find((mark) => mark >= numbers.to) ?? text.length;
  const opensSentence = before < 0 || text[before] === '.';
  const rest = { from: after + 1, to: text.length };
  if (!opensSentence) {
    // "a; b." without b is "a.": the mark after the clause takes the place of the one before it.
    return [...sliceRuns(runs, { from: 0, to: before }), ...sliceRuns(runs, { ...rest, from: after })];
  }
  const head = sliceRuns(runs, { from: 0, to: before + 1 });
  // The parts that followed would seem to be those of the sentence before.
  const skipped = text.startsWith(OF_WHICH, rest.from) ? OF_WHICH.length - 1 : 0;
  const tail = sliceRuns(runs, { ...rest, from: rest.from + skipped });
  if (text[after] === ';' && text.startsWith(OF_WHICH, before + 1))
    return [...sliceRuns(runs, { from: 0, to: before + OF_WHICH.length }), ...tail];
  const leadIn = LEAD_IN.exec(text.slice(before + 1, numbers.from))?.[0];
  if (text[after] === ';' && leadIn && !textOf(tail).includes(': '))
    return [...sliceRuns(runs, { from: 0, to: before + 1 + leadIn.length }), ...tail];
  return [...head, ...(text[after] === ';' || skipped ? upperFirst(tail) : tail)];
};

/** Each sentence with one space before it. */
const spaced = (sentences: readonly Run[][]): Run[] =>
  sentences.map(trimStart).flatMap((runs) => (runs.length ? [{ text: ' ' }, ...runs] : []));

/** `change` gets each sentence that has one of these numbers, with its parts and without the space before it. */
const changeSentences = (
  content: Content,
  factIds: readonly string[],
  change: (sentence: Run[]) => Run[],
): Content =>
  mapRuns(content, (runs) => {
    if (!holdsResult(runs, factIds)) return runs;
    const changed = splitSentences(runs).flatMap((sentence) =>
      holdsResult(sentence, factIds) ? spaced([change(trimStart(sentence))]) : sentence,
    );
    return trimStart(changed);
  });

/** Removes the clause of the result wherever its numbers occur. */
export const removeResult = (content: Content, factIds: readonly string[]): Content =>
  changeSentences(content, factIds, (sentence) => withoutClause(sentence, new Set(factIds)));

/** The sentences of their own for the results in these runs, in the order of the runs. */
const listOwnSentences = (runs: readonly Run[], results: readonly Result[]): Run[][] => {
  const inOrder = runs.flatMap((run) => results.find(({ factIds }) => holdsResult([run], factIds)) ?? []);
  return [...new Set(inOrder)].map((one) => one.runs);
};

/** By clause, because some clauses of the sentence may have been removed. */
const isAsComposed = (runs: readonly Run[], sentences: readonly Run[][]): boolean => {
  const composed = sentences.map(textOf);
  const clauses = textOf(runs).replace(/\.$/, '').split('; ');
  return clauses.every((clause) => composed.some((text) => text.includes(clause)));
};

/**
 * Removes the result with these numbers. Those that shared its clause ("4 tổ chức và 168 đảng viên") get sentences of
 * their own. So do its parts, whose names were shortened, unless their words differ from the composed `sentences`.
 */
export const removeOnlyResult = (
  content: Content,
  factIds: readonly string[],
  all: readonly Result[],
  sentences: readonly Run[][] = [],
): Content => {
  const ids = new Set(factIds);
  const remaining = listRuns(removeResult(content, factIds));
  const others = all.filter((one) => !holdsResult(one.runs, factIds));
  const displaced = others.filter((one) => !holdsResult(remaining, one.factIds));
  const changed = changeSentences(content, factIds, (sentence) => {
    const text = textOf(sentence);
    const own = listOwnSentences(sentence, displaced);
    const rest = withoutClause(sentence, ids);
    const [end = text.length] = listBoundaries(text);
    if (!holdsResult(sliceRuns(sentence, { from: 0, to: end }), factIds)) return spaced([rest, ...own]);
    if (!text.startsWith(OF_WHICH, end + 1)) return spaced([...own, rest]);
    if (own.length) return spaced([...own, sliceRuns(sentence, { from: end + 1, to: Infinity })]);
    const parts = sliceRuns(sentence, { from: end + 1 + OF_WHICH.length, to: Infinity });
    const named = isAsComposed(parts, sentences) ? listOwnSentences(parts, others) : [];
    return named.length ? spaced(named) : rest;
  });
  return withoutEmptiedHeadings(tidyContent(changed), tidyContent(content));
};
