import { mustGet } from '../../../kernel/must-get.ts';
import { notFound } from '../../../kernel/problem.ts';
import type { Context } from '../../../store/context.ts';
import type { Verb } from '../../slice.ts';
import type { BreakdownFields, NamedRef } from '../contract/indicator.ts';
import type { contract, Indicator } from '../contract.ts';
import { listBreakdowns, selectDimensions } from '../queries/breakdowns.ts';
import { getIndicatorRow, selectIndicators, toRef } from '../queries/catalogue.ts';
import { listYearValues } from '../queries/effective-values.ts';
import { listEffectiveValuesAt, listPeriodsWithValues, placeKey } from '../queries/effective-values-at.ts';
import { listInputIds, listReaders } from '../queries/formulas.ts';
import { listRules } from '../queries/rules.ts';
import { traceFigures } from '../queries/trace-figures.ts';
import { findUnits, getRootUnit, listUnitsWithValues } from '../queries/units.ts';
import { listBestValues, selectValues } from '../queries/values.ts';
import { MAIN_HIERARCHY } from '../rules/calculator.ts';
import { comparePeriods } from '../rules.ts';
import { toMadePoint, toPoint } from './series-points.ts';

const toNamed = ({ id, code, nameVi }: { id: string; code: string; nameVi: string }) => ({
  id,
  code,
  nameVi,
});

/** The indicator's relations in the catalogue. */
const showLinks = async (db: Context['db'], id: string, unitId: string) => {
  const inputIds = await listInputIds(db, id);
  const breakdowns = await listBreakdowns(db, id);
  const dimensionIds = breakdowns.map(({ dimensionId }) => dimensionId);
  const dimensions = new Map((await selectDimensions(db, dimensionIds)).map((one) => [one.id, one]));
  const parts = breakdowns.length ? await selectIndicators(db, { partOfId: id }) : [];
  return {
    rules: (await listRules(db, [id])).map(({ tree, indicatorId, ...rule }) => rule),
    inputs: (await selectIndicators(db, { ids: inputIds })).map(toNamed),
    usedIn: (await listReaders(db, id)).map((reader) => ({ ...toNamed(reader), how: reader.how })),
    breakdowns: await Promise.all(
      breakdowns.map((breakdown) => {
        const dimension = mustGet(dimensions, breakdown.dimensionId);
        const members = dimension.members.flatMap((member) => {
          const part = parts.find(({ partOf }) => partOf?.member.id === member.id);
          return part ? [{ part, member }] : [];
        });
        return showBreakdown(db, id, unitId, { ...breakdown, dimension: toNamed(dimension) }, members);
      }),
    ),
  };
};

const showBreakdown = async (
  db: Context['db'],
  id: string,
  unitId: string,
  breakdown: BreakdownFields & { dimension: NamedRef },
  members: { part: Indicator; member: NamedRef }[],
) => {
  const partIds = members.map(({ part }) => part.id);
  const periods = (await listPeriodsWithValues(db, partIds, unitId)).map(({ period }) => period);
  const period = periods.sort(comparePeriods).at(-1) ?? null;
  const places = period ? [id, ...partIds].map((indicatorId) => ({ indicatorId, unitId, period })) : [];
  const values = await listEffectiveValuesAt(db, places);
  const figureOf = (indicatorId: string) =>
    (period && values.get(placeKey({ indicatorId, unitId, period }))) || null;
  return {
    ...breakdown,
    period,
    whole: figureOf(id),
    parts: members.map(({ part, member }) => ({
      ...toRef(part),
      member: toNamed(member),
      value: figureOf(part.id),
    })),
  };
};

export const getIndicator: Verb<typeof contract.getIndicator> = async ({ db, body }, { id, unitId }) => {
  const indicator = await getIndicatorRow(db, id);
  const unit = unitId ? (await findUnits(db, [unitId])).get(unitId) : await getRootUnit(db);
  if (!unit) throw notFound({ vi: 'đơn vị này', en: 'unit' });
  const values = await selectValues(db, { indicatorIds: [id], unitId: unit.id });
  const best = await listBestValues(db, { indicatorIds: [id], unitId: unit.id });
  const reported = new Set(best.map(({ period }) => period));
  const made = (
    await listYearValues(db, {
      bodyId: body.id,
      indicatorIds: [id],
      unitIds: [unit.id],
      hierarchyId: MAIN_HIERARCHY,
    })
  ).filter(({ period }) => !reported.has(period));
  const points = (await traceFigures(db, made)).map((one) => toMadePoint(one, one.owing));
  return {
    ...indicator,
    unitShown: { id: unit.id, code: unit.code, name: unit.name },
    unitsWithValues: await listUnitsWithValues(db, id),
    series: [...best.map(toPoint), ...points].sort((a, b) => comparePeriods(a.period, b.period)),
    values: values.sort((a, b) => comparePeriods(b.period, a.period)),
    ...(await showLinks(db, id, unit.id)),
  };
};
