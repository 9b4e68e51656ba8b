// Reports can be saved before the resolution. Its targets then get the results that those state, as if it had come first.
import { isResultKind } from '../../../../kernel/measure-kinds.ts';
import type { Context } from '../../../../store/context.ts';
import { type DocumentFigure, listFigures, setFigureSubject } from '../../../document-figures/index.ts';
import { SEES_ALL } from '../../../documents/index.ts';
import { getRootUnit, type Indicator, selectValues } from '../../../indicators/index.ts';
import { extentOf, isCertainLink, learnedNames, wantedFor, wantedOf } from '../../rules.ts';
import { makeSuggester } from '../../suggestions.ts';
import { listIncidental } from '../commit/incidental.ts';
import { matchMeasures } from '../commit/matches.ts';
import { chooseValues } from '../commit/precedence.ts';
import { isOwnResult, listSides, sideValues } from '../commit/side-values.ts';
import type { Linked, WithSubject } from '../commit/subjects.ts';
import { isEntered, storeValues } from '../commit/values.ts';
import { openSavedDocument } from './saved-document.ts';
import { listValuesOf, tryTakeBackValues } from './take-back.ts';

type Scope = {
  targets: ReadonlyMap<string, Indicator>;
  incidental: ReadonlySet<string>;
  /** The cells whose value somebody entered; it stays. */
  entered: ReadonlySet<string>;
  figureIds: ReadonlySet<string>;
  rootId: string;
};

/** Only certain links are made, because nobody is asked. Returns the ids of the figures that were linked. */
const linkDocument = async (ctx: Context, documentId: string, scope: Scope): Promise<string[]> => {
  const { targets, incidental, entered, figureIds, rootId } = scope;
  const document = await openSavedDocument(ctx, documentId);
  const names = document.measures.flatMap(({ fact }) => learnedNames(wantedOf(fact)));
  const suggest = await makeSuggester(ctx.db, names, incidental);
  const own = document.measures.filter(({ fact }) => figureIds.has(fact.id));
  const isFree = ({ indicator }: WithSubject) => !indicator || incidental.has(indicator.id);
  const matches = matchMeasures(
    own.filter((one) => isFree(one) || targets.has(one.subjectId)),
    ({ fact, whose }) =>
      suggest(wantedFor(fact, extentOf(whose, rootId)))
        .slice(0, 1)
        .find(isCertainLink),
  );
  // A figure that gave a target its value before still does, or a user has unlinked it.
  const given = new Set(
    document.values.map((one) => [one.indicatorId, one.period, one.source?.start].join()),
  );
  const isNew = ({ id }: Indicator, period: string, start?: number | null) =>
    !given.has([id, period, start].join());
  const linked = own.filter(isFree).flatMap((one): Linked[] => {
    const indicator = targets.get(matches.get(one) ?? '');
    return indicator && isNew(indicator, one.period, one.fact.start)
      ? [{ ...one, indicator, subjectId: indicator.id }]
      : [];
  });
  const byId = new Map(linked.map((one) => [one.fact.id, one]));
  const measures = document.measures.map((one) => byId.get(one.fact.id) ?? one);
  const sides = listSides(measures).filter(({ side }) => figureIds.has(side.id));
  const values = [
    ...(await chooseValues(ctx, linked.filter(isOwnResult), document)).values,
    ...(await sideValues(ctx, { measures, sides }, suggest, document)),
  ].filter(
    ({ indicator, unitId, period, source }) =>
      targets.has(indicator.id) &&
      isNew(indicator, period, source.start) &&
      !entered.has([indicator.id, unitId, period].join()),
  );
  await storeValues(ctx, values, document.vintage);
  for (const [subjectId, moved] of Map.groupBy(linked, ({ subjectId }) => subjectId))
    await setFigureSubject(
      ctx.db,
      moved.map(({ fact }) => fact.id),
      subjectId,
    );
  return [...byId.keys()];
};

/** The body's figures for the years of the targets, and those of the year before with which reports compare them. */
const listReported = async (
  { db }: Context,
  documentId: string | null,
  planned: readonly Linked[],
): Promise<DocumentFigure[]> => {
  const years = [...new Set(planned.map(({ period }) => Number(period.slice(0, 4))))];
  const isOwn = ({ orgUnit, source }: DocumentFigure) => orgUnit !== null && source.documentId !== documentId;
  const figures = years.length ? (await listFigures(db, SEES_ALL, { years })).filter(isOwn) : [];
  const reports = new Set(
    figures.filter(({ kind }) => isResultKind(kind)).map(({ source }) => source.documentId),
  );
  if (reports.size === 0) return figures;
  const compared = await listFigures(db, SEES_ALL, {
    years: [Math.min(...years) - 1],
    documentIds: [...reports],
  });
  return [...figures, ...compared.filter(isOwn)];
};

/** `planned`: the new targets. `documentId`: the document that was just saved with them, and is linked already. */
export const linkToTargets = async (
  ctx: Context,
  documentId: string | null,
  planned: readonly Linked[],
): Promise<void> => {
  const figures = await listReported(ctx, documentId, planned);
  if (!figures.length) return;
  const targets = new Map(planned.map(({ indicator }) => [indicator.id, indicator]));
  const scope: Scope = {
    targets,
    incidental: await listIncidental(ctx, figures),
    entered: new Set(
      (await selectValues(ctx.db, { indicatorIds: [...targets.keys()] }))
        .filter(isEntered)
        .map(({ indicatorId, unit, period }) => [indicatorId, unit.id, period].join()),
    ),
    figureIds: new Set(figures.map(({ id }) => id)),
    rootId: (await getRootUnit(ctx.db)).id,
  };
  const linked = new Set<string>();
  // In the order of saving, which decides between documents without a date.
  const inOrder = figures.toReversed().sort((a, b) => a.savedAt.localeCompare(b.savedAt));
  for (const id of new Set(inOrder.map(({ source }) => source.documentId)))
    for (const figureId of await linkDocument(ctx, id, scope)) linked.add(figureId);
  const left = figures.filter(({ id, indicator }) => indicator && linked.has(id));
  const former = new Set(left.map(({ subjectId }) => subjectId));
  // A value of a closed period stays with its former indicator too.
  await tryTakeBackValues(
    ctx,
    (await listValuesOf(ctx, left)).filter(({ indicatorId }) => former.has(indicatorId)),
  );
};
