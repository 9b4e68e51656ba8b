// Writes any selection of a snapshot's results, with their numbers bound to its facts.
import { AREAS } from '../../../kernel/figures.ts';
import { type MeasureToWrite, STYLE_COUNT, writeParagraph } from '../../../prose/write/index.ts';
import { factsByKey, measuredRows, type SnapshotContent } from '../../assessments/index.ts';
import type { ResultItem, Run } from '../contract.ts';
import { splitSentences, textOf, trimStart } from '../rules.ts';
import { binder } from './binder.ts';
import { wholeLocality } from './own-place.ts';
import { inParagraphs } from './paragraphs.ts';
import { type Statement, withParts } from './parts.ts';
import { listResults, type ResultToWrite, resultsToState } from './results.ts';
import { themeOf } from './topics.ts';

export type ResultWriter = {
  snapshot: SnapshotContent;
  /** In the order of the text. */
  results: ResultToWrite[];
  /** `style`: the wording of the first sentence. */
  write: (measures: readonly MeasureToWrite[], style?: number) => Run[];
};

export const createResultWriter = (snapshot: SnapshotContent): ResultWriter => {
  const measured = { ...snapshot, rows: measuredRows(snapshot.rows) };
  const bind = binder(snapshot.rows, factsByKey(snapshot.facts), resultsToState(measured));
  const place = wholeLocality(snapshot.body.name);
  return {
    snapshot,
    results: listResults(measured),
    write: (measures, start = 0) =>
      bind(writeParagraph(null, measures, { period: snapshot.period, start, order: 'given', place }).runs),
  };
};

/** "…; tương đương 2.278 USD" needs its name again where the result before it is not chosen. */
export const listStatements = ({ results }: ResultWriter, chosen: Iterable<ResultToWrite>): Statement[] => {
  const wanted = new Set(chosen);
  let hasLead = false;
  return withParts(
    results.flatMap((one) => {
      if (!one.measure.continues) hasLead = wanted.has(one);
      if (!wanted.has(one)) return [];
      return hasLead ? one : { ...one, measure: { ...one.measure, continues: false, isEquivalent: false } };
    }),
  );
};

export const writeTogether = (writer: ResultWriter, chosen: Iterable<ResultToWrite>, style = 0): Run[] =>
  writer.write(inParagraphs(listStatements(writer, chosen)).flat(), style);

/** The paragraphs of a first draft, for each of `AREAS`. `shift` moves all sentences on to a later style. */
export const writeAreas = ({ results, write }: ResultWriter, shift = 0): Run[][][] => {
  const statements = withParts(results.filter(({ isComposed }) => isComposed));
  return AREAS.map((area, at) =>
    inParagraphs(statements.filter(({ position }) => position.area === area)).map((measures, i) =>
      write(measures, at + i + shift),
    ),
  );
};

/** The sentences of a first draft as it words them, then in the other styles, which an updated draft may have. */
export const listDraftSentences = (writer: ResultWriter): Run[][] => {
  const paragraphs = Array.from({ length: STYLE_COUNT }, (_, shift) => writeAreas(writer, shift)).flat(2);
  const sentences = paragraphs.flatMap(splitSentences).map(trimStart);
  return [...new Map(sentences.map((runs) => [textOf(runs), runs])).values()];
};

/** Each result as a sentence of its own, for the editor to add or remove. */
export const writeEach = ({ results, write }: ResultWriter): ResultItem[] =>
  results.map(({ key, position: { area, topic }, measure, source, needsCheck }) => {
    const runs = write([measure]);
    const factIds = runs.flatMap((run) => run.factId ?? []);
    return {
      key,
      area,
      theme: themeOf(topic),
      name: measure.indicator,
      runs,
      factIds,
      source,
      ...(needsCheck && { needsCheck }),
    };
  });
