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
    .select(['id', 'status', 'file_id as fileId', 'file_name as fileName'])
    .select(sql<boolean>`reading.facts -> 'header' -> 'annexOf' is not null`.as('isAnnex'))
    .where('document_id', '=', documentId)
    .where('status', 'in', ['draft', 'saved'])
    .orderBy('id')
    .execute();
  return rows.filter(({ id }) => !replaced.has(id));
};

/** `figure`: the alias of a row of document_figure. */
export const isReplacedFigure = (figure: string) => sql<boolean>`exists (
  select from reading later
  where later.body_id = ${sql.ref(`${figure}.body_id`)} and later.document_id = ${sql.ref(`${figure}.document_id`)}
    and later.result -> 'replaced' -> 'figureIds' @> to_jsonb(${sql.ref(`${figure}.id`)}))`;
