// Takes back what was learned from the links of saved figures, when those are undone.
import type { Context } from '../../../../store/context.ts';
import { type DocumentFigure, listFigures } from '../../../document-figures/index.ts';
import { SEES_ALL } from '../../../documents/index.ts';
import type { SideForm } from '../../contract.ts';
import { forgetLinks, listLearned, type NameLink, recallLinks } from '../../queries/learned.ts';
import { foldName, measuredName } from '../../rules.ts';
import { hasLinkedNamesake, listOwnNames } from '../commit/learn-links.ts';
import { listSides } from '../commit/side-values.ts';
import { isLinked } from '../commit/subjects.ts';
import { openSavedDocument, type SavedDocument } from './saved-document.ts';
import { listSideLinks } from './side-links.ts';

/** `form`: of a side figure. */
type FigureLink = NameLink & { form?: SideForm };
type Document = Pick<SavedDocument, 'measures' | 'values'>;

const isEdited = ({ correctedAt, addedAt }: DocumentFigure): boolean => (correctedAt ?? addedAt) !== null;

/** Under every name that can have been learned from these figures, or have led them to their indicators. */
const listLinks = async (
  ctx: Context,
  document: Document,
  figures: readonly DocumentFigure[],
): Promise<FigureLink[]> => {
  const wanted = new Map(figures.map((one) => [one.id, one]));
  const own = document.measures.filter(isLinked).flatMap((one) => {
    const figure = wanted.get(one.fact.id);
    if (!figure) return [];
    // A correction teaches the name that the figure is stored under.
    const names = [...listOwnNames(one), ...(isEdited(figure) ? [measuredName(one.fact)] : [])];
    return names.map((name) => ({ name, indicatorId: one.subjectId }));
  });
  const sides = listSides(document.measures).filter(({ side }) => wanted.has(side.id));
  const ofSides = (await listSideLinks(ctx, sides, document.values)).flatMap(
    ({ factId, form, indicatorId }) =>
      sides
        .filter(({ side }) => side.id === factId && side.form === form)
        .map(({ side }) => ({ name: measuredName(side), indicatorId, form })),
  );
  return [...own, ...ofSides];
};

/** A user who corrected a figure has seen its link, whether or not the correction changed it. */
const listChosenLinks = (ctx: Context, document: Document, figures: readonly DocumentFigure[]) => {
  const reviewed = new Set(document.measures.filter(({ state }) => state.link).map(({ fact }) => fact.id));
  const chosen = figures.filter((one) => isEdited(one) || reviewed.has(one.id));
  return listLinks(ctx, document, chosen);
};

const keyOf = ({ name, indicatorId }: NameLink): string => `${foldName(name)}|${indicatorId}`;

/** `indicatorId`: the user's new choice, for the figure itself or for its side figure of this `form`. */
type Choice = { before: DocumentFigure; indicatorId: string | null; form: SideForm | undefined };

/** The latest decision overrides those in other documents. `document` was opened before it. */
export const forgetReplacedLinks = async (
  ctx: Context,
  document: Document,
  { before, indicatorId, form }: Choice,
): Promise<void> => {
  const measure = document.measures.find(({ fact }) => fact.id === before.id);
  if (!measure) return;
  const replaced = (await listLinks(ctx, document, [before])).filter(
    (link) =>
      link.indicatorId !== indicatorId &&
      (indicatorId === null || link.form === form) &&
      !hasLinkedNamesake(measure, link.indicatorId, document.measures),
  );
  await forgetLinks(ctx.db, replaced);
};

/**
 * A name stays learned while another figure that a user linked is in use. Figures that only followed it do not count,
 * or a mistake would sustain itself. `document` was opened before the withdrawal.
 */
export const forgetWithdrawnLinks = async (
  ctx: Context,
  document: Document,
  figures: readonly DocumentFigure[],
): Promise<void> => {
  const chosen = await listChosenLinks(ctx, document, figures);
  const learned = await listLearned(
    ctx.db,
    chosen.map(({ name }) => name),
  );
  const taught = chosen.filter(({ name, indicatorId }) => learned.get(foldName(name))?.includes(indicatorId));
  if (!taught.length) return;
  const names = new Set(figures.map(({ name }) => foldName(name)));
  const subjectIds = figures.map(({ subjectId }) => subjectId);
  const namesakes = (await listFigures(ctx.db, SEES_ALL, { subjectIds })).filter(({ name }) =>
    names.has(foldName(name)),
  );
  const supported = new Set<string>();
  for (const [documentId, others] of Map.groupBy(namesakes, ({ source }) => source.documentId))
    for (const link of await listChosenLinks(ctx, await openSavedDocument(ctx, documentId), others))
      supported.add(keyOf(link));
  await forgetLinks(
    ctx.db,
    taught.filter((link) => !supported.has(keyOf(link))),
  );
};

/** `document` was opened before the figures were restored. */
export const recallRestoredLinks = async (
  ctx: Context,
  { values, reload }: SavedDocument,
  figures: readonly DocumentFigure[],
): Promise<void> => {
  const measures = await reload(figures.map(({ id }) => id));
  await recallLinks(ctx.db, await listChosenLinks(ctx, { measures, values }, figures));
};
