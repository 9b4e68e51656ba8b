import type { Context } from '../../../../store/context.ts';
import { type DocumentFigure, isAtPlaceOf, listFigures } from '../../../document-figures/index.ts';
import { SEES_ALL } from '../../../documents/index.ts';
import { listBestValues, selectValues, type Value } from '../../../indicators/index.ts';
import { chooseValues } from '../commit/precedence.ts';
import { isOwnResult, listSides, makeSideSuggester, sideValues } from '../commit/side-values.ts';
import { isLinked } from '../commit/subjects.ts';
import { storeValues } from '../commit/values.ts';
import { openSavedDocument } from './saved-document.ts';

const cellOf = ({ indicatorId, unit, period }: Value): string => [indicatorId, unit.id, period].join();

/** Figures that filled these cells and were corrected since, so that no earlier version has their number. */
const listFormerFigures = async ({ db }: Context, indicatorIds: string[], periods: string[]) => {
  const versions = await selectValues(db, { indicatorIds, periods, allVersions: true });
  const documentIds = [...new Set(versions.flatMap(({ source }) => source?.documentId ?? []))];
  return (await listFigures(db, SEES_ALL, { documentIds })).filter(
    (one) => one.correctedAt !== null && versions.some((version) => isAtPlaceOf(one, version)),
  );
};

/** Where taking back `values` left no figure, uses the newest other document: its figure of another kind, or a side figure. */
export const refillValues = async (
  ctx: Context,
  values: readonly Value[],
  changed: readonly DocumentFigure[],
): Promise<void> => {
  if (!values.length) return;
  const empty = new Set(values.map(cellOf));
  const indicatorIds = [...new Set(values.map(({ indicatorId }) => indicatorId))];
  const periods = [...new Set(values.map(({ period }) => period))];
  for (const best of await listBestValues(ctx.db, { indicatorIds, periods }))
    if (best.value !== null) empty.delete(cellOf(best));
  if (empty.size === 0) return;
  const related = [...changed, ...(await listFormerFigures(ctx, indicatorIds, periods))];
  const own = new Set(changed.map(({ source }) => source.documentId));
  const others = (
    await listFigures(ctx.db, SEES_ALL, { subjectIds: related.map(({ subjectId }) => subjectId) })
  ).filter(({ source, period }) => !own.has(source.documentId) && periods.includes(period));
  const ids = new Set(others.map(({ id }) => id));
  for (const documentId of new Set(others.map(({ source }) => source.documentId))) {
    if (empty.size === 0) return;
    const { measures, ...saving } = await openSavedDocument(ctx, documentId);
    const sides = listSides(measures).filter(({ side }) => ids.has(side.id));
    const results = measures.filter((one) => ids.has(one.fact.id) && isOwnResult(one)).filter(isLinked);
    const found = [
      ...(await chooseValues(ctx, results, saving)).values,
      ...(await sideValues(ctx, { measures, sides }, await makeSideSuggester(ctx, sides), saving)),
    ];
    const wanted = found.filter((one) => empty.delete([one.indicator.id, one.unitId, one.period].join()));
    await storeValues(ctx, wanted, saving.vintage);
  }
};
