// The rows from which rules/coverage.ts computes which units a total covers.
//
// The embedded database often has no statistics, and then joins these tables by nested scans of the whole body. The
// queries therefore avoid joins: they filter by lists, or look up single rows in subqueries fenced by `offset 0`.
import { type Kysely, sql } from 'kysely';
import type { Database } from '../../../store/tables.ts';
import type { Child, Roles } from '../rules/coverage.ts';
import type { Cell } from '../rules/year-figures.ts';

type Db = Kysely<Database>;

const anyId = (ids: readonly string[]) => sql`any(cast(${ids} as uuid[]))`;
const anyText = (texts: readonly string[]) => sql`any(cast(${texts} as text[]))`;
const records = (all: readonly object[]) =>
  sql`jsonb_to_recordset(cast(cast(${JSON.stringify(all)} as text) as jsonb))`;

const isFigure = sql`v.superseded_at is null and v.kind <> 'forecast' and v.value is not null`;
const isTotal = sql`t.body_id = plenum_body() and t.hierarchy_id = main_hierarchy() and t.how = 'units'`;

export type StoredTotal = Cell & { unitCount: number; hasDues: boolean; aggregation: string };

/** `hasDues`: a child of the unit has a due date for the period. */
export const listStoredTotals = async (
  db: Db,
  cells: { indicatorIds: readonly string[]; unitIds: readonly string[]; periods: readonly string[] },
): Promise<StoredTotal[]> => {
  if (cells.unitIds.length === 0) return [];
  const due = sql`
    select from report_due d where d.body_id = t.body_id and d.period = t.period and d.indicator_id = t.indicator_id`;
  const { rows } = await sql<StoredTotal>`
    select t.indicator_id as "indicatorId", t.unit_id as "unitId", t.period, t.unit_count as "unitCount",
      (select i.unit_aggregation from indicator i where i.body_id = t.body_id and i.id = t.indicator_id) as aggregation,
      exists (${due} offset 0) and exists (
        select from org_unit o where o.body_id = t.body_id and o.parent_id = t.unit_id
          and exists (${due} and d.unit_id = o.id offset 0) offset 0) as "hasDues"
    from unit_total t
    where ${isTotal} and t.indicator_id = ${anyId(cells.indicatorIds)} and t.period = ${anyText(cells.periods)}
      and t.unit_id = ${anyId(cells.unitIds)}`.execute(db);
  return rows;
};

/** By parent, for the whole body. */
export const mapChildren = async (db: Db): Promise<Map<string, Child[]>> => {
  const { rows } = await sql<Omit<Child, 'id'> & { parentId: string; ids: string[] }>`
    select parent_id as "parentId", kind, valid_from::text as "validFrom", valid_to::text as "validTo", json_agg(id) as ids
    from org_unit where body_id = plenum_body() and parent_id is not null
    group by parent_id, kind, valid_from, valid_to`.execute(db);
  const children = new Map<string, Child[]>();
  for (const { parentId, ids, ...alike } of rows)
    children.getOrInsert(parentId, []).push(...ids.map((id) => ({ id, ...alike })));
  return children;
};

/**
 * The roles of the units below these totals, by indicator and year, separated by a space. Last year's figures count only
 * if they added up to the parent's own figure, because that total may have been partial as well.
 */
export const mapRoles = async (db: Db, totals: readonly StoredTotal[]): Promise<Map<string, Roles>> => {
  const roles = new Map<string, Roles>();
  if (totals.length === 0) return roles;
  const yearOf = ({ period }: Cell) => period.slice(0, 4);
  const indicators = anyId([...new Set(totals.map(({ indicatorId }) => indicatorId))]);
  const years = [...new Set(totals.map(yearOf))];
  const sums = new Map(
    totals
      .filter(({ aggregation }) => aggregation === 'sum')
      .map((one) => [
        `${one.indicatorId} ${one.unitId} ${yearOf(one)}`,
        {
          indicator_id: one.indicatorId,
          unit_id: one.unitId,
          year: yearOf(one),
          last_year: String(Number(yearOf(one)) - 1),
        },
      ]),
  );
  const lastFigure = (unit: string) => sql`
    from indicator_value v where v.body_id = plenum_body() and v.indicator_id = c.indicator_id
      and v.unit_id = ${sql.ref(unit)} and v.period = c.last_year and ${isFigure}`;
  const lastTotal = (unit: string) => sql`
    from unit_total t where ${isTotal} and t.indicator_id = c.indicator_id and t.unit_id = ${sql.ref(unit)}
      and t.period = c.last_year`;
  const { rows } = await sql<{ key: string; role: keyof Roles; ids: string[] }>`
    with added_up as materialized (
      select * from ${records([...sums.values()])} as c (indicator_id uuid, unit_id uuid, year text, last_year text)
      where exists (
        select ${lastFigure('c.unit_id')}
          and abs(v.value - (select t.total ${lastTotal('c.unit_id')})) <= abs(v.value) / 100 offset 0))
    select indicator_id || ' ' || year as key, role, json_agg(id) as ids from (
      select distinct 'due' as role, indicator_id, left(period, 4) as year, unit_id as id from report_due
      where body_id = plenum_body() and indicator_id = ${indicators} and left(period, 4) = ${anyText(years)}
      union all
      select 'plan', indicator_id, period, unit_id from unit_plan
      where body_id = plenum_body() and indicator_id = ${indicators} and period = ${anyText(years)}
        and superseded_at is null and value is not null
      union all
      select 'owner', id, unnest(cast(${years} as text[])), owner_unit_id from indicator
      where body_id = plenum_body() and id = ${indicators} and owner_unit_id is not null
      union all
      select 'owner', indicator_id, left(period, 4), owner_unit_id from target
      where body_id = plenum_body() and indicator_id = ${indicators} and owner_unit_id is not null
      union all
      select 'last_year', c.indicator_id, c.year, o.id from added_up c
      cross join lateral (select id from org_unit where body_id = plenum_body() and parent_id = c.unit_id offset 0) o
      where exists (select ${lastFigure('o.id')} offset 0) or exists (select ${lastTotal('o.id')} offset 0)) r
    group by 1, 2`.execute(db);
  for (const { key, role, ids } of rows) roles.set(key, { ...roles.get(key), [role]: new Set(ids) });
  return roles;
};

export type Reported = Cell & {
  id: string;
  /** Null: it is no figure, but a forecast or a reason. */
  place: number | null;
  isEstimate: boolean;
  hasPassage: boolean;
  hasReason: boolean;
};

/**
 * The current values of each list of units in its periods. With `notable` also those of any unit that gave a reason in one
 * of `periods`, or has an estimate or a figure from a document in one of `tracedPeriods`. A value can occur twice.
 */
export const listReported = async (
  db: Db,
  indicatorIds: readonly string[],
  wanted: readonly { unitIds: readonly string[]; periods: readonly string[] }[],
  notable?: { periods: readonly string[]; tracedPeriods: readonly string[] },
): Promise<Reported[]> => {
  const current = sql`select * from indicator_value v where v.body_id = plenum_body() and v.superseded_at is null`;
  const ofWanted = wanted.map(
    ({ unitIds, periods }) => sql`
      ${current} and v.indicator_id = ${anyId(indicatorIds)} and v.unit_id = ${anyId(unitIds)} and v.period = ${anyText(periods)}`,
  );
  // The condition repeats that of the index `indicator_value_notable`.
  const ofOthers =
    notable &&
    sql`union all
      select v.* from (
        select distinct indicator_id, unit_id, period from indicator_value
        where body_id = plenum_body() and indicator_id = ${anyId(indicatorIds)} and period = ${anyText(notable.periods)}
          and superseded_at is null and (value is null or kind = 'estimate' or vintage = 'estimate' or source_start is not null)
          and (value is null or period = ${anyText(notable.tracedPeriods)})) n
      cross join lateral (
        ${current} and v.indicator_id = n.indicator_id and v.unit_id = n.unit_id and v.period = n.period offset 0) v`;
  const { rows } = await sql<{
    all: [string, string, string, string, number | null, boolean, boolean, boolean][] | null;
  }>`
    select json_agg(json_build_array(indicator_id, unit_id, period, id,
      case when ${isFigure} then figure_place(vintage, kind) end, 'estimate' in (kind, vintage), source_start is not null,
      coalesce(no_figure_reason <> 'not_yet_available', false))) as "all"
    from (${sql.join(ofWanted, sql` union all `)} ${ofOthers ?? sql``}) v`.execute(db);
  return (rows[0]?.all ?? []).map(
    ([indicatorId, unitId, period, id, place, isEstimate, hasPassage, hasReason]) => ({
      indicatorId,
      unitId,
      period,
      id,
      place,
      isEstimate,
      hasPassage,
      hasReason,
    }),
  );
};
