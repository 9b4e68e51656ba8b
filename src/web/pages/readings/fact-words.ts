// Formats facts for the cards: numbers, and relations with the plan they imply.

import type { MeasureFact } from '../../../features/readings/contract.ts';
import { ANY_YEAR, impliedPlan } from '../../../features/readings/rules.ts';
import { unitAfterNumber } from '../../../kernel/measure-spelling.ts';
import { parsePeriod, partName } from '../../../kernel/period.ts';
import type { MeasureRelation } from '../../../kernel/stated.ts';
import { yesNoText } from '../../../kernel/yes-no.ts';
import type { Format } from '../../format.ts';
import type { Say } from '../../i18n.ts';
import type { words } from './words.ts';

export type SayReading = Say<NonNullable<(typeof words)['keys']>>;

const SIGNED = new Set<MeasureRelation['type']>([
  'yoy_pct',
  'yoy_abs',
  'yoy_pp',
  'vs_plan_pct',
  'vs_plan_abs',
  'prior_period_pct',
  'year_end_pct',
  'vs_other_pct',
  'vs_other_abs',
]);

const MARKS = { '>': '> ', '>=': '≥ ', '<': '< ', '<=': '≤ ' } as const;

export const figureText = (fact: MeasureFact, f: Format, t: SayReading): string => {
  const answer = yesNoText(fact.value, fact.unit, f.lang);
  if (answer) return answer;
  const ratio = fact.relations.find((one) => one.type === 'ratio');
  if (ratio?.numerator && ratio.denominator) return `${f.num(ratio.numerator)} / ${f.num(ratio.denominator)}`;
  if (fact.valueMin && fact.valueMax)
    return t('between', { from: f.num(fact.valueMin), to: f.num(fact.valueMax) });
  const value = fact.value ?? fact.valueMin ?? fact.valueMax;
  if (!value) return '–';
  const isGrowth = fact.relations.some((one) => one.type === 'yoy_pct' && one.value === fact.value);
  const mark = fact.qualifier ? MARKS[fact.qualifier] : '';
  return mark + f.num(value, { sign: isGrowth });
};

export const periodText = (
  { period, partOfYear, yearOffset, yearCount }: MeasureFact,
  f: Format,
  t: SayReading,
): string | null => {
  if (period) return f.period(period);
  if (yearCount) return t('severalYears', { years: yearCount });
  const part = partOfYear ? parsePeriod(`${ANY_YEAR}-${partOfYear}`) : null;
  const year =
    yearOffset && t(Math.abs(yearOffset) > 1 ? 'otherYear' : yearOffset < 0 ? 'yearBefore' : 'yearAfter');
  return [part && partName(part, f.lang), year].filter(Boolean).join(', ') || null;
};

export const cutOffText = ({ countedTo, countedToInYear, period }: MeasureFact, f: Format): string | null => {
  // A figure that was moved to another period keeps the day, which then does not count.
  if (countedTo) return !period || countedTo.startsWith(period) ? f.day(countedTo) : null;
  return countedToInYear ? f.dayMonth(`${ANY_YEAR}-${countedToInYear}`) : null;
};

/** A base that the document names is shown in its words, as the announcement will print it. */
const wordsOfRelation = ({ type, basis }: MeasureRelation) => {
  if (basis && (type === 'pct_of_plan' || type === 'pct_of_local_estimate')) return 'rel_pct_of_named';
  if (basis && (type === 'vs_plan_pct' || type === 'year_end_pct')) return 'rel_vs_other_pct';
  if (basis && type === 'vs_plan_abs') return 'rel_vs_other_abs';
  if (basis && type === 'pct_of_prior') return 'rel_pct_of_other';
  return `rel_${type}` as const;
};

/** Null if the relation only repeats the figure. */
export const relationText = (
  fact: MeasureFact,
  relation: MeasureRelation,
  f: Format,
  t: SayReading,
): string | null => {
  if (
    relation.type === 'ratio' ||
    (relation.type === 'yoy_pct' && relation.value === fact.value && fact.unit === '%')
  )
    return null;
  const value = relation.value
    ? f.num(relation.value, { sign: SIGNED.has(relation.type) })
    : relation.valueMin && relation.valueMax
      ? t('between', { from: f.num(relation.valueMin), to: f.num(relation.valueMax) })
      : '';
  const text = t(wordsOfRelation(relation), {
    value: relation.approx ? `${relation.approx} ${value}` : value,
    unit: unitAfterNumber(relation.unit ?? fact.unit ?? ''),
    basis: relation.basis ?? t('otherBasis'),
  }).trim();
  if (relation.type === 'plan_value' && relation.basis) return `${text} (${relation.basis})`;
  const plan = impliedPlan(fact, relation);
  return plan ? `${text} → ${f.num(plan)}` : text;
};
