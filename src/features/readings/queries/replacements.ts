import { type Kysely, sql } from 'kysely';
import type { Database } from '../../../store/tables.ts';
import type { Replaced } from '../contract.ts';

/** The versions of these documents that a later one has replaced. No reading or figure is in two of them. */
export const listReplaced = async (
  db: Kysely<Database>,
  documentIds: readonly string[],
): Promise<Replaced[]> => {
  if (!documentIds.length) return [];
  const rows = await db
    .selectFrom('reading')
    .select(sql<Replaced | null>`reading.result -> 'replaced'`.as('replaced'))
    .where('document_id', 'in', documentIds)
    .where('status', '=', 'saved')
    .execute();
  return rows.flatMap(({ replaced }) => replaced ?? []);
};

/** The saved and waiting readings of the document's current version, oldest first. */
export const listCurrentReadings = async (db: Kysely<Database>, documentId: string) => {
  const replaced = new Set((await listReplaced(db, [documentId])).flatMap(({ readingIds }) => readingIds));
  const rows = await db
    .selectFrom('reading')
    .select(['id', 'status', 'file_name as fileName'])
    .where('document_id', '=', documentId)
    .where('status', 'in', ['draft', 'saved'])
    .orderBy('id')
    .execute();
  return rows.filter(({ id }) => !replaced.has(id));
};

const isListed = (row: string, list: keyof Replaced) => sql<boolean>`exists (
  select from reading later
  where later.body_id = ${sql.ref(`${row}.body_id`)} and later.document_id = ${sql.ref(`${row}.document_id`)}
    and later.result -> 'replaced' -> ${sql.lit(list)} @> to_jsonb(${sql.ref(`${row}.id`)}))`;

/** `figure`: the alias of a row of document_figure. */
export const isReplacedFigure = (figure: string) => isListed(figure, 'figureIds');

/** `file`: the alias of a row of document_file. A file that was never read is current. */
export const isCurrentFile = (file: string) => sql<boolean>`(
  select bool_and(${isListed('saved', 'readingIds')}) is not true from reading saved
  where saved.body_id = ${sql.ref(`${file}.body_id`)} and saved.document_id = ${sql.ref(`${file}.document_id`)}
    and saved.file_id = ${sql.ref(`${file}.file_id`)} and saved.status = 'saved')`;
