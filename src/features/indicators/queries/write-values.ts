// Writes figures in bulk: one statement closes the previous versions, one inserts the new ones.
import { type Kysely, sql } from 'kysely';
import type { Stated } from '../../../kernel/figures.ts';
import type { Words } from '../../../kernel/problem.ts';
import type { Database } from '../../../store/tables.ts';

type Db = Kysely<Database>;
type Cell = { indicatorId: string; unitId: string; period: string; kind: string; vintage: string };
export const cellKey = (cell: Cell): string =>
  [cell.indicatorId, cell.unitId, cell.period, cell.kind, cell.vintage].join(' ');

export type CurrentValue = Cell & {
  id: string;
  version: number;
  value: string | null;
  noFigureReason: string | null;
  numerator: string | null;
  denominator: string | null;
  note: string | null;
  illustrative: boolean;
  stated: Stated[];
  documentId: string | null;
  start: number | null;
  sourcePage: string | null;
  reportedAt: string;
  reportedByName: string | null;
  /** Has a plausibility warning without a reason. */
  isOdd: boolean;
};

/**
 * PostgreSQL parses array literals several times faster than JSON. Only for values that need no quotes: ids, periods,
 * decimals, our own keywords.
 */
const listOf = (items: readonly (string | number | null)[]): string =>
  `{${items.map((item) => item ?? 'null').join(',')}}`;
const cellsOf = (cells: readonly Cell[]) => {
  const list = (field: keyof Cell) => listOf(cells.map((cell) => cell[field]));
  return sql`unnest(cast(${list('indicatorId')} as uuid[]), cast(${list('unitId')} as uuid[]), cast(${list('period')} as text[]),
    cast(${list('kind')} as text[]), cast(${list('vintage')} as text[]))`;
};

/** Locks the current versions of these cells until the transaction ends, and returns them by cellKey. */
export const lockCurrentValues = async (
  db: Db,
  cells: readonly Cell[],
): Promise<Map<string, CurrentValue>> => {
  const { rows } = await sql<CurrentValue>`
    select v.id, v.indicator_id as "indicatorId", v.unit_id as "unitId", v.period, v.kind, v.vintage, v.version, v.value,
      v.no_figure_reason as "noFigureReason", v.numerator, v.denominator, v.note, v.illustrative, v.stated,
      v.source_document_id as "documentId", v.source_start as "start", v.source_page as "sourcePage",
      v.reported_at as "reportedAt",
      (select name from person p where p.body_id = v.body_id and p.id = v.reported_by) as "reportedByName",
      v.warnings is not null and v.reason is null as "isOdd"
    from ${cellsOf(cells)} as c (indicator_id, unit_id, period, kind, vintage)
    join indicator_value v on v.body_id = plenum_body() and v.indicator_id = c.indicator_id and v.unit_id = c.unit_id
      and v.period = c.period and v.kind = c.kind and v.vintage = c.vintage and v.superseded_at is null
    order by v.id for no key update of v`.execute(db);
  return new Map(rows.map((row) => [cellKey(row), row]));
};

export type NewValue = Cell & {
  id: string;
  version: number;
  value: string | null;
  noFigureReason: string | null;
  numerator: string | null;
  denominator: string | null;
  stated: Stated[];
  note: string | null;
  reason: string | null;
  illustrative: boolean;
  warnings: Words[] | null;
  reportedBy: string | null;
  documentId: string | null;
  start: number | null;
  end: number | null;
  text: string | null;
  sourcePage: string | null;
};

/** Rarely used fields as one JSON text; null where all are empty. */
const restOf = (value: NewValue): string | null => {
  const { noFigureReason, numerator, denominator, note, reason, warnings, documentId, start, end, text } =
    value;
  const stated = value.stated.length ? value.stated : null;
  const illustrative = value.illustrative || null;
  const rest = {
    noFigureReason,
    numerator,
    denominator,
    note,
    reason,
    warnings,
    documentId,
    start,
    end,
    text,
    sourcePage: value.sourcePage,
  };
  return stated || illustrative || Object.values(rest).some((field) => field !== null)
    ? JSON.stringify({ ...rest, stated, illustrative }, (_, field: unknown) => field ?? undefined)
    : null;
};

/**
 * Closes the previous versions and inserts these; false, without writing anything, when one of those was closed in
 * the meantime.
 */
export const insertValues = async (
  db: Db,
  { bodyId, at }: { bodyId: string; at: string },
  values: readonly NewValue[],
  before: readonly string[],
): Promise<boolean> => {
  // Figures are passed as text and cast to numeric in the database, never through a float.
  const list = (field: 'id' | 'value' | 'version' | 'reportedBy') =>
    listOf(values.map((value) => value[field]));
  const result = await sql`
    with closed as (
      update indicator_value set superseded_at = greatest(cast(${at} as timestamptz), reported_at)
      where body_id = plenum_body() and id = any(cast(${listOf(before)} as uuid[])) and superseded_at is null returning 1),
    -- Counted, so that all of them are closed before the first new one meets the index of current versions.
    counted as (select count(*) as n from closed)
    insert into indicator_value (body_id, indicator_id, unit_id, period, kind, vintage, id, value, version, reported_by, reported_at,
      no_figure_reason, numerator, denominator, stated, note, reason, illustrative, warnings, source_document_id, source_start, source_end,
      source_text, source_page)
    select cast(${bodyId} as uuid), n.indicator_id, n.unit_id, n.period, n.kind, n.vintage, n.id, n.value, n.version, n.reported_by, cast(${at} as timestamptz),
      rest ->> 'noFigureReason', cast(rest ->> 'numerator' as numeric), cast(rest ->> 'denominator' as numeric),
      coalesce(rest -> 'stated', '[]'), rest ->> 'note', rest ->> 'reason', coalesce(cast(rest ->> 'illustrative' as boolean), false),
      rest -> 'warnings', cast(rest ->> 'documentId' as uuid), cast(rest ->> 'start' as integer), cast(rest ->> 'end' as integer), rest ->> 'text',
      rest ->> 'sourcePage'
    from counted cross join rows from (${cellsOf(values)},
      unnest(cast(${list('id')} as uuid[]), cast(${list('value')} as numeric[]), cast(${list('version')} as integer[]),
        cast(${list('reportedBy')} as uuid[]), cast(cast(${values.map(restOf)} as text[]) as jsonb[])))
      as n (indicator_id, unit_id, period, kind, vintage, id, value, version, reported_by, rest)
    where counted.n = ${before.length}`.execute(db);
  return Number(result.numAffectedRows ?? 0) === values.length;
};
