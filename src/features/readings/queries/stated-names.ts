import { type Kysely, sql } from 'kysely';
import { fold } from '../../../kernel/folding.ts';
import type { Database } from '../../../store/tables.ts';
import { foldName } from '../rules.ts';
import { listForgotten } from './learned.ts';

const MOST_NAMES = 5;

/** By indicator, what documents have called its results of a whole year, most recent first, unless a user undid that link. */
export const listStatedNames = async (db: Kysely<Database>): Promise<Map<string, string[]>> => {
  const rows = await db
    .selectFrom('document_figure as f')
    .innerJoin('indicator as i', (join) =>
      join.onRef('i.body_id', '=', 'f.body_id').onRef('i.id', '=', 'f.subject_id'),
    )
    .select(['f.subject_id', 'f.name'])
    .where('f.kind', 'in', ['actual', 'estimate'])
    .where('f.withdrawn_at', 'is', null)
    .where('f.value', 'is not', null)
    .where('f.change', 'is distinct from', 'by')
    .where(sql`length(f.period)`, '=', 4)
    .groupBy(['f.subject_id', 'f.name'])
    .orderBy(sql`max(f.recorded_at)`, 'desc')
    .execute();
  const forgotten = await listForgotten(db);
  const kept = rows.filter((row) => !forgotten.get(row.subject_id)?.has(foldName(row.name)));
  return new Map(
    [...Map.groupBy(kept, (row) => row.subject_id)].map(([id, names]) => [
      id,
      names.slice(0, MOST_NAMES).map(({ name }) => name),
    ]),
  );
};

/** Those of the indicators whose name is that of a figure linked to the indicator of a target, and not to them. */
export const listNamedElsewhere = async (
  db: Kysely<Database>,
  indicators: readonly { id: string; nameVi: string }[],
): Promise<string[]> => {
  if (!indicators.length) return [];
  const rows = await db
    .selectFrom('document_figure as f')
    .innerJoin('target as t', (join) =>
      join.onRef('t.body_id', '=', 'f.body_id').onRef('t.indicator_id', '=', 'f.subject_id'),
    )
    .select(['f.subject_id', 'f.folded'])
    .distinct()
    .where('f.withdrawn_at', 'is', null)
    .where(
      'f.folded',
      'in',
      indicators.map(({ nameVi }) => fold(nameVi)),
    )
    .execute();
  const byName = Map.groupBy(rows, (row) => row.folded);
  return indicators
    .filter(({ id, nameVi }) => byName.get(fold(nameVi))?.some((row) => row.subject_id !== id))
    .map(({ id }) => id);
};
