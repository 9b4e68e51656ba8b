// Computes years (and other longer periods) that were not reported, from current values: from shorter periods by the
// indicator's time aggregation, and formulas from their computed inputs. All features that show yearly figures use
// this module.
import type { DecimalString } from '../../../kernel/decimal.ts';
import type { FigureHow, Kind, MadeOf } from '../../../kernel/figures.ts';
import { mustGet } from '../../../kernel/must-get.ts';
import { inOrder } from './calculator.ts';
import { evaluateFormula, listRefs } from './formula.ts';
import { deriveFrom, shareOfYear } from './longer-period.ts';
import { shiftPeriod } from './shift-period.ts';
import { type Calculation, formulaOf, type NotDefined } from './totals.ts';

export type Timed = Calculation & { timeAggregation: 'sum' | 'last' | 'mean' | 'cumulative' | 'none' };

/** The value that applies in a cell: the reported figure, else the total of the child units, else a formula's result. */
export type EffectiveValue = {
  unitId: string;
  indicatorId: string;
  period: string;
  /** Null: not defined, for the given reason. */
  value: DecimalString | null;
  numerator: DecimalString | null;
  denominator: DecimalString | null;
  how: FigureHow;
  valueId: string | null;
  kind: Kind | null;
  illustrative: boolean;
  reason: NotDefined | null;
  unitCount: number;
  /** When it was reported; for totals only with the aggregation `last`. */
  reportedAt: string | null;
  /** Set where the value or any of its inputs was computed from shorter periods; describes the least complete one. */
  madeOf: MadeOf | null;
  /** The value is that of this part of the period. */
  ofPart?: string;
  /** Of a formula, or a value computed from shorter periods: the reported figures and totals over units that it uses. */
  inputs?: Cell[];
};
export type Cell = { indicatorId: string; unitId: string; period: string };

export const cellsOf = ({
  indicatorId,
  unitId,
  period,
  ofPart,
  inputs,
}: Cell & Pick<EffectiveValue, 'ofPart' | 'inputs'>): Cell[] =>
  inputs ?? [{ indicatorId, unitId, period: ofPart ?? period }];

export const effectiveKey = (indicatorId: string, unitId: string, period: string): string =>
  `${indicatorId} ${unitId} ${period}`;

/** Null where none was computed from shorter periods. */
export const leastComplete = (all: readonly (MadeOf | null)[]): MadeOf | null =>
  all.reduce((least, one) => {
    if (one === null || least === null) return least ?? one;
    return one.there * least.of < least.there * one.of ? one : least;
  }, null);

/** Shorter than a year: 2021-H1, 2021-Q3, 2021-9M, 2021-03. Called for thousands of values. */
const isShorter = (period: string): boolean => period.includes('-');

/** Sets the `inputs` of the stored results of formulas. */
export const withInputs = (
  values: readonly EffectiveValue[],
  calculations: ReadonlyMap<string, Timed>,
): EffectiveValue[] => {
  const all = new Map(values.map((one) => [effectiveKey(one.indicatorId, one.unitId, one.period), one]));
  const results = Map.groupBy(
    values.filter(({ how }) => how === 'formula' || how === 'indicators'),
    ({ indicatorId }) => indicatorId,
  );
  for (const calculation of results.size ? inOrder([...calculations.values()]) : []) {
    const formula = formulaOf(calculation);
    if (!formula) continue;
    for (const result of results.get(calculation.id) ?? []) {
      const { unitId } = result;
      const inputs = listRefs(formula).flatMap(({ indicatorId, yearsBack, periodsBack = 0 }) => {
        const period = shiftPeriod(result.period, -yearsBack, -periodsBack);
        if (period === null) return [];
        return cellsOf(all.get(effectiveKey(indicatorId, unitId, period)) ?? { indicatorId, unitId, period });
      });
      all.set(effectiveKey(calculation.id, unitId, result.period), { ...result, inputs });
    }
  }
  return [...all.values()];
};

/** Adds the computed values: every year for which there are shorter periods, and the requested periods. */
export const withLonger = (
  values: readonly EffectiveValue[],
  calculations: ReadonlyMap<string, Timed>,
  codes: readonly string[] = [],
): EffectiveValue[] => {
  const shorter = Map.groupBy(
    values.filter(({ value, period }) => value !== null && isShorter(period)),
    ({ indicatorId }) => indicatorId,
  );
  if (shorter.size === 0) return [...values];
  const all = new Map(values.map((one) => [effectiveKey(one.indicatorId, one.unitId, one.period), one]));
  const made = new Map<string, EffectiveValue[]>();
  const add = (one: EffectiveValue): void => {
    all.set(effectiveKey(one.indicatorId, one.unitId, one.period), one);
    made.set(one.indicatorId, [...(made.get(one.indicatorId) ?? []), one]);
  };
  // Inputs come before the indicators that use them. A formula is computed from its inputs rather than from its own
  // shorter periods.
  for (const calculation of inOrder([...calculations.values()]) as Timed[]) {
    for (const one of compute(calculation, all, made)) add(one);
    const ofUnits = Map.groupBy(shorter.get(calculation.id) ?? [], ({ unitId }) => unitId);
    for (const [unitId, parts] of ofUnits) {
      const figures = new Map(
        parts.flatMap((one) =>
          one.value === null ? [] : [[one.period, { ...one, value: one.value }] as const],
        ),
      );
      for (const period of new Set([...parts.map((one) => one.period.slice(0, 4)), ...codes])) {
        if (all.has(effectiveKey(calculation.id, unitId, period))) continue;
        const derived = deriveFrom(period, calculation.timeAggregation, figures, calculation);
        const illustrative = parts.some(
          (one) => one.illustrative && one.period.startsWith(period.slice(0, 4)),
        );
        if (!derived) continue;
        const { periods, ...figure } = derived;
        add({
          ...plain,
          ...figure,
          unitId,
          indicatorId: calculation.id,
          period,
          how: 'periods',
          illustrative,
          inputs: periods.flatMap((part) => cellsOf(mustGet(figures, part))),
        });
      }
    }
  }
  return [...values, ...[...made.values()].flat()];
};

const shareOf = ({ madeOf }: EffectiveValue): number => (madeOf ? madeOf.there / madeOf.of : 1);

/**
 * For each year without any other value, the figure of the longest part, or the latest of equally long ones. It is
 * marked as a part, so that it is shown next to the plan of the year but never rated against it.
 */
export const withPartsOfYears = (
  values: readonly EffectiveValue[],
  requested: readonly EffectiveValue[],
): EffectiveValue[] => {
  const all = new Map(requested.map((one) => [effectiveKey(one.indicatorId, one.unitId, one.period), one]));
  const parts = values.filter(({ value, period }) => value !== null && isShorter(period));
  for (const one of parts.sort((a, b) => (a.period < b.period ? 1 : -1))) {
    const madeOf = shareOfYear(one.period);
    const year = { ...one, period: one.period.slice(0, 4), madeOf, ofPart: one.period };
    const key = effectiveKey(one.indicatorId, one.unitId, year.period);
    const other = all.get(key);
    if (!other || (other.value !== null && shareOf(other) < shareOf(year))) all.set(key, year);
  }
  return [...all.values()];
};

const plain = { value: null, valueId: null, kind: null, reason: null, unitCount: 0, reportedAt: null };

/**
 * Computes a formula or a ratio of two indicators where an input was computed from shorter periods and no other value
 * exists.
 */
const compute = (
  calculation: Timed,
  all: ReadonlyMap<string, EffectiveValue>,
  made: ReadonlyMap<string, readonly EffectiveValue[]>,
): EffectiveValue[] => {
  const formula = formulaOf(calculation);
  if (!formula) return [];
  const refs = listRefs(formula);
  const cells = new Map<string, { unitId: string; period: string }>();
  for (const { indicatorId, yearsBack, periodsBack = 0 } of refs)
    for (const one of made.get(indicatorId) ?? []) {
      const period = shiftPeriod(one.period, yearsBack, periodsBack);
      if (period && !all.has(effectiveKey(calculation.id, one.unitId, period)))
        cells.set(`${one.unitId} ${period}`, { unitId: one.unitId, period });
    }
  return [...cells.values()].flatMap(({ unitId, period }): EffectiveValue[] => {
    const inputOf = (ref: (typeof refs)[number]) => {
      const then = shiftPeriod(period, -ref.yearsBack, -(ref.periodsBack ?? 0));
      return then === null ? undefined : all.get(effectiveKey(ref.indicatorId, unitId, then));
    };
    const inputs = refs.map(inputOf);
    if (!inputs.every((one) => one !== undefined)) return [];
    const isDefined = inputs.every(({ value }) => value !== null);
    const given = isDefined ? evaluateFormula(formula, (ref) => inputOf(ref)?.value ?? null) : null;
    const value = given && 'value' in given ? given.value : null;
    const isRatio = calculation.numeratorIndicatorId !== null;
    const input = (id: string | null) =>
      isRatio && id !== null ? (all.get(effectiveKey(id, unitId, period))?.value ?? null) : null;
    return [
      {
        ...plain,
        unitId,
        indicatorId: calculation.id,
        period,
        value,
        numerator: input(calculation.numeratorIndicatorId),
        denominator: input(calculation.denominatorIndicatorId),
        how: isRatio ? 'indicators' : 'formula',
        illustrative: inputs.some(({ illustrative }) => illustrative),
        reason: value !== null ? null : isDefined ? 'division_by_zero' : 'input_not_defined',
        madeOf: leastComplete(inputs.map(({ madeOf }) => madeOf)),
        inputs: inputs.flatMap(cellsOf),
      },
    ];
  });
};
