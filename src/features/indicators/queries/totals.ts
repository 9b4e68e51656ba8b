// Stored totals: over units along every hierarchy, and values computed from other indicators.
import { type Kysely, sql } from 'kysely';
import type { Database } from '../../../store/tables.ts';
import type { Value } from '../contract.ts';
import { MAIN_HIERARCHY, type TotalsByHierarchy } from '../rules/calculator.ts';
import type { NotDefined, Total, UnitFigure } from '../rules/totals.ts';
import { compareStanding } from '../rules.ts';
import { selectValues, type ValueFilter } from './values.ts';

type Db = Kysely<Database>;

const columns = [
  'hierarchy_id',
  'period',
  'unit_id',
  'how',
  'total',
  'reason',
  'numerator',
  'denominator',
  'unit_count',
  'latest_at',
  'latest_unit',
] as const;
type Row = {
  how: string;
  total: string | null;
  reason: string | null;
  numerator: string | null;
  denominator: string | null;
  unit_count: number;
  latest_at: string | null;
  latest_unit: string | null;
};
const toTotal = (row: Row): Total => ({
  total: row.total,
  numerator: row.numerator,
  denominator: row.denominator,
  unitCount: row.unit_count,
  how: row.how as Total['how'],
  reason: row.reason as NotDefined | null,
  latest: row.latest_at && row.latest_unit ? { at: row.latest_at, unitId: row.latest_unit } : null,
});

/** All stored totals of an indicator. */
export const listStoredTotals = async (
  db: Db,
  bodyId: string,
  indicatorId: string,
): Promise<TotalsByHierarchy> => {
  const rows = await db
    .selectFrom('unit_total')
    .select(columns)
    .where('body_id', '=', bodyId)
    .where('indicator_id', '=', indicatorId)
    .execute();
  const totals: TotalsByHierarchy = new Map();
  for (const row of rows) {
    const periods = totals.get(row.hierarchy_id) ?? new Map<string, Map<string, Total>>();
    const units = periods.get(row.period) ?? new Map<string, Total>();
    totals.set(row.hierarchy_id, periods.set(row.period, units.set(row.unit_id, toTotal(row))));
  }
  return totals;
};

/** The stored totals of these units: those of the hierarchy, else those of the main one. */
export const listTotals = async (
  db: Db,
  { indicatorId, period, hierarchyId }: { indicatorId: string; period: string; hierarchyId: string },
  unitIds: readonly string[],
): Promise<Map<string, Total>> => {
  const rows = await db
    .selectFrom('unit_total')
    .select(columns)
    .where('indicator_id', '=', indicatorId)
    .where('period', '=', period)
    .where('hierarchy_id', 'in', [hierarchyId, MAIN_HIERARCHY])
    .where(sql<boolean>`unit_id = any(${unitIds}::uuid[])`)
    .orderBy((e) => e('hierarchy_id', '=', hierarchyId))
    .execute();
  return new Map(rows.map((row) => [row.unit_id, toTotal(row)]));
};

/** Periods in which the unit has any computed value. */
export const listTotalPeriods = async (
  db: Db,
  indicatorId: string,
  hierarchyId: string,
  unitId: string,
): Promise<string[]> =>
  (
    await db
      .selectFrom('unit_total')
      .select('period')
      .distinct()
      .where('indicator_id', '=', indicatorId)
      .where('hierarchy_id', 'in', [hierarchyId, MAIN_HIERARCHY])
      .where('unit_id', '=', unitId)
      .execute()
  ).map(({ period }) => period);

export type BestFigure = Value & UnitFigure;

/** The current figure of each unit and period, without forecasts and reasons. */
export const listBestFigures = async (db: Db, filter: ValueFilter): Promise<BestFigure[]> => {
  const best = new Map<string, BestFigure>();
  for (const { value, ...rest } of await selectValues(db, filter)) {
    if (rest.kind === 'forecast' || value === null) continue;
    const figure = { ...rest, value };
    const key = `${rest.indicatorId} ${rest.unit.id} ${rest.period}`;
    const other = best.get(key);
    if (!other || compareStanding(figure, other) < 0) best.set(key, figure);
  }
  return [...best.values()];
};

/**
 * Keys "indicator period" with an illustrative figure, current or superseded: values computed from them are
 * illustrative too.
 */
export const listIllustrative = async (
  db: Db,
  {
    indicatorIds,
    periods,
    asKnownAt,
  }: { indicatorIds?: readonly string[]; periods?: readonly string[]; asKnownAt?: string },
): Promise<Set<string>> => {
  const { rows } = await sql<{ key: string }>`
    select distinct indicator_id || ' ' || period as key from indicator_value
    where body_id = plenum_body() and illustrative and value is not null
      ${indicatorIds ? sql`and indicator_id = any(cast(${indicatorIds} as uuid[]))` : sql``}
      ${periods ? sql`and period = any(cast(${periods} as text[]))` : sql``}
      ${
        asKnownAt
          ? sql`and reported_at <= ${asKnownAt} and (superseded_at is null or superseded_at > ${asKnownAt})`
          : sql`and superseded_at is null`
      }`.execute(db);
  return new Set(rows.map(({ key }) => key));
};

/** The sums over the units below these, along the main hierarchy, whether or not they have figures of their own. */
export const listUnitSums = async (
  db: Db,
  cells: { indicatorIds: readonly string[]; unitIds: readonly string[]; periods: readonly string[] },
) =>
  (
    await sql<{ indicatorId: string; unitId: string; period: string; total: string; unitCount: number }>`
      select t.indicator_id as "indicatorId", t.unit_id as "unitId", t.period, t.total, t.unit_count as "unitCount"
      from unit_total t join indicator i on i.body_id = t.body_id and i.id = t.indicator_id and i.unit_aggregation = 'sum'
      where t.body_id = plenum_body() and t.hierarchy_id = main_hierarchy() and t.how = 'units' and t.total is not null
        and t.indicator_id = any(cast(${cells.indicatorIds} as uuid[])) and t.unit_id = any(cast(${cells.unitIds} as uuid[]))
        and t.period = any(cast(${cells.periods} as text[]))`.execute(db)
  ).rows;
