// Decides whether a sentence is still worded as it was composed. Only such a sentence may be written again.
import { lowerFirst, STYLE_COUNT } from '../../../prose/write/index.ts';
import { type ResultWriter, writeTogether } from '../compose/result-writer.ts';
import type { ResultToWrite } from '../compose/results.ts';
import type { Run } from '../contract.ts';
import { holdsResult, textOf } from '../rules.ts';

const OPENING = /^\s*(?:(?:Bên cạnh|Cùng với|Trong) đó, )?/u;

/** Without their live numbers, which the editor may have updated one by one. */
const clausesOf = (runs: readonly Run[]): string[] =>
  runs
    .map(({ text, factId }) => (factId ? '#' : text))
    .join('')
    .split(/[.;](?=\s|$)/)
    .map((clause) => lowerFirst(clause.replace(OPENING, '')))
    .filter(Boolean);

const isPlain = (runs: readonly Run[]): boolean => runs.every(({ bold, italic }) => !bold && !italic);

export const isWordedAs = (sentence: readonly Run[], composed: readonly Run[]): boolean =>
  composed.length > 0 && isPlain(sentence) && clausesOf(sentence).join() === clausesOf(composed).join();

/** A sentence that was composed before these numbers had facts keeps them as plain text through updates. */
const withPlainSeconds = (runs: readonly Run[], { snapshot }: ResultWriter): Run[] =>
  runs.map((run) =>
    snapshot.facts.some(({ id, second }) => second && id === run.factId) ? { text: run.text } : run,
  );

/**
 * The style nearest to the sentence; null where the editor has changed its words or marked any of them. `drafted`: the
 * sentences of a first draft, whose clauses keep their words when a result beside them is removed.
 */
export const findStyle = (
  sentence: readonly Run[],
  writer: ResultWriter,
  results: readonly ResultToWrite[],
  drafted: readonly Run[][],
): number | null => {
  if (!isPlain(sentence)) return null;
  const clauses = clausesOf(sentence);
  const wordingsOf = (runs: readonly Run[]) => [
    ...clausesOf(runs),
    ...clausesOf(withPlainSeconds(runs, writer)),
  ];
  const together = Array.from({ length: STYLE_COUNT }, (_, style) => writeTogether(writer, results, style));
  const styles = together.map(wordingsOf);
  const factIds = together.flat().flatMap(({ factId }) => factId ?? []);
  const composed = [
    ...styles.flat(),
    ...drafted.filter((runs) => holdsResult(runs, factIds)).flatMap(wordingsOf),
  ];
  // The clauses of one sentence can differ in style once some were removed.
  if (!clauses.every((clause) => composed.includes(clause))) return null;
  const matches = styles.map((written) => clauses.filter((clause) => written.includes(clause)).length);
  return matches.indexOf(Math.max(...matches));
};

/** New words with the space and the connective that opened the old ones. */
export const inPlaceOf = (sentence: readonly Run[], [first, ...others]: readonly Run[]): Run[] => {
  if (!first) return [];
  const opening = OPENING.exec(textOf(sentence))?.[0] ?? '';
  return [{ text: opening }, opening.trim() ? { ...first, text: lowerFirst(first.text) } : first, ...others];
};
