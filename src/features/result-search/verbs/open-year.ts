// Loads the targets of a year and the texts in which their results are searched.
import { notFound } from '../../../kernel/problem.ts';
import type { Context } from '../../../store/context.ts';
import { getOverview, measuredRows } from '../../assessments/index.ts';
import { listFigures } from '../../document-figures/index.ts';
import { readerOf } from '../../documents/index.ts';
import { getRootUnit, listAllUnits } from '../../indicators/index.ts';
import { getHomeUnit, listPlanned, placeOfPaper, unitOfFigure } from '../../readings/index.ts';
import { type DecidedReading, listDecidedReadings, listYearFiles, type YearFile } from '../queries.ts';
import type { Year } from '../search/find.ts';
import { indexTexts, type Review, type YearText } from '../search/sentences.ts';
import { type Target, toTarget } from '../search/target.ts';

/** Those of the body itself that are measured by an indicator. */
export const listTargets = async (ctx: Context, year: number): Promise<Target[]> => {
  const { rows } = await getOverview(ctx, { year });
  const root = await getRootUnit(ctx.db);
  const planned = await listPlanned(ctx.db, root.id);
  return measuredRows(rows)
    .filter(({ unit }) => unit.id === root.id)
    .flatMap((row) => toTarget(row, year, planned.get(row.indicator?.id ?? '')?.isAddition ?? false) ?? []);
};

export const pickTarget = (targets: readonly Target[], indicatorId: string): Target => {
  const target = targets.find((one) => one.indicatorId === indicatorId);
  if (!target)
    throw notFound({ vi: 'chỉ tiêu này trong nghị quyết của năm', en: "target in the year's resolution" });
  return target;
};

/** A document without a date is as new as the newest that was saved before it. */
const newestFirst = (saved: readonly YearFile[]): YearFile[] => {
  let latest = '';
  return saved
    .map((file) => {
      if ((file.issuedOn ?? '') > latest) latest = file.issuedOn ?? '';
      return { file, day: file.issuedOn ?? latest };
    })
    .sort((a, b) => a.day.localeCompare(b.day))
    .reverse()
    .map(({ file }) => file);
};

const loadReviews = async (ctx: Context, documentIds: readonly string[]) => {
  const [root, units] = [await getHomeUnit(ctx), await listAllUnits(ctx.db)];
  const readings = Map.groupBy(await listDecidedReadings(ctx.db, documentIds), (one) => one.documentId);
  const namesOtherPlace = ({ header }: DecidedReading) =>
    unitOfFigure(placeOfPaper(header, units), root, units).unitId === null;
  return (documentId: string): Review => {
    const own = readings.get(documentId) ?? [];
    const states = own.flatMap((one) => one.states);
    return {
      isOfOtherPlace:
        own.some(namesOtherPlace) &&
        states.some(({ status }) => status === 'accepted') &&
        !states.some(({ unitId }) => unitId),
      editedStarts: new Set(states.flatMap(({ fact }) => (fact?.kind === 'measure' ? fact.start : []))),
    };
  };
};

/** `skipped`: the number of files that are not searched. */
export const loadTexts = async (
  ctx: Context,
  year: number,
): Promise<{ texts: YearText[]; skipped: number }> => {
  const reader = readerOf(ctx);
  const { files, skipped } = await listYearFiles(ctx.db, reader, year);
  const documentIds = files.map(({ documentId }) => documentId);
  const figures = Map.groupBy(
    await listFigures(ctx.db, reader, { documentIds, withWithdrawn: true }),
    ({ source }) => source.documentId,
  );
  const reviewOf = await loadReviews(ctx, documentIds);
  const texts = newestFirst(files).map((file) => ({
    ...file,
    figures: figures.get(file.documentId) ?? [],
    review: reviewOf(file.documentId),
  }));
  return { texts, skipped };
};

export const indicatorsOf = (targets: readonly Target[]): Set<string> =>
  new Set(targets.map(({ indicatorId }) => indicatorId));

export const toYear = (texts: readonly YearText[], targets: readonly Target[]): Year => ({
  corpus: indexTexts(texts),
  targets,
  taken: indicatorsOf(targets),
});
