// Current values of units and periods, including years computed from shorter periods; now, or as known at a moment.

import type { Kysely } from 'kysely';
import { mustGet } from '../../../kernel/must-get.ts';
import type { Database } from '../../../store/tables.ts';
import { inOrder, MAIN_HIERARCHY, openCalculator } from '../rules/calculator.ts';
import { periodsWithin } from '../rules/longer-period.ts';
import { hasFormula, neededFor, periodsBack } from '../rules/needed.ts';
import type { Total } from '../rules/totals.ts';
import {
  type EffectiveValue,
  effectiveKey,
  type Timed,
  withInputs,
  withLonger,
  withPartsOfYears,
} from '../rules/year-figures.ts';
import { listCalculations, listFiguresByPeriod, listLinks, listPlaces } from './calculation-inputs.ts';
import { listStoredValues, type StoredValueFilter } from './stored-values.ts';
import { listBestFigures, listIllustrative } from './totals.ts';

type Db = Kysely<Database>;
type Filter = StoredValueFilter & { bodyId: string; asKnownAt?: string };

/** As reported or stored; nothing is computed from shorter periods. */
export const listEffectiveValues = async (
  db: Db,
  { asKnownAt, ...filter }: Filter,
): Promise<EffectiveValue[]> => {
  if (filter.unitIds.length === 0 || filter.indicatorIds?.length === 0) return [];
  if (!asKnownAt) return listStoredValues(db, filter);
  return listKnownEffectiveValues(db, { ...filter, asKnownAt });
};

/**
 * Includes every year, and each requested period, that can be computed from shorter ones where no other value exists.
 * `partsOfYears`: where none can be computed, returns the longest part, marked as such; only for showing a figure
 * next to the plan of the year. `onlyOwn`: ignores totals over units and the stored results of formulas.
 */
export const listYearValues = async (
  db: Db,
  {
    partsOfYears = false,
    onlyOwn = false,
    ...filter
  }: Filter & { partsOfYears?: boolean; onlyOwn?: boolean },
): Promise<EffectiveValue[]> => {
  if (filter.unitIds.length === 0 || filter.indicatorIds?.length === 0) return [];
  const calculations = await mapCalculations(db, filter);
  const wantedIds = filter.indicatorIds ? new Set(filter.indicatorIds) : null;
  const needed = neededFor(
    calculations,
    filter.indicatorIds ?? [...calculations.keys()].filter((id) => hasFormula(mustGet(calculations, id))),
  );
  const within = (codes: readonly string[]) => [...new Set([...codes, ...codes.flatMap(periodsWithin)])];
  const values = await listEffectiveValues(db, {
    ...filter,
    ...(wantedIds && { indicatorIds: [...new Set([...wantedIds, ...needed.keys()])] }),
    ...(filter.periods && { periods: within(filter.periods) }),
  });
  // Formulas may use the previous year, but only of their inputs.
  const steps = Math.max(0, ...needed.values());
  const periods = filter.periods ?? [];
  const before = periodsBack(periods, steps, calculations.values()).filter((code) => !periods.includes(code));
  const inputIds = [...needed].flatMap(([id, away]) => (away > 0 ? [id] : []));
  if (before.length && inputIds.length)
    values.push(
      ...(
        await listEffectiveValues(db, { ...filter, indicatorIds: inputIds, periods: within(before) })
      ).filter(({ period }) => !within(periods).includes(period)),
    );
  const wanted = filter.periods && new Set(filter.periods);
  const used = onlyOwn ? values.filter(({ how }) => how === 'own') : withInputs(values, calculations);
  const all = withLonger(used, calculations, [...periods, ...before]);
  return (partsOfYears ? withPartsOfYears(used, all) : all).filter(
    ({ indicatorId, period }) =>
      (!wantedIds || wantedIds.has(indicatorId)) && (!wanted || wanted.has(period)),
  );
};

const mapCalculations = async (db: Db, { bodyId, asKnownAt }: Filter): Promise<Map<string, Timed>> =>
  new Map(
    (await listCalculations(db, bodyId, asKnownAt)).map((calculation) => [calculation.id, calculation]),
  );

type Known = Filter & { asKnownAt: string };

/**
 * The totals as known at a moment, by hierarchy, computed from the versions, unit structure, memberships and
 * indicator definitions of that moment.
 */
export const computeKnownTotals = async (
  db: Db,
  {
    bodyId,
    asKnownAt,
    indicatorIds,
    periods,
  }: Pick<Known, 'bodyId' | 'asKnownAt' | 'indicatorIds' | 'periods'>,
) => {
  const calculations = new Map(
    (await listCalculations(db, bodyId, asKnownAt)).map((calculation) => [calculation.id, calculation]),
  );
  const needed = neededFor(calculations, indicatorIds ?? [...calculations.keys()]);
  const calculator = openCalculator(
    await listLinks(db, bodyId, asKnownAt),
    await listPlaces(db, bodyId, asKnownAt),
  );
  const totals = new Map<string, ReturnType<typeof calculator.compute>>();
  for (const calculation of inOrder([...calculations.values()].filter(({ id }) => needed.has(id)))) {
    const figures = await listFiguresByPeriod(db, bodyId, calculation.id, {
      ...(periods && {
        periods: periodsBack(periods, mustGet(needed, calculation.id), calculations.values()),
      }),
      asKnownAt,
    });
    totals.set(calculation.id, calculator.compute(calculation, figures, true));
  }
  return totals;
};

const listKnownEffectiveValues = async (db: Db, filter: Known): Promise<EffectiveValue[]> => {
  const { unitIds, hierarchyId, asKnownAt, indicatorIds, periods } = filter;
  const shown = new Set(unitIds);
  const all = new Map<string, EffectiveValue>();
  const put = (one: EffectiveValue) => all.set(effectiveKey(one.indicatorId, one.unitId, one.period), one);
  const known = await computeKnownTotals(db, filter);
  const illustrative = await listIllustrative(db, filter);
  const isIllustrative = (indicatorId: string, period: string) =>
    illustrative.has(`${indicatorId} ${period}`);
  for (const [indicatorId, totals] of known)
    if (!indicatorIds || indicatorIds.includes(indicatorId))
      for (const hierarchy of new Set([MAIN_HIERARCHY, hierarchyId]))
        for (const [period, units] of totals.get(hierarchy) ?? [])
          if (!periods || periods.includes(period))
            for (const [unitId, total] of units)
              if (shown.has(unitId))
                put({
                  ...ofTotal(indicatorId, unitId, period, total),
                  illustrative: isIllustrative(indicatorId, period),
                });
  const own = await listBestFigures(db, {
    unitIds,
    ...(indicatorIds && { indicatorIds }),
    ...(periods && { periods }),
    asKnownOn: asKnownAt,
  });
  for (const { id, unit, ...figure } of own)
    put({ ...figure, valueId: id, unitId: unit.id, how: 'own', reason: null, unitCount: 1, madeOf: null });
  return [...all.values()];
};

const ofTotal = (
  indicatorId: string,
  unitId: string,
  period: string,
  total: Total,
): Omit<EffectiveValue, 'illustrative'> => ({
  indicatorId,
  unitId,
  period,
  value: total.total,
  numerator: total.numerator,
  denominator: total.denominator,
  how: total.how,
  reason: total.reason,
  unitCount: total.unitCount,
  reportedAt: total.latest?.at ?? null,
  valueId: null,
  kind: null,
  madeOf: null,
});
