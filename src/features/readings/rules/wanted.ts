// What a measure is matched by.

import { isResultKind } from '../../../kernel/measure-kinds.ts';
import { parsePeriod } from '../../../kernel/period.ts';
import type { MeasureFact, SideForm } from '../contract.ts';
import { lastYearOf, percentOfPlan, planOf, statedGrowth } from './comparisons.ts';
import { isGrowthFigure } from './growth.ts';

export type Wanted = {
  name: string;
  /** The document's own words, where `name` was recognised in them. */
  narratedAs?: string | null;
  /** The words around the figure, which can tell more than its name. */
  clause?: string;
  unit: string | null;
  value: string | null;
  isGrowth: boolean;
  /** The place of the figure, if the document names it; the indicator's name may then omit it. */
  place?: string | null;
  /** The figure is stated as that of a whole year. */
  isOfYear?: boolean;
  /** The value as a percentage of its plan, if the document states it. */
  percentOfPlan?: string | null;
  /** The plan, if the document states it beside the value. */
  plan?: string | null;
  /** The change on last year in per cent, if the document states it. */
  growth?: string | null;
  /** Last year's value, if the document states it or the change since. */
  lastYear?: string | null;
  /** The figure stands in a table. */
  isRow?: boolean;
  /** Of a side figure. */
  form?: SideForm;
  /** The figure sets a target, for which an indicator can be created. */
  isTarget?: boolean;
  /** The count is stated as what was added. */
  isAddition?: boolean;
  reachedTotal?: MeasureFact['reachedTotal'];
  revises?: MeasureFact['revises'];
  /** The figure is the level that something fell to. */
  isRemainder?: boolean;
  /** How many there are, where the count is stated as a part of them: "6/[8] xã". */
  outOf?: string | null;
  /** The period of a result that running text states for the body itself, and that a stored one can contradict. */
  narratedFor?: string | null;
  /** The figure is that of one of the body's units, and can be any part of the body's amount. */
  isOfUnit?: boolean;
};

type Stated = Pick<
  MeasureFact,
  'indicator' | 'change' | 'unit' | 'value' | 'valueMin' | 'place' | 'period' | 'relations' | 'isAddition'
> &
  Partial<
    Pick<MeasureFact, 'text' | 'clause' | 'narratedAs' | 'measureKind' | 'reachedTotal' | 'revises'>
  > & {
    form?: SideForm;
  };

/** The size of a reduction is another subject than the level: "giảm 3,8%" and "còn 9,2%" never share an indicator. */
export const measuredName = ({ indicator, change }: { indicator: string; change?: string | null }): string =>
  change === 'by' && indicator && !/giảm/i.test(indicator)
    ? `mức giảm ${indicator.replace(/^\p{Lu}(?=\p{Ll})/u, (letter) => letter.toLowerCase())}`
    : indicator;

export const wantedOf = (fact: Stated): Wanted => ({
  name: measuredName(fact),
  narratedAs: fact.narratedAs && measuredName({ ...fact, indicator: fact.narratedAs }),
  clause: fact.text?.includes('\t') ? undefined : (fact.clause ?? fact.text),
  unit: fact.unit ?? null,
  value: fact.value ?? fact.valueMin ?? null,
  place: fact.place ?? null,
  isOfYear: fact.period ? parsePeriod(fact.period)?.kind === 'year' : false,
  percentOfPlan: percentOfPlan(fact),
  plan: planOf(fact),
  growth: statedGrowth(fact),
  lastYear: lastYearOf(fact),
  isRow: fact.text?.includes('\t') === true,
  form: fact.form,
  isTarget: fact.measureKind === 'target',
  reachedTotal: fact.reachedTotal,
  revises: fact.revises,
  isAddition: fact.isAddition ?? false,
  isRemainder: fact.change === 'to',
  outOf: fact.relations.find(({ type }) => type === 'ratio')?.denominator,
  isGrowth: isGrowthFigure(fact),
});

/**
 * The names under which a user's link is looked up; it is remembered under the first. Correcting a name that was
 * recognised wrongly must not redirect the figures that really have it.
 */
export const learnedNames = ({ name, narratedAs }: Wanted): [string, ...string[]] =>
  narratedAs ? [`${name}: ${narratedAs}`, narratedAs, name] : [name];

/** A table's head says what its figures are, and a correction may move a figure by any amount. */
const isNarrated = ({ measureKind, text, relations, revises }: MeasureFact): boolean =>
  isResultKind(measureKind) &&
  !text.includes('\t') &&
  (!!revises || relations.every(({ type }) => type !== 'other_value'));

/** Only a figure of the whole body can be compared with its stored results. */
type Extent = 'body' | 'unit' | 'elsewhere';

export const extentOf = ({ unitId }: { unitId: string | null }, rootId: string): Extent => {
  if (unitId === null) return 'elsewhere';
  return unitId === rootId ? 'body' : 'unit';
};

export const wantedFor = (fact: MeasureFact, extent: Extent): Wanted => ({
  ...wantedOf(fact),
  narratedFor: extent === 'body' && isNarrated(fact) ? (fact.period ?? null) : null,
  isOfUnit: extent === 'unit',
});
