// Which of the units below it a total covers.
import { type Kysely, type RawBuilder, sql } from 'kysely';
import { daysOf, getPeriod } from '../../../kernel/period.ts';
import type { Database } from '../../../store/tables.ts';
import { type Cell, effectiveKey } from '../rules/year-figures.ts';

export type Coverage = {
  /** How many units are expected in the total, and have neither a figure nor a reason. */
  missing: number;
  /** The reported figures in the total; for a reported figure, itself. */
  valueIds: string[];
  hasEstimate: boolean;
  /** True if any of them was read from a passage of a document. */
  hasPassage: boolean;
};

const isFigure = sql`v.superseded_at is null and v.kind <> 'forecast' and v.value is not null`;

const ownValue = (unit: RawBuilder<unknown>, period: RawBuilder<unknown>) => sql`
  from indicator_value v
  where v.body_id = plenum_body() and v.indicator_id = c.indicator_id and v.unit_id = ${unit} and v.period = ${period}`;

const storedTotal = (unit: RawBuilder<unknown>, period: RawBuilder<unknown>) => sql`
  from unit_total t
  where t.body_id = plenum_body() and t.indicator_id = c.indicator_id and t.unit_id = ${unit} and t.period = ${period}
    and t.hierarchy_id = main_hierarchy() and t.how = 'units'`;

/**
 * By `effectiveKey`. Beside a unit that is in a total, its siblings of the same kind are expected too. Some figures exist
 * in a few units only (salt in coastal districts), so the first of these that names any sibling narrows them down: due
 * dates in the year, plans for the year, last year's figures. Last year counts only if it added up to the parent's own
 * figure, because it may have been partial as well.
 *
 * Without any of these, only territories expect their siblings, since one department usually reports for the whole body.
 * The exception is a figure read from the report of a department that is not responsible: it may be of its own administration.
 *
 * Nothing is missing where units below have due dates for this very period: `listOwing` counts those.
 */
export const mapCoverage = async (
  db: Kysely<Database>,
  all: readonly Cell[],
): Promise<Map<string, Coverage>> => {
  const byKey = new Map(all.map((one) => [effectiveKey(one.indicatorId, one.unitId, one.period), one]));
  if (byKey.size === 0) return new Map();
  const cells = [...byKey].map(([key, { indicatorId, unitId, period }]) => {
    const parsed = getPeriod(period);
    const [year, last_year] = [String(parsed.year), String(parsed.year - 1)];
    return {
      key,
      indicator_id: indicatorId,
      unit_id: unitId,
      period,
      year,
      last_year,
      last_day: daysOf(parsed).to,
    };
  });
  const [unit, parent] = [sql.ref('n.id'), sql.ref('n.parent_id')];
  const [period, lastYear] = [sql.ref('c.period'), sql.ref('c.last_year')];
  const { rows } = await sql<Coverage & { key: string }>`
    with recursive cell as (
      select * from jsonb_to_recordset(cast(cast(${JSON.stringify(cells)} as text) as jsonb))
        as c (key text, indicator_id uuid, unit_id uuid, period text, year text, last_year text, last_day date)),
    node (key, id, parent_id, kind, is_active) as (
      select key, unit_id, null::uuid, null::text, true from cell
      union
      select n.key, o.id, o.parent_id, o.kind, o.valid_from <= c.last_day and (o.valid_to is null or o.valid_to > c.last_day)
      from node n join cell c using (key)
      join org_unit o on o.body_id = plenum_body() and o.parent_id = n.id
      where exists (select ${storedTotal(unit, period)}) and not exists (select ${ownValue(unit, period)} and ${isFigure})),
    answered as materialized (
      select n.*, own.id as value_id, 'estimate' in (own.kind, own.vintage) as is_estimate, own.has_passage,
        own.id is not null or exists (select ${storedTotal(unit, period)}) as is_included
      from node n join cell c using (key)
      left join lateral (
        select v.id, v.kind, v.vintage, v.source_start is not null as has_passage ${ownValue(unit, period)} and ${isFigure}
        order by figure_place(v.vintage, v.kind) limit 1) own on true),
    sibling as (
      select n.key, n.parent_id, n.kind, n.is_included,
        n.kind in ('province', 'district', 'commune') or (n.has_passage and n.id is distinct from i.owner_unit_id and not exists (
          select from target t where t.body_id = plenum_body() and t.indicator_id = c.indicator_id and t.owner_unit_id = n.id
            and left(t.period, 4) = c.year)) as expects_siblings,
        not n.is_included and not exists (
          select ${ownValue(unit, period)} and v.superseded_at is null and v.no_figure_reason <> 'not_yet_available') as is_silent,
        case
          when exists (
            select from report_due d where d.body_id = plenum_body() and d.unit_id = n.id and d.indicator_id = c.indicator_id
              and left(d.period, 4) = c.year) then 1
          when exists (
            select from unit_plan p where p.body_id = plenum_body() and p.indicator_id = c.indicator_id and p.period = c.year
              and p.unit_id = n.id and p.superseded_at is null and p.value is not null) then 2
          when (exists (select ${ownValue(unit, lastYear)} and ${isFigure}) or exists (select ${storedTotal(unit, lastYear)}))
            and exists (
              select ${ownValue(parent, lastYear)} and ${isFigure} and i.unit_aggregation = 'sum'
                and abs(v.value - (select t.total ${storedTotal(parent, lastYear)})) <= abs(v.value) / 100) then 3
          else 4
        end as evidence
      from answered n join cell c using (key)
      join indicator i on i.body_id = plenum_body() and i.id = c.indicator_id and i.unit_aggregation <> 'last'
      where n.is_active and (n.key, n.parent_id, n.kind) in (
        select key, parent_id, kind from answered group by 1, 2, 3 having bool_or(is_included) and not bool_and(is_included))),
    missing as (
      select key, count(*) as units
      from (
        select *, min(evidence) over siblings as best, bool_or(expects_siblings) over siblings as expects_all
        from sibling window siblings as (partition by key, parent_id, kind)) s
      where is_silent and evidence = best and (best < 4 or expects_all) group by key),
    with_dues as (
      select n.key from node n join cell c using (key)
      join report_due d on d.body_id = plenum_body() and d.unit_id = n.id and d.indicator_id = c.indicator_id and d.period = c.period
      where n.parent_id is not null)
    select key, case when key in (select key from with_dues) then 0 else coalesce(min(m.units), 0)::int end as missing,
      coalesce(jsonb_agg(value_id order by id) filter (where value_id is not null), '[]') as "valueIds",
      coalesce(bool_or(is_estimate), false) as "hasEstimate", coalesce(bool_or(has_passage), false) as "hasPassage"
    from answered left join missing m using (key) group by key`.execute(db);
  return new Map(rows.map(({ key, ...coverage }) => [key, coverage]));
};
