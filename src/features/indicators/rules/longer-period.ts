// Computes a year (or half-year, nine months, quarter) from its shorter periods, where it was not reported itself.

import { Decimal, type DecimalString, toDecimalString } from '../../../kernel/decimal.ts';
import type { FigureHow, Kind, MadeOf } from '../../../kernel/figures.ts';
import { mustGet } from '../../../kernel/must-get.ts';
import { firstMonths, getPeriod, type Period, type PeriodKind, parsePeriod } from '../../../kernel/period.ts';
import { type Adding, ratioOf } from './totals.ts';

type Way = 'sum' | 'last' | 'mean' | 'cumulative' | 'none';
type Shorter = Extract<PeriodKind, 'month' | 'quarter' | 'half'>;
type Part = {
  value: DecimalString;
  numerator?: DecimalString | null;
  denominator?: DecimalString | null;
  how?: FigureHow;
  kind?: Kind | null;
  unitCount?: number;
};
type Derived = {
  value: DecimalString;
  numerator: DecimalString | null;
  denominator: DecimalString | null;
  madeOf: MadeOf;
  /** The periods whose figures were used. */
  periods: string[];
};

const LENGTHS: Record<Shorter, number> = { month: 1, quarter: 3, half: 6 };
const KINDS = Object.keys(LENGTHS) as Shorter[];
const pad = (n: number): string => String(n).padStart(2, '0');

/** The periods of one kind within a longer one, in order; empty where they do not fill it. */
const partsOf = (code: string, kind: Shorter): string[] => {
  const { kind: whole, year, fromMonth, toMonth } = getPeriod(code);
  const length = LENGTHS[kind];
  const months = toMonth - fromMonth + 1;
  if (whole === 'span' || months <= length || months % length || (fromMonth - 1) % length) return [];
  return Array.from({ length: months / length }, (_, at) => {
    const last = fromMonth - 1 + (at + 1) * length;
    return `${year}-${kind === 'month' ? pad(last) : kind === 'quarter' ? `Q${last / 3}` : `H${last / 6}`}`;
  });
};

/** Every period from which the longer one can be computed. */
export const periodsWithin = (code: string): string[] => {
  const { year, fromMonth, toMonth } = getPeriod(code);
  const soFar =
    fromMonth === 1 && parsePeriod(code)?.kind !== 'span'
      ? Array.from({ length: Math.min(11, toMonth - 1) }, (_, at) => at + 1)
          .flatMap((months) => [`${year}-${months}M`, firstMonths(year, months)])
          .filter(parsePeriod)
      : [];
  return [...new Set([...KINDS.flatMap((kind) => partsOf(code, kind)), ...soFar])];
};

/**
 * The part of a year that a period covers; null where it is not within one. A last quarter or December is one part
 * like the others.
 */
export const shareOfYear = (code: string): MadeOf | null => {
  const { kind, toMonth } = getPeriod(code);
  if (kind === 'cumulative') return { from: 'month', of: 12, there: toMonth };
  return kind === 'year' || kind === 'span' ? null : { from: kind, of: 12 / LENGTHS[kind], there: 1 };
};

type Chosen = Pick<Derived, 'periods' | 'madeOf'>;

/** The kind of period with all parts, else the one with most. */
const chooseOneKind = (code: string, figures: ReadonlyMap<string, Part>): Chosen | undefined => {
  const found = KINDS.map((from) => {
    const parts = partsOf(code, from);
    const periods = parts.filter((part) => figures.has(part));
    return { periods, madeOf: { from, of: parts.length, there: periods.length } };
  }).filter(({ periods }) => periods.length > 0);
  return (
    found.find(({ madeOf }) => madeOf.of === madeOf.there) ??
    found.toSorted((a, b) => b.periods.length - a.periods.length)[0]
  );
};

/**
 * Parts of any kinds that fill the period without gaps, the longest first: a half-year includes the revisions of its
 * quarters. A total that lacks some of the units, or a rate without its terms, does not replace shorter periods.
 */
const chooseLongest = (
  code: string,
  figures: ReadonlyMap<string, Part>,
  isRate: boolean,
): Chosen | undefined => {
  const { fromMonth, toMonth } = getPeriod(code);
  const within = periodsWithin(code).filter((part) => figures.has(part));
  const mostUnits = Math.max(...within.map((part) => mustGet(figures, part).unitCount ?? 0));
  const usable = within
    .filter((part) => {
      const { how, unitCount, numerator, denominator } = mustGet(figures, part);
      return (how !== 'units' || unitCount === mostUnits) && (!isRate || (numerator && denominator));
    })
    .map(getPeriod)
    .toSorted((a, b) => b.fromMonth - a.fromMonth || a.toMonth - b.toMonth);
  // By first month, the parts from there to the end; a longer part replaces a shorter one.
  const rests = new Map<number, Period[]>([[toMonth + 1, []]]);
  for (const part of usable) {
    const rest = rests.get(part.toMonth + 1);
    if (rest) rests.set(part.fromMonth, [part, ...rest]);
  }
  const parts = rests.get(fromMonth);
  if (!parts) return undefined;
  const from = KINDS.find((kind) => parts.every((part) => part.kind === kind)) ?? 'month';
  const of = (toMonth - fromMonth + 1) / LENGTHS[from];
  return { periods: parts.map((part) => part.code), madeOf: { from, of, there: of } };
};

/** An estimate of nine months does not replace the results of their quarters. */
const chooseToSum = (
  code: string,
  figures: ReadonlyMap<string, Part>,
  isRate: boolean,
): Chosen | undefined => {
  const within = periodsWithin(code).flatMap((period) =>
    figures.has(period) ? [[period, mustGet(figures, period)] as const] : [],
  );
  const results = new Map(within.filter(([, { kind }]) => kind !== 'estimate'));
  const isReplaced = (period: string) =>
    !results.has(period) && chooseLongest(period, results, isRate) !== undefined;
  return chooseLongest(code, new Map(within.filter(([period]) => !isReplaced(period))), isRate);
};

/**
 * Null: no time aggregation, no figures, or a rate
 * whose denominators add up to zero. Rates cannot be added up: with the aggregation "sum" they are computed from
 * numerators and denominators.
 */
export const deriveFrom = (
  code: string,
  way: Way,
  figures: ReadonlyMap<string, Part>,
  adding: Adding = { unitAggregation: 'sum', ratioScale: 1 },
): Derived | null => {
  if (way === 'none') return null;
  if (way === 'cumulative') return soFarIn(code, figures);
  if (way === 'last') return latestIn(code, figures);
  const isRate = adding.unitAggregation === 'ratio' || adding.unitAggregation === 'weighted_mean';
  const best = (way === 'sum' && chooseToSum(code, figures, isRate)) || chooseOneKind(code, figures);
  if (!best) return null;
  const parts = best.periods.map((part) => mustGet(figures, part));
  const [numerator, denominator] = [sumOf(parts, 'numerator'), sumOf(parts, 'denominator')];
  const made = {
    numerator: numerator && toDecimalString(numerator),
    denominator: null,
    ...best,
  };
  const sum = sumOf(parts, 'value');
  if (!sum) return null;
  if (way === 'mean')
    return {
      ...made,
      denominator: denominator && toDecimalString(denominator),
      value: toDecimalString(sum.dividedBy(parts.length).toDecimalPlaces(12)),
    };
  if (!isRate) return { ...made, numerator: null, value: toDecimalString(sum) };
  if (!numerator || !denominator) return null;
  const value = ratioOf(numerator, denominator, adding.unitAggregation === 'ratio' ? adding.ratioScale : 1);
  return value === null ? null : { ...made, denominator: toDecimalString(denominator), value };
};

const apart = ({ value, numerator = null, denominator = null }: Part) => ({ value, numerator, denominator });

/** Null where any part has none. */
const sumOf = (parts: readonly Part[], key: 'value' | 'numerator' | 'denominator'): Decimal | null => {
  let sum = new Decimal(0);
  for (const part of parts) {
    const one = part[key];
    if (one === null || one === undefined) return null;
    sum = sum.plus(one);
  }
  return sum;
};

/** For cumulative figures: the one that reaches furthest, "2021-9M" before "2021-Q3" and "2021-09". */
const soFarIn = (code: string, figures: ReadonlyMap<string, Part>): Derived | null => {
  const { fromMonth, toMonth } = getPeriod(code);
  const best = periodsWithin(code)
    .filter((part) => figures.has(part))
    .map((part) => ({ part, ...getPeriod(part) }))
    .toSorted((a, b) => b.toMonth - a.toMonth || b.toMonth - b.fromMonth - (a.toMonth - a.fromMonth))[0];
  return (
    (best && {
      ...apart(mustGet(figures, best.part)),
      madeOf: { from: 'month', of: toMonth - fromMonth + 1, there: best.toMonth - fromMonth + 1 },
      periods: [best.part],
    }) ??
    null
  );
};

/** For levels. Earlier parts do not matter: the level at the end of the last part is that of the whole period. */
const latestIn = (code: string, figures: ReadonlyMap<string, Part>): Derived | null => {
  const latest = soFarIn(code, figures);
  if (!latest) return null;
  const from =
    KINDS.find((kind) => partsOf(code, kind).some((part) => latest.periods.includes(part))) ?? 'month';
  const { of, there } = latest.madeOf;
  return { ...latest, madeOf: { from, of: of / LENGTHS[from], there: there / LENGTHS[from] } };
};
