// Queries for the entry grid, from the current versions and the stored totals.
import { type Kysely, sql } from 'kysely';
import type { Kind, Vintage } from '../../../kernel/figures.ts';
import type { Words } from '../../../kernel/problem.ts';
import { UNIT_KINDS } from '../../../kernel/unit-kinds.ts';
import type { Database } from '../../../store/tables.ts';

type Db = Kysely<Database>;
export type Place = { indicatorId: string; unitId: string; period: string };

const uuids = (ids: readonly string[]) => sql`any(cast(${[...ids]} as uuid[]))`;
const texts = (all: readonly string[]) => sql`any(cast(${[...all]} as text[]))`;

/** Direct child units that existed at any time in the date range, by type and code. */
export const listUnitsBelow = async (db: Db, unitId: string, { from, to }: { from: string; to: string }) =>
  db
    .selectFrom('org_unit')
    .select(['id', 'code', 'name', 'short_name as shortName'])
    .where('parent_id', '=', unitId)
    .where('valid_from', '<=', to)
    .where((e) => e.or([e('valid_to', 'is', null), e('valid_to', '>', from)]))
    .orderBy(sql`array_position(cast(${[...UNIT_KINDS]} as text[]), kind)`)
    .orderBy('code')
    .execute();

type CellValue = Place & {
  value: string | null;
  noFigureReason: string | null;
  version: number;
  /** Plausibility warnings. */
  warnings: Words[] | null;
};

export const listCellValues = async (
  db: Db,
  units: readonly string[],
  periods: readonly string[],
  { kind, vintage }: { kind: string; vintage: string },
): Promise<CellValue[]> =>
  (
    await sql<CellValue>`
      select v.indicator_id as "indicatorId", v.unit_id as "unitId", v.period, v.value, v.no_figure_reason as "noFigureReason", v.version,
        case when v.reason is null then v.warnings end as warnings
      from indicator_value v
      where v.body_id = plenum_body() and v.unit_id = ${uuids(units)} and v.period = ${texts(periods)}
        and v.kind = ${kind} and v.vintage = ${vintage} and v.superseded_at is null`.execute(db)
  ).rows;

export type Sort = { kind: Kind; vintage: Vintage };
type Figure = Place & Sort & { value: string };

/** The current figure of each cell, without forecasts and cells that have a reason instead of a figure. */
export const listCurrentValues = async (
  db: Db,
  units: readonly string[],
  periods: readonly string[],
): Promise<Figure[]> =>
  (
    await sql<Figure>`
      select distinct on (v.indicator_id, v.unit_id, v.period)
        v.indicator_id as "indicatorId", v.unit_id as "unitId", v.period, v.value, v.kind, v.vintage
      from indicator_value v
      where v.body_id = plenum_body() and v.unit_id = ${uuids(units)} and v.period = ${texts(periods)}
        and v.superseded_at is null and v.kind <> 'forecast' and v.value is not null and v.source_page is null
      -- The order of compareStanding() in features/indicators/rules.ts.
      order by v.indicator_id, v.unit_id, v.period,
        array_position('{final,provisional,estimate}', v.vintage), array_position('{actual,estimate}', v.kind)`.execute(
      db,
    )
  ).rows;

/**
 * The kind and vintage of most figures of a period. A period without figures takes the kind of the other periods of
 * the year, with the least firm vintage. Null where there is none.
 */
export const findUsualSort = async (
  db: Db,
  units: readonly string[],
  period: string,
  beside: readonly string[],
): Promise<Sort | null> =>
  (
    await sql<Sort>`
      select v.kind, case when v.period = ${period} then v.vintage else 'estimate' end as vintage, v.period = ${period} as "isOwn"
      from indicator_value v
      where v.body_id = plenum_body() and v.unit_id = ${uuids(units)} and v.period = ${texts([period, ...beside])}
        and v.superseded_at is null and v.kind <> 'forecast' and v.value is not null and v.source_page is null
      group by 1, 2, 3
      order by 3 desc, count(*) desc, max(v.reported_at) desc limit 1`.execute(db)
  ).rows[0] ?? null;

type Total = Place & { value: string | null; how: 'units' | 'indicators' | 'formula' };

/**
 * Computed values of the units: totals of their child units in the main hierarchy, or results of formulas; null: not
 * defined.
 */
export const listUnitTotals = async (
  db: Db,
  units: readonly string[],
  periods: readonly string[],
): Promise<Total[]> =>
  (
    await sql<Total>`
      select indicator_id as "indicatorId", unit_id as "unitId", period, total as value, how from unit_total
      where body_id = plenum_body() and unit_id = ${uuids(units)} and period = ${texts(periods)}
        and hierarchy_id = '00000000-0000-0000-0000-000000000000'`.execute(db)
  ).rows;

/** Figures whose report awaits a decision or was accepted, which cannot be changed. */
export const listLocks = async (
  db: Db,
  units: readonly string[],
  periods: readonly string[],
): Promise<(Place & { isAccepted: boolean })[]> =>
  (
    await sql<Place & { isAccepted: boolean }>`
      select indicator_id as "indicatorId", unit_id as "unitId", period, is_accepted as "isAccepted" from value_lock
      where body_id = plenum_body() and unit_id = ${uuids(units)} and period = ${texts(periods)}`.execute(db)
  ).rows;

/** Due figures for which there is neither a figure nor a reason. */
export const listOpenDues = async (
  db: Db,
  units: readonly string[],
  periods: readonly string[],
): Promise<(Place & { dueOn: string })[]> =>
  (
    await sql<Place & { dueOn: string }>`
      select d.indicator_id as "indicatorId", d.unit_id as "unitId", d.period, d.due_on as "dueOn" from report_due d
      where d.body_id = plenum_body() and d.unit_id = ${uuids(units)} and d.period = ${texts(periods)} and not exists (
        select from indicator_value v where v.body_id = d.body_id and v.indicator_id = d.indicator_id
          and v.unit_id = d.unit_id and v.period = d.period)`.execute(db)
  ).rows;
