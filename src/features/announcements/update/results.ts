// Brings the results in a text up to date, keeping the editor's selection, order and words.

import { firstOf, itemAt, mustGet } from '../../../kernel/must-get.ts';
import type { Fact } from '../../assessments/index.ts';
import { inParagraphs } from '../compose/paragraphs.ts';
import type { Statement } from '../compose/parts.ts';
import {
  listDraftSentences,
  listStatements,
  type ResultWriter,
  writeEach,
  writeTogether,
} from '../compose/result-writer.ts';
import type { ResultToWrite } from '../compose/results.ts';
import { retext } from '../compose/retext.ts';
import { themeOf } from '../compose/topics.ts';
import type { Content, DraftUpdate, Run } from '../contract.ts';
import { addResult, listRuns, splitSentences, textOf } from '../rules.ts';
import {
  type Edit,
  editSentences,
  reminderOfAdded,
  reminderToReword,
  type Updated,
} from './edit-sentences.ts';
import { findSuccessors, resultFinder, type Successors } from './successors.ts';
import { findStyle, inPlaceOf } from './wording.ts';

export type Figures = {
  before: ResultWriter;
  after: ResultWriter;
  /** The numbers in the text that are of the reviewed period, by id. */
  facts: ReadonlyMap<string, Fact>;
  /** The numbers that the editor added. */
  addedFactIds: ReadonlySet<string>;
};

/** `addedFactIds`: in the later snapshot. */
export type UpdatedResults = Updated & { addedFactIds: string[] };

type State = Figures & {
  successors: Successors;
  /** The sentences that a first draft of `before` can have. */
  drafted: readonly Run[][];
  /** The results of `before` whose numbers the runs print. */
  resultsIn: (runs: readonly Run[]) => ResultToWrite[];
  /** The results of `before` that the editor added. */
  chosen: ReadonlySet<ResultToWrite>;
  /** New results that have no place in the text yet. */
  unplaced: Set<ResultToWrite>;
};

/** A result that the editor added stays, although no draft would state it. */
const successorToState = ({ successors, chosen }: State, old: ResultToWrite): ResultToWrite[] => {
  const next = successors.ofResult.get(old);
  return next && (next.isComposed || !old.isComposed || chosen.has(old)) ? [next] : [];
};

const withNewNumbers = ({ facts, successors, after, resultsIn }: State, sentence: readonly Run[]): Run[] => {
  const results = resultsIn(sentence).flatMap((old) => successors.ofResult.get(old) ?? []);
  const printed = writeTogether(after, results).filter(({ factId }) => factId);
  return sentence.map((run) => {
    const fact = facts.get(run.factId ?? '');
    const next = fact && successors.ofFact(fact);
    if (!fact || !next) return run;
    // A document's own growth stays where a new draft prefers it to the one that the scorecard now computes.
    const stated = printed.some(({ factId }) => factId === next.id)
      ? undefined
      : printed.find(({ text }) => text === run.text);
    if (stated) return { ...run, factId: stated.factId };
    const text = retext(run.text, fact, next, String(after.snapshot.rows.length));
    return { ...run, factId: next.id, text };
  });
};

/** With the new results that share a sentence with these, such as the parts of a whole. */
const takeRelated = ({ after, unplaced }: State, results: readonly ResultToWrite[]): ResultToWrite[] => {
  const related = listStatements(after, [...results, ...unplaced])
    .filter(({ keys }) => results.some(({ key }) => keys.includes(key)))
    .flatMap(({ keys }) => keys);
  const taken = [...unplaced].filter(({ key }) => related.includes(key));
  for (const one of taken) unplaced.delete(one);
  return [...results, ...taken];
};

const remindOfChange = (state: State, old: ResultToWrite): string[] => {
  const now = writeTogether(state.after, successorToState(state, old));
  const isSame = textOf(now) === textOf(writeTogether(state.before, [old]));
  return isSame ? [] : [reminderToReword(old.measure.indicator, now)];
};

/** A later document may have revised the result under another name. */
const remindOfChosen = ({ successors, chosen }: State, old: ResultToWrite): string[] =>
  chosen.has(old) && old.isComposed && successors.ofResult.get(old)?.isComposed === false
    ? [reminderOfAdded(old.measure.indicator)]
    : [];

const updateSentence = (state: State, sentence: Run[]): Edit => {
  const old = state.resultsIn(sentence);
  const style = old.length ? findStyle(sentence, state.before, old, state.drafted) : null;
  const reminders = old.flatMap((one) => remindOfChosen(state, one));
  if (style === null)
    return {
      runs: withNewNumbers(state, sentence),
      reminders: [...reminders, ...old.flatMap((one) => remindOfChange(state, one))],
    };
  const kept = old.flatMap((one) => successorToState(state, one));
  const written = writeTogether(state.after, takeRelated(state, kept), style);
  const isSame = textOf(written) === textOf(writeTogether(state.before, old, style));
  return { runs: isSame ? withNewNumbers(state, sentence) : inPlaceOf(sentence, written), reminders };
};

/** New results of one theme are written together, unless the text has a result between them. */
const addUnplaced = ({ after, unplaced }: State, content: Content): Updated => {
  const items = writeEach(after);
  const inText = new Set(listRuns(content).map(({ factId }) => factId));
  let passed = 0;
  const gaps = items.map(({ factIds }) => (factIds.some((id) => inText.has(id)) ? ++passed : passed));
  const indexes = new Map(items.map(({ key }, at) => [key, at]));
  const indexOf = ({ keys }: Statement) => mustGet(indexes, firstOf(keys));
  const groups = Map.groupBy(
    listStatements(after, unplaced),
    (one) => `${one.position.area} ${themeOf(one.position.topic)} ${gaps[indexOf(one)]}`,
  );
  const updates: DraftUpdate[] = [];
  let text = content;
  for (const group of groups.values()) {
    const at = indexOf(firstOf(group));
    const added = { ...itemAt(items, at), runs: after.write(inParagraphs(group).flat(), at) };
    text = addResult(text, added, items.with(at, added));
    for (const runs of splitSentences(added.runs))
      updates.push({ kind: 'added', was: '', is: textOf(runs).trim() });
  }
  return { content: text, updates };
};

const listChosenFactIds = ({ after, successors, chosen }: State): string[] => {
  const next = [...chosen].flatMap((old) => successors.ofResult.get(old) ?? []);
  return writeTogether(after, next).flatMap(({ factId }) => factId ?? []);
};

export const updateResults = (content: Content, figures: Figures): UpdatedResults => {
  const { before, after, facts } = figures;
  const successors = findSuccessors(before, after);
  const resultOf = resultFinder(before);
  const resultsIn = (runs: readonly Run[]) => [
    ...new Set(
      runs.flatMap(({ factId }) => facts.get(factId ?? '') ?? []).flatMap((one) => resultOf(one) ?? []),
    ),
  ];
  const unplaced = new Set(after.results.filter(({ isComposed }) => isComposed));
  const inText = new Set(resultsIn(listRuns(content)));
  // A composed result that is not in the text was removed by the editor.
  for (const [old, next] of successors.ofResult) if (old.isComposed || inText.has(old)) unplaced.delete(next);
  const chosen = new Set(
    before.snapshot.facts.flatMap((fact) => (figures.addedFactIds.has(fact.id) && resultOf(fact)) || []),
  );
  const state = { ...figures, chosen, successors, drafted: listDraftSentences(before), resultsIn, unplaced };
  const edited = editSentences(content, (sentence) => updateSentence(state, sentence));
  const added = addUnplaced(state, edited.content);
  return {
    content: added.content,
    updates: [...edited.updates, ...added.updates],
    addedFactIds: listChosenFactIds(state),
  };
};
