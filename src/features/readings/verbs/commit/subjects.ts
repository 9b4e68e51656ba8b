// Finds the subject of each included measure: an existing indicator, a new one, or a subject that documents state
// without an indicator.

import { decimal } from '../../../../kernel/decimal.ts';
import { fold, slugOf } from '../../../../kernel/folding.ts';
import { upperFirst } from '../../../../kernel/format.ts';
import { newId } from '../../../../kernel/ids.ts';
import { meaningOf } from '../../../../kernel/name-meaning.ts';
import { isYesNo } from '../../../../kernel/yes-no.ts';
import type { Context } from '../../../../store/context.ts';
import { type DocumentFigure, listFigures } from '../../../document-figures/index.ts';
import { SEES_ALL } from '../../../documents/index.ts';
import {
  createIndicatorAs,
  findIndicatorByCode,
  getRootUnit,
  type Indicator,
  type IndicatorFields,
  selectIndicators,
} from '../../../indicators/index.ts';
import type { FactLink, FactState, MeasureFact } from '../../contract.ts';
import { isPlanned, proposeIndicator } from '../../proposals.ts';
import {
  extentOf,
  GOOD_SUGGESTION,
  guessFieldsOf,
  learnedNames,
  measuredName,
  type Whose,
  wantedFor,
  wantedOf,
} from '../../rules.ts';
import { makeSuggester, type Suggester } from '../../suggestions.ts';
import { matchMeasures } from './matches.ts';
import { openStatedSubjects } from './stated-subjects.ts';

/** A measure after the review, with its decision and the unit to which it belongs. */
export type Decided = {
  fact: MeasureFact;
  state: FactState;
  readName: string;
  whose: Whose;
  period: string;
  ownerUnitId: string | null;
};
export type WithSubject = Decided & { subjectId: string; indicator: Indicator | null };
export type Linked = WithSubject & { indicator: Indicator };
export const isLinked = (one: WithSubject): one is Linked => one.indicator !== null;

type NewIndicator = Pick<IndicatorFields, 'nameVi' | 'unit' | 'area' | 'direction' | 'frequency'> & {
  id: string;
  timeAggregation: IndicatorFields['timeAggregation'];
};
type Destination = { to: 'indicator'; id: string } | { to: 'new'; indicator: NewIndicator } | null;

const guessed = (id: string, nameVi: string, unit: string, fact: MeasureFact): NewIndicator => ({
  id,
  nameVi,
  unit,
  ...guessFieldsOf(nameVi, unit, fact),
});

/** The user's choice; else a good match; else, for a target of the resolution, the proposed indicator. */
const destinationOf = (
  readingId: string,
  { fact, state: { link } }: Decided,
  isResolution: boolean,
  match: string | null,
): Destination => {
  const proposal = proposeIndicator(readingId, fact);
  const proposed = (): Destination =>
    proposal && {
      to: 'new',
      indicator: guessed(proposal.indicatorId, proposal.nameVi, proposal.unit, fact),
    };
  if (link?.to === 'indicator')
    return link.indicatorId === proposal?.indicatorId
      ? proposed()
      : { to: 'indicator', id: link.indicatorId };
  if (link?.to === 'new') return { to: 'new', indicator: newFrom(link, fact) };
  if (link) return null;
  if (match) return { to: 'indicator', id: match };
  return isResolution && isPlanned(fact) && !fact.isInTasks ? proposed() : null;
};

const newFrom = (link: Extract<FactLink, { to: 'new' }>, fact: MeasureFact): NewIndicator => ({
  ...guessed(newId(), link.nameVi, link.unit, fact),
  area: link.area,
  direction: link.direction,
});

/** A resolution can state one target twice in other words: among its general aims, and in its list. */
export const aimOf = ({ fact, whose, period }: Decided): string => {
  const { name, unit, value, isGrowth } = wantedOf(fact);
  const meaning = meaningOf(name, { isRate: unit === '%', isGrowing: isGrowth, level: null });
  return JSON.stringify([meaning.words || name, meaning.isGrowth, unit, value, period, whose]);
};

/** `notChosen`: figures that gave way to another document's. A worse match must not take their indicator. */
type Options = { isResolution?: boolean; notChosen?: readonly Decided[] };

export const findSubjects = async (
  ctx: Context,
  readingId: string,
  measures: readonly Decided[],
  { isResolution = false, notChosen = [] }: Options = {},
): Promise<{ found: WithSubject[]; newIndicators: number; suggest: Suggester }> => {
  const suggest = await makeSuggester(
    ctx.db,
    measures.flatMap(({ fact, readName }) => [readName, ...learnedNames(wantedOf(fact))]),
  );
  const root = await getRootUnit(ctx.db);
  const matches = matchMeasures(
    [...measures, ...notChosen],
    ({ fact, whose }) => suggest(wantedFor(fact, extentOf(whose, root.id)))[0],
  );
  const destinations = measures.map((one) =>
    // A figure of another place gets no indicator.
    one.whose.unitId ? destinationOf(readingId, one, isResolution, matches.get(one) ?? null) : null,
  );
  const known = new Map(
    (
      await selectIndicators(ctx.db, {
        ids: destinations.flatMap((one) => (one?.to === 'indicator' ? [one.id] : [])),
      })
    ).map((one) => [one.id, one]),
  );
  const made = new Map<string, Indicator>();
  const stated = await openStatedSubjects(ctx, measures, root.name);
  const found: WithSubject[] = [];
  for (const [i, one] of measures.entries()) {
    const to = destinations[i];
    let indicator = to?.to === 'indicator' ? (known.get(to.id) ?? null) : null;
    if (to?.to === 'new') {
      const key = `${fold(to.indicator.nameVi)}|${fold(to.indicator.unit)}`;
      const aim = aimOf(one);
      indicator = made.get(key) ?? made.get(aim) ?? (await makeIndicator(ctx, to.indicator, one));
      made.set(key, indicator).set(aim, indicator);
    }
    found.push({ ...one, indicator, subjectId: indicator?.id ?? stated.subjectOf(one) });
  }
  return { found, newIndicators: new Set(made.values()).size, suggest };
};

const makeIndicator = async (
  ctx: Context,
  { id, ...fields }: NewIndicator,
  { fact, readName, ownerUnitId }: Decided,
): Promise<Indicator> => {
  const places = fact.value ? decimal(fact.value).decimalPlaces() : 0;
  return createIndicatorAs(ctx, id, {
    ...fields,
    code: await freeCode(ctx, fields.nameVi),
    nameEn: null,
    definition: null,
    decimals: Math.min(10, Math.max(2, places)),
    priceBasis: fact.priceBasis === 'constant' ? 'constant_2010' : (fact.priceBasis ?? 'none'),
    method: wantedOf(fact).isGrowth ? 'difference' : fields.direction === 'down' ? 'inverse' : 'ratio',
    ownerUnitId,
    synonyms:
      fold(readName) === fold(fields.nameVi) || !readName.trim() || fact.narratedAs
        ? []
        : [readName.trim().slice(0, 200)],
    unitAggregation: 'none',
    ratioScale: 100,
    dataSource: null,
    dueRule: null,
    formula: null,
    rules: [],
    breakdowns: [],
    growthOfId: null,
    ...(isYesNo(fields.unit) && { decimals: 0 }),
  });
};

const freeCode = async ({ db }: Context, name: string): Promise<string> => {
  const base = slugOf(name, 34) || 'chi-tieu';
  for (let n = 1; ; n += 1) {
    const code = n === 1 ? base : `${base}-${n}`;
    if (!(await findIndicatorByCode(db, code))) return code;
  }
};

/** A subject that an earlier document states too gets an indicator, with its earlier figures. */
export const followRepeated = async (
  ctx: Context,
  found: readonly WithSubject[],
  suggest: Suggester,
): Promise<{ found: WithSubject[]; earlier: DocumentFigure[]; newIndicators: number }> => {
  // A figure that only its size kept from an indicator gets no second one, which would attract later figures.
  const hasNamesake = ({ fact }: WithSubject) =>
    (suggest({ ...wantedOf(fact), value: null })[0]?.score ?? 0) >= GOOD_SUGGESTION;
  const open = found.filter(
    (one) => !one.indicator && one.whose.unitId && !isPlanned(one.fact) && one.fact.unit && !hasNamesake(one),
  );
  const earlier = open.length
    ? await listFigures(ctx.db, SEES_ALL, { subjectIds: [...new Set(open.map((one) => one.subjectId))] })
    : [];
  const repeated = new Set(earlier.map(({ subjectId }) => subjectId));
  const made = new Map<string, Indicator>();
  for (const one of open) {
    const { unit } = one.fact;
    if (!unit || !repeated.has(one.subjectId) || made.has(one.subjectId)) continue;
    const name = upperFirst(measuredName(one.fact)).slice(0, 300);
    const fields = guessed(one.subjectId, name, unit, one.fact);
    made.set(one.subjectId, await makeIndicator(ctx, fields, one));
  }
  return {
    found: found.map((one) => ({ ...one, indicator: one.indicator ?? made.get(one.subjectId) ?? null })),
    earlier: earlier.filter(({ subjectId }) => made.has(subjectId)),
    newIndicators: made.size,
  };
};
