// A saved document in the form that it had while it was saved, so that the same rules can run on it again.
import { mustGet } from '../../../../kernel/must-get.ts';
import type { Context } from '../../../../store/context.ts';
import { type DocumentFigure, isCount, listFigures } from '../../../document-figures/index.ts';
import { SEES_ALL } from '../../../documents/index.ts';
import { selectIndicators, selectValues, type Value } from '../../../indicators/index.ts';
import { listDocumentDates, listReadMeasures, type ReadMeasure } from '../../queries/saved-documents.ts';
import { learnedNames, toFact, wantedOf, whoseOf } from '../../rules.ts';
import type { Saving } from '../commit/precedence.ts';
import type { Decided, WithSubject } from '../commit/subjects.ts';

export type SavedDocument = Saving & {
  /** The figures in use, in the order of the text. A fact has the id of its figure. */
  measures: WithSubject[];
  /** All versions of the values that were read from it. */
  values: Value[];
  readOf: (figure: DocumentFigure) => ReadMeasure | undefined;
  /** `measures` after a change of these figures. */
  reload: (ids: readonly string[]) => Promise<WithSubject[]>;
};

export const toDecided = (figure: DocumentFigure, read?: ReadMeasure): Decided => {
  const narratedAs = read?.fact.indicator === figure.name ? read.fact.narratedAs : null;
  const fact = { ...toFact(figure), clause: read?.fact.clause, narratedAs };
  return {
    fact,
    // Using a figure that was not chosen reverses that choice, whichever document is newer.
    state: { status: 'accepted', isPreferred: read?.wasNotChosen, ...(read?.link && { link: read.link }) },
    readName: learnedNames(wantedOf(read?.fact ?? fact))[0],
    whose: whoseOf(figure),
    period: figure.period,
    ownerUnitId: null,
  };
};

/** The cells of a table share the position of their row. */
const findRead = ({ period, kind, value, addedAt }: DocumentFigure, here: readonly ReadMeasure[] = []) =>
  addedAt
    ? undefined
    : (here.find(({ fact }) => fact.period === period && fact.measureKind === kind) ??
      here.find(({ fact }) => fact.value === value) ??
      here[0]);

const inTextOrder = (measures: WithSubject[]): WithSubject[] =>
  measures.sort((a, b) => a.fact.start - b.fact.start || (a.fact.id < b.fact.id ? -1 : 1));

export const openSavedDocument = async ({ db }: Context, documentId: string): Promise<SavedDocument> => {
  const readAt = Map.groupBy(
    await listReadMeasures(db, documentId),
    ({ fact }) => `${fact.start}-${fact.end}`,
  );
  const readOf = (figure: DocumentFigure) =>
    findRead(figure, readAt.get(`${figure.source.start}-${figure.source.end}`));
  const load = async (only?: readonly string[]): Promise<WithSubject[]> => {
    const figures = await listFigures(db, SEES_ALL, {
      documentIds: [documentId],
      ...(only && { ids: only }),
    });
    const ids = [...new Set(figures.flatMap(({ indicator }) => indicator?.id ?? []))];
    const indicators = new Map((await selectIndicators(db, { ids })).map((one) => [one.id, one]));
    return figures
      .filter(({ subjectId }) => !isCount(subjectId))
      .map((figure) => ({
        ...toDecided(figure, readOf(figure)),
        subjectId: figure.subjectId,
        indicator: indicators.get(figure.subjectId) ?? null,
      }));
  };
  const measures = inTextOrder(await load());
  const reload = async (ids: readonly string[]) => {
    const changed = new Set(ids);
    return inTextOrder([...measures.filter(({ fact }) => !changed.has(fact.id)), ...(await load(ids))]);
  };
  const values = await selectValues(db, { documentIds: [documentId], allVersions: true });
  return {
    documentId,
    ...mustGet(await listDocumentDates(db, [documentId]), documentId),
    vintage: values.find(({ kind }) => kind === 'actual')?.vintage ?? 'provisional',
    measures,
    values,
    readOf,
    reload,
  };
};
