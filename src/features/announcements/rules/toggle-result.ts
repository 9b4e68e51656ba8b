// Takes a result out of a text, or puts it back into the sentence that it was composed in.
import type { Content, Run } from '../contract/content.ts';
import { listRuns, mapRuns, textOf } from './content.ts';
import { removeOnlyResult } from './remove-result.ts';
import { addResult, holdsResult, type Result } from './results.ts';
import { sliceRuns } from './sentences.ts';

type List = { results: readonly Result[]; sentences: readonly Run[][] };

/** What remains of a sentence when these results are taken out of it. */
const without = (runs: Run[], removed: readonly Result[], { results, sentences }: List): Run[] => {
  const alone: Content = { lead: '', sections: [{ heading: null, blocks: [{ kind: 'paragraph', runs }] }] };
  return listRuns(
    removed.reduce((text, { factIds }) => removeOnlyResult(text, factIds, results, sentences), alone),
  );
};

const numbersOf = (runs: readonly Run[]): string[] => runs.flatMap(({ factId }) => factId ?? []);

/** Null where the text does not have these words, with the same live numbers and without emphasis. */
const replaceWords = (content: Content, old: readonly Run[], next: readonly Run[]): Content | null => {
  const words = textOf(old);
  let isFound = false;
  const replaced = mapRuns(content, (runs) => {
    const from = isFound ? -1 : textOf(runs).indexOf(words);
    if (from < 0) return runs;
    const to = from + words.length;
    const found = sliceRuns(runs, { from, to });
    isFound =
      numbersOf(found).join() === numbersOf(old).join() && !found.some(({ bold, italic }) => bold || italic);
    if (!isFound) return runs;
    return [
      ...sliceRuns(runs, { from: 0, to: from }),
      ...next,
      ...sliceRuns(runs, { from: to, to: Infinity }),
    ];
  });
  return isFound ? replaced : null;
};

/** Null where the editor has changed what remained of the sentence, or where the result cannot open it. */
const restoreIn = (content: Content, sentence: Run[], result: Result, list: List): Content | null => {
  const all = list.results;
  const inText = listRuns(content);
  const absent = all.filter(
    (one) => one !== result && holdsResult(sentence, one.factIds) && !holdsResult(inText, one.factIds),
  );
  const runs = without(sentence, absent, list);
  const rest = without(runs, [result], list);
  if (!holdsResult(runs, result.factIds)) return null;
  if (rest.length) return replaceWords(content, rest, runs);
  // A later clause may have a name that is clear only after the first.
  if (!result.factIds.includes(numbersOf(sentence)[0] ?? '')) return null;
  const worded = { ...result, runs };
  return addResult(content, worded, all.with(all.indexOf(result), worded));
};

export const toggleResult = (content: Content, result: Result, list: List): Content => {
  const { results, sentences } = list;
  if (holdsResult(listRuns(content), result.factIds))
    return removeOnlyResult(content, result.factIds, results, sentences);
  for (const sentence of sentences.filter((runs) => holdsResult(runs, result.factIds))) {
    const restored = restoreIn(content, sentence, result, list);
    if (restored) return restored;
  }
  return addResult(content, result, results);
};
