// Groups the figures of a document by their frame, and applies a correction of it.
import type { z } from 'zod';
import { isPlanKind } from '../../../kernel/measure-kinds.ts';
import { firstOf } from '../../../kernel/must-get.ts';
import { daysOf, getPeriod } from '../../../kernel/period.ts';
import type { FactState, Frame, FrameChange, MeasureFact, ReadingHeader, ReviewFact } from '../contract.ts';
import { periodOfFact } from './periods.ts';
import { placeOfPaper, unitOfFigure } from './places.ts';
import { listFacts, type Review, stateOf } from './review.ts';

type Header = z.input<typeof ReadingHeader>;
type Unit = { id: string; name: string };
type Body = { root: Unit; units: readonly Unit[] };
type Reviewed = Pick<Review, 'facts' | 'states'> & { header: Header };
type Framed = Extract<ReviewFact, { kind: 'measure' | 'count' }>;
type Group = Frame & { figures: Framed[] };

const isPlan = (fact: Framed): boolean =>
  fact.kind === 'count' ? fact.band === 'set' : isPlanKind(fact.measureKind);

const frameOf = (fact: Framed, state: FactState, header: Header, { root, units }: Body): Frame => {
  const usual = header.period ?? header.issuedOn?.slice(0, 4);
  const named = unitOfFigure(fact.place ?? placeOfPaper(header, units), root, units);
  const unitId = state.unitId ?? named.unitId;
  return {
    period: usual ? periodOfFact(fact, usual) : (fact.period ?? null),
    isPlan: isPlan(fact),
    place: unitId === root.id ? null : (units.find(({ id }) => id === unitId)?.name ?? named.place),
  };
};

export const isFramed = (fact: ReviewFact): fact is Framed =>
  fact.kind === 'measure' || fact.kind === 'count';

export const isCell = ({ text }: Framed): boolean => /[\t|]/.test(text);

/** A table by commune is about the body that its total row belongs to. */
const isTotal = ({ place, figures }: Group): boolean => place === null && figures.every(isCell);

/**
 * A table often has more figures in last year's column than in that of its own year, which has gaps. In prose, a
 * larger group of another period is rather a sign of a misread period, which the user must see.
 */
const outweighs = (titled: Group, largest: Group): boolean =>
  titled.place === largest.place &&
  titled.figures.length * 2 >= largest.figures.length &&
  largest.figures.filter(isCell).length * 2 > largest.figures.length;

/** The main group first and the others by size, without the figures that the review has left out. */
export const groupByFrame = (review: Reviewed, body: Body): Group[] => {
  const framed = listFacts(review)
    .filter(isFramed)
    .filter(({ id }) => stateOf(review, id).status !== 'left_out')
    .map((fact) => ({ fact, frame: frameOf(fact, stateOf(review, fact.id), review.header, body) }));
  // Without a year, "9 tháng" must still stay apart from the whole year.
  const keyOf = ({ fact, frame }: (typeof framed)[number]) =>
    JSON.stringify([
      frame,
      frame.period === null ? [fact.partOfYear, fact.yearOffset, fact.yearCount] : null,
    ]);
  const { period, setsTargets } = review.header;
  const isTitled = (group: Group) => group.period === period && group.isPlan === setsTargets;
  const groups = [...Map.groupBy(framed, keyOf).values()]
    .map((alike) => ({ ...firstOf(alike).frame, figures: alike.map(({ fact }) => fact) }))
    .sort(
      (a, b) =>
        b.figures.length - a.figures.length ||
        Number(isTitled(b)) - Number(isTitled(a)) ||
        Number(isTotal(b)) - Number(isTotal(a)),
    );
  const main = groups.find((group) => isTitled(group) && outweighs(group, firstOf(groups)));
  return main ? [main, ...groups.filter((group) => group !== main)] : groups;
};

/** The kind that a fact has or had as a plan, or as a result. */
export const findKindAs = ({ measureKind, formerKind }: MeasureFact, asPlan: boolean) =>
  [measureKind, formerKind].find((kind) => kind && isPlanKind(kind) === asPlan);

/** The cut-off day stays: it counts only in its own year (`cutOffOf`), to which the figure may return. */
export const withFrame = (fact: Framed, change: FrameChange, ownPlace: string): Framed => {
  const period = change.period ?? fact.period;
  const place = change.place === undefined ? fact.place : (change.place ?? ownPlace);
  if (fact.kind === 'count') return { ...fact, period, place };
  const relative = period !== fact.period && { partOfYear: null, yearOffset: null, yearCount: null };
  const asPlan = !isPlan(fact);
  const kinds = change.isPlan === asPlan && {
    measureKind: findKindAs(fact, asPlan) ?? (asPlan ? 'target' : 'actual'),
    formerKind: fact.measureKind,
  };
  return { ...fact, ...relative, ...kinds, period, place };
};

/** The header and the main frame as they were read, and what users have changed of that frame since. */
export type Reframing = { header: Header; frame: Frame; change: FrameChange };

/** A field that returns to what was read is no longer changed. */
export const addFrameChange = (
  { header, frame, change: earlier }: Reframing,
  next: FrameChange,
): Reframing => {
  const change = { ...earlier, ...next };
  for (const field of ['period', 'isPlan', 'place'] as const)
    if (earlier[field] !== undefined && next[field] === frame[field]) delete change[field];
  return { header, frame, change };
};

export const headerWithFrame = ({ header, frame: was, change }: Reframing, ownPlace: string): Header => {
  if (Object.keys(change).length === 0) return header;
  const period = change.period ?? was.period;
  const setsTargets = change.isPlan ?? header.setsTargets;
  const isResult = !(change.isPlan ?? was.isPlan);
  // The year of "ngày 5/12" was misread too, if the document would be older than the period of its results.
  const isMisdated = isResult && period !== null && (header.issuedOn ?? '') < daysOf(getPeriod(period)).from;
  return {
    ...header,
    period: change.period ?? header.period,
    issuedOn: isMisdated ? null : header.issuedOn,
    setsTargets,
    targetPeriod: !isResult && (setsTargets || header.targetPeriod) ? period : null,
    ...(change.period !== undefined && { reviewedYears: [], writtenBy: undefined }),
    ...(change.place !== undefined && { place: change.place ?? ownPlace, level: null, isHeadlined: true }),
  };
};
