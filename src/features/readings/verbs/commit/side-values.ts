// Values that a document states only as the side figure of a measure.

import { isResultKind } from '../../../../kernel/measure-kinds.ts';
import type { Context } from '../../../../store/context.ts';
import { type DocumentFigure, listFigures } from '../../../document-figures/index.ts';
import { SEES_ALL } from '../../../documents/index.ts';
import { listBestValues, selectIndicators, type Value } from '../../../indicators/index.ts';
import type { SideForm } from '../../contract.ts';
import { isPlanned } from '../../proposals.ts';
import {
  datedOf,
  isCertainLink,
  isOtherShare,
  learnedNames,
  listSideFigures,
  type SideFigure,
  sideGivesWay,
  wantedOf,
  yieldsToSide,
} from '../../rules.ts';
import { makeSuggester, type Suggester } from '../../suggestions.ts';
import { chooseValues, type Saving } from './precedence.ts';
import type { WithSubject } from './subjects.ts';
import { type FigureToStore, isEntered } from './values.ts';

export const hasNumber = ({ value, valueMin }: Pick<SideFigure, 'value' | 'valueMin'>): boolean =>
  (value ?? valueMin) != null;

export type Side = { of: WithSubject; side: SideFigure };
export type SideLink = { factId: string; form: SideForm; indicatorId: string; value: Value };

export const isOwnResult = ({ fact, whose }: WithSubject): boolean =>
  whose.unitId !== null && !isPlanned(fact);

/** `measures`: all of one document, in the order of the text. */
export const listSides = (measures: readonly WithSubject[]): Side[] => {
  const results = measures.filter(isOwnResult);
  const sides = listSideFigures(results.map(({ fact }) => fact));
  return results.flatMap((of) => (sides.get(of.fact) ?? []).map((side) => ({ of, side })));
};

export const makeSideSuggester = async ({ db }: Context, sides: readonly Side[]): Promise<Suggester> =>
  sides.length
    ? makeSuggester(
        db,
        sides.flatMap(({ side }) => learnedNames(wantedOf(side))),
      )
    : () => [];

type LinkedSide = WithSubject & { fact: SideFigure; certainty: number };
/** Above any probability. */
const CHOSEN = 2;

const linkSide = (
  { of: one, side: fact }: Side,
  suggest: Suggester,
  links: readonly SideLink[] = [],
): LinkedSide[] => {
  const { side, link } = one.state;
  const chosen = [side, ...links].find((other) => other?.form === fact.form);
  if (chosen)
    return chosen.indicatorId ? [{ ...one, fact, subjectId: chosen.indicatorId, certainty: CHOSEN }] : [];
  const [best] = link?.to === 'nothing' ? [] : suggest(wantedOf(fact));
  const isGood = best && isCertainLink(best) && (best.indicatorId !== one.subjectId || !hasNumber(one.fact));
  return isGood ? [{ ...one, fact, subjectId: best.indicatorId, certainty: best.probability ?? 1 }] : [];
};

/** `sides`: all or some of those of `measures`. `links`: those that they had before a correction. */
type SidesOfDocument = {
  measures: readonly WithSubject[];
  sides: readonly Side[];
  links?: readonly SideLink[];
};

/** Only for indicators that exist, and for periods for which no document states the figure itself, unless that is an older one. */
export const sideValues = async (
  ctx: Context,
  { measures, sides, links = [] }: SidesOfDocument,
  suggest: Suggester,
  saving: Saving,
): Promise<FigureToStore[]> => {
  const { db } = ctx;
  const linksOf = Map.groupBy(links, ({ factId }) => factId);
  const matched = sides
    .flatMap((one) => linkSide(one, suggest, linksOf.get(one.side.id)))
    // Of several figures for one cell, the first is stored.
    .sort((a, b) => b.certainty - a.certainty);
  if (!matched.length) return [];
  const ids = [...new Set(matched.map(({ subjectId }) => subjectId))];
  const entered = (await selectIndicators(db, { ids })).filter((one) => !one.formula && !one.growthOf);
  const earlier = await listFigures(db, SEES_ALL, { subjectIds: ids });
  const cellOf = ({ subjectId, whose, period }: WithSubject) => [subjectId, whose.unitId, period].join();
  const byCell = Map.groupBy(matched, cellOf);
  const yieldsToSides = (figure: DocumentFigure) =>
    byCell
      .get([figure.subjectId, figure.orgUnit?.id, figure.period].join())
      ?.some((one) => yieldsToSide(figure, one.fact, datedOf(one, saving.issuedOn)));
  const taken = new Set([
    ...measures.filter((one) => isOwnResult(one) && hasNumber(one.fact)).map(cellOf),
    ...earlier
      .filter((figure) => isResultKind(figure.kind) && hasNumber(figure))
      .filter((figure) => !yieldsToSides(figure))
      .map(({ subjectId, orgUnit, period }) => [subjectId, orgUnit?.id, period].join()),
  ]);
  const periods = [...new Set(matched.map(({ period }) => period))];
  const stored = new Map(
    (await listBestValues(db, { indicatorIds: ids, periods }))
      .filter(({ value }) => value !== null)
      .map((one) => [[one.indicatorId, one.unit.id, one.period].join(), one]),
  );
  const starts = new Set<unknown>(sides.map(({ side }) => side.start));
  const givesWay = (side: SideFigure, known: Value): boolean => {
    if (saving.savedAt && isEntered(known)) return true;
    // Another figure of the document is the better match.
    if (known.source?.documentId === saving.documentId) return !starts.has(known.source.start);
    return sideGivesWay(side, known);
  };
  const open = matched.flatMap((one) => {
    const indicator = entered.find(({ id }) => id === one.subjectId);
    const known = stored.get(cellOf(one));
    if (!indicator || taken.has(cellOf(one)) || (known && givesWay(one.fact, known))) return [];
    if (one.certainty < 1 && isOtherShare(one.fact, known?.value)) return [];
    // The model's link is too uncertain to overturn a stated result, and a correction does not make it more certain.
    const keepsKind =
      one.certainty < 1 || linksOf.get(one.fact.id)?.some(({ value }) => value.kind === 'estimate');
    return [{ ...one, indicator, note: one.fact.note, keepsKind }];
  });
  return (await chooseValues(ctx, open, saving)).values.map((one) => ({ ...one, factId: null }));
};
