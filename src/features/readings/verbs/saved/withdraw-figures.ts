import { firstOf } from '../../../../kernel/must-get.ts';
import { notFound } from '../../../../kernel/problem.ts';
import type { Context } from '../../../../store/context.ts';
import {
  type DocumentFigure,
  listFigures,
  lockFigures,
  setWithdrawn,
} from '../../../document-figures/index.ts';
import { readerOf } from '../../../documents/index.ts';
import type { Verb } from '../../../slice.ts';
import type { contract } from '../../contract.ts';
import { forgetWithdrawnLinks, recallRestoredLinks } from './learned-links.ts';
import { listRejectedFor } from './rejected-figures.ts';
import { openSavedDocument, type SavedDocument } from './saved-document.ts';
import { storeAgain } from './store-again.ts';
import { listValuesOf, takeBackValues } from './take-back.ts';

/** Locks the figures, so that two changes of one figure do not overlap. */
export const getFigures = async (ctx: Context, ids: readonly string[]): Promise<DocumentFigure[]> => {
  await lockFigures(ctx.db, ids);
  const figures = await listFigures(ctx.db, readerOf(ctx), { ids, withWithdrawn: true });
  if (figures.length < new Set(ids).size)
    throw notFound({ vi: 'số liệu này của văn bản', en: 'figure of a document' });
  return figures;
};

const byDocument = (figures: readonly DocumentFigure[]): DocumentFigure[][] => [
  ...Map.groupBy(figures, ({ source }) => source.documentId).values(),
];

const eventOf = (figures: readonly DocumentFigure[]) => ({
  objectType: 'document' as const,
  objectId: firstOf(figures).source.documentId,
  data: { count: figures.length, figureIds: figures.map(({ id }) => id) },
});

const openDocumentOf = (ctx: Context, figures: readonly DocumentFigure[]) =>
  openSavedDocument(ctx, firstOf(figures).source.documentId);

const changeUse = async (
  ctx: Context,
  document: SavedDocument,
  figures: readonly DocumentFigure[],
  withdrawnAt: string | null,
) => {
  const values = await listValuesOf(ctx, figures);
  await setWithdrawn(ctx.db, figures, withdrawnAt);
  if (withdrawnAt) await forgetWithdrawnLinks(ctx, document, figures);
  else await recallRestoredLinks(ctx, document, figures);
  const ids = figures.map(({ id }) => id);
  await takeBackValues(ctx, await storeAgain(ctx, document, { ids, values }), figures);
};

/** Uses the figures again that were rejected for `changed`. Nobody chose them, so a newer document still precedes. */
export const restoreRejected = async (ctx: Context, changed: readonly DocumentFigure[]): Promise<void> => {
  const rejectedIds = await listRejectedFor(ctx, changed);
  if (rejectedIds.length === 0) return;
  for (const own of byDocument(await getFigures(ctx, rejectedIds))) {
    const document = await openDocumentOf(ctx, own);
    const reload: SavedDocument['reload'] = async (ids) =>
      (await document.reload(ids)).map((one) =>
        ids.includes(one.fact.id) ? { ...one, state: { ...one.state, isPreferred: false } } : one,
      );
    await changeUse(ctx, { ...document, reload }, own, null);
    ctx.record({ verb: 'readings.restore_figures', ...eventOf(own) });
  }
};

/** For figures that others replace, so those rejected for them stay withdrawn. Returns the ones that were in use. */
export const withdrawFigures = async (ctx: Context, ids: readonly string[]): Promise<DocumentFigure[]> => {
  const figures = (await getFigures(ctx, ids)).filter(({ withdrawnAt }) => withdrawnAt === null);
  for (const own of byDocument(figures)) {
    await changeUse(ctx, await openDocumentOf(ctx, own), own, ctx.now);
    ctx.record({ verb: 'readings.withdraw_figures', ...eventOf(own) });
  }
  return figures;
};

export const withdrawDocumentFigures: Verb<typeof contract.withdrawDocumentFigures> = async (
  ctx,
  { ids },
) => {
  const figures = await withdrawFigures(ctx, ids);
  await restoreRejected(ctx, figures);
  return { figures: figures.length };
};

/** As when the document was saved, a figure whose value is refused stays with its document only. */
export const restoreDocumentFigures: Verb<typeof contract.restoreDocumentFigures> = async (ctx, { ids }) => {
  const figures = (await getFigures(ctx, ids)).filter(({ withdrawnAt }) => withdrawnAt !== null);
  for (const own of byDocument(figures)) {
    await changeUse(ctx, await openDocumentOf(ctx, own), own, null);
    ctx.record({ verb: 'readings.restore_figures', ...eventOf(own) });
  }
  return { figures: figures.length };
};
