// Chooses which results of a document become values, given those already stored for the same period.
import type { Vintage } from '../../../../kernel/figures.ts';
import { REVISION_NOTE } from '../../../../kernel/hedges.ts';
import { firstOf } from '../../../../kernel/must-get.ts';
import { asTypedFigure } from '../../../../kernel/typed-figures.ts';
import type { Context } from '../../../../store/context.ts';
import { listFigures } from '../../../document-figures/index.ts';
import { SEES_ALL } from '../../../documents/index.ts';
import { compareStanding, selectValues } from '../../../indicators/index.ts';
import { listDocumentDates } from '../../queries/saved-documents.ts';
import { datedOf, isComputed, isGrowthFigure, judgeResult, type Rival } from '../../rules.ts';
import type { Linked } from './subjects.ts';
import { type FigureToStore, toStore } from './values.ts';

type Known = Rival & { cell: string; savedAt: string };
/** With what a side figure adds. */
type Result = Linked & { note?: string | undefined; keepsKind?: boolean };

/** `savedAt`: of a document that is saved already. */
export type Saving = { documentId: string; issuedOn: string | null; vintage: Vintage; savedAt?: string };

/** The figures of the results' indicators, the values that other documents give them as side figures, and typed ones. */
const listKnown = async (
  { db }: Context,
  results: readonly Result[],
  documentId: string,
): Promise<Known[]> => {
  if (!results.length) return [];
  const units = new Map(results.map(({ indicator }) => [indicator.id, indicator.unit]));
  const ids = [...units.keys()];
  const figures = (await listFigures(db, SEES_ALL, { subjectIds: ids }))
    .filter(({ kind, value, valueMin }) => /^(?:actual|estimate)$/.test(kind) && (value ?? valueMin))
    .map((one) => ({ ...one, cell: [one.subjectId, one.orgUnit?.id, one.period].join() }));
  const stated = new Set(figures.map(({ cell, source }) => cell + source.documentId));
  const periods = [...new Set(results.map(({ period }) => period))];
  const values = await selectValues(db, { indicatorIds: ids, periods });
  const typed = [...Map.groupBy(values, (one) => [one.indicatorId, one.unit.id, one.period].join())].flatMap(
    ([cell, ofCell]) => {
      // One that another value outranks is not in use, so it keeps no figure out.
      const best = firstOf(ofCell.toSorted(compareStanding));
      const figure = asTypedFigure(best, units.get(best.indicatorId) ?? null);
      return figure ? [{ ...figure, cell, isTyped: true }] : [];
    },
  );
  const sides = values.flatMap((one) => {
    const { indicatorId, period, kind, value, source, note } = one;
    const cell = [indicatorId, one.unit.id, period].join();
    if (value === null || source?.start == null || (kind !== 'actual' && kind !== 'estimate')) return [];
    if (source.documentId === documentId || stated.has(cell + source.documentId)) return [];
    return [{ cell, period, kind, value, source, note, unit: units.get(indicatorId) ?? null }];
  });
  const dates = await listDocumentDates(
    db,
    [...sides, ...figures.filter(({ issuedOn }) => !issuedOn)].map(({ source }) => source.documentId),
  );
  return [
    ...figures.map((one) => ({
      ...one,
      issuedOn: one.issuedOn ?? dates.get(one.source.documentId)?.issuedOn ?? null,
    })),
    ...typed,
    ...sides.flatMap((one) => {
      const own = dates.get(one.source.documentId);
      return own ? [{ ...one, ...own, qualifier: null, approx: null }] : [];
    }),
  ];
};

/** `superseded`: the facts that are stored only with their document. Final and preferred ones are never too old. */
export const chooseValues = async (
  ctx: Context,
  results: readonly Result[],
  { documentId, issuedOn, vintage, savedAt }: Saving,
): Promise<{ values: FigureToStore[]; superseded: string[] }> => {
  const byCell = Map.groupBy(await listKnown(ctx, results, documentId), ({ cell }) => cell);
  const values: FigureToStore[] = [];
  const superseded: string[] = [];
  for (const one of results) {
    const known = byCell.get([one.subjectId, one.whose.unitId, one.period].join()) ?? [];
    const outcome = judgeResult(
      {
        ...datedOf(one, issuedOn),
        isStatedGrowth: isGrowthFigure(one.fact) && !isComputed(one),
        isChosen: vintage === 'final' || one.state.isPreferred === true,
        keepsKind: one.keepsKind === true,
      },
      known.map((other) => ({ ...other, isSavedLater: savedAt !== undefined && other.savedAt > savedAt })),
    );
    const figure = { ...toStore(one, documentId), note: one.note };
    if (outcome === 'superseded') superseded.push(one.fact.id);
    else if (outcome === 'revision')
      values.push({ ...figure, kind: 'actual', note: [one.note, REVISION_NOTE].filter(Boolean).join('. ') });
    else values.push(figure);
  }
  return { values, superseded };
};
