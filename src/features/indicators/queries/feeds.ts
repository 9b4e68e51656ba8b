// Indicators whose figures are computed from other records, and what is stored for them.
import { type Kysely, sql } from 'kysely';
import type { Database } from '../../../store/tables.ts';
import type { Indicator } from '../contract.ts';
import type { StoredFigure } from '../rules/feed.ts';
import { selectIndicators } from './catalogue.ts';

type Db = Kysely<Database>;

export const listFedIndicators = async (db: Db, feeds: readonly string[]): Promise<Indicator[]> => {
  const rows = await db.selectFrom('indicator').select('id').where('feed', 'in', feeds).execute();
  return rows.length ? selectIndicators(db, { ids: rows.map(({ id }) => id) }) : [];
};

export const setFeed = async (db: Db, indicatorId: string, feed: string | null): Promise<void> => {
  await db.updateTable('indicator').set({ feed }).where('id', '=', indicatorId).execute();
};

/** The current versions of a year and of its parts. */
export const listStoredFigures = async (
  db: Db,
  indicatorIds: readonly string[],
  year: number,
): Promise<StoredFigure[]> => {
  const { rows } = await sql<StoredFigure>`
    select v.indicator_id as "indicatorId", v.unit_id as "unitId", v.period, v.kind, v.vintage, v.value, v.numerator,
      v.denominator, v.note, v.illustrative, v.source_page is not null as "isComputed",
      exists (select from value_lock l where l.body_id = v.body_id and l.indicator_id = v.indicator_id
        and l.unit_id = v.unit_id and l.period = v.period) as "isLocked"
    from indicator_value v
    where v.body_id = plenum_body() and v.indicator_id = any(cast(${indicatorIds} as uuid[]))
      and (v.period = ${String(year)} or v.period like ${`${year}-%`}) and v.superseded_at is null`.execute(
    db,
  );
  return rows;
};
