import { type Kysely, sql } from 'kysely';
import type { DecimalString } from '../../kernel/decimal.ts';
import type { Database } from '../../store/tables.ts';
import { type Reader, visibleTo } from '../documents/index.ts';
import type { FactState, placeOfPaper } from '../readings/index.ts';
import type { YearText } from './search/sentences.ts';

type Db = Kysely<Database>;
export type YearFile = Omit<YearText, 'figures' | 'review'>;

/** About 250 pages; the newest documents have precedence. */
const MAX_BYTES = 1_000_000;

/**
 * The files of saved documents that have a figure of the year, or are dated from its start to the March after it: a
 * misread document can have no such figure. One from before the year, or whose figures are all withdrawn, is left out.
 * In the order of saving.
 */
export const listYearFiles = async (
  db: Db,
  reader: Reader,
  year: number,
): Promise<{ files: YearFile[]; skipped: number }> => {
  const figures = sql`select from document_figure f where f.body_id = document.body_id and f.document_id = document.id`;
  const bytes = sql`octet_length(file.text)`;
  const rows = await db
    .selectFrom('document')
    .innerJoin('document_file as file', (join) =>
      join.onRef('file.body_id', '=', 'document.body_id').onRef('file.document_id', '=', 'document.id'),
    )
    .select([
      'document.id as documentId',
      'file.file_id as fileId',
      'document.symbol as number',
      'document.title',
      'document.issued_on as issuedOn',
      sql<
        string | null
      >`case when ${bytes} <= ${MAX_BYTES} and sum(${bytes}) filter (where ${bytes} <= ${MAX_BYTES})
        over (order by document.issued_on desc nulls first, document.id desc, file.ordinal) <= ${MAX_BYTES}
        then file.text end`.as('text'),
    ])
    .where(visibleTo(reader))
    .where('file.removed_at', 'is', null)
    .where('file.replaced_at', 'is', null)
    .where(sql<boolean>`${bytes} > 0`)
    .where(sql<boolean>`(document.issued_on is null or document.issued_on >= ${`${year}-01-01`})`)
    .where(
      sql<boolean>`exists (
        select from reading r where r.body_id = document.body_id and r.document_id = document.id and r.status = 'saved')`,
    )
    .where(
      sql<boolean>`(exists (${figures} and left(f.period, 4) = ${String(year)})
        or document.issued_on between ${`${year}-01-01`} and ${`${year + 1}-03-31`})`,
    )
    .where(sql<boolean>`(exists (${figures} and f.withdrawn_at is null) or not exists (${figures}))`)
    .orderBy('document.created_at')
    .orderBy('document.id')
    .orderBy('file.ordinal')
    .execute();
  const files = rows.flatMap(({ text, ...file }) => (text === null ? [] : { ...file, text }));
  return { files, skipped: rows.length - files.length };
};

export type DecidedReading = {
  documentId: string | null;
  header: Parameters<typeof placeOfPaper>[0];
  states: FactState[];
};

/** The saved readings of these documents, with what people decided on their facts. */
export const listDecidedReadings = (db: Db, documentIds: readonly string[]): Promise<DecidedReading[]> =>
  db
    .selectFrom('reading')
    .select([
      'document_id as documentId',
      sql<DecidedReading['header']>`reading.facts -> 'header'`.as('header'),
      sql<FactState[]>`(select coalesce(jsonb_agg(d.state), '[]') from reading_decision d
        where d.body_id = reading.body_id and d.reading_id = reading.id)`.as('states'),
    ])
    .where(sql<boolean>`document_id = any(cast(${documentIds} as uuid[]))`)
    .where('status', '=', 'saved')
    .execute();

export type Dismissal = { indicatorId: string; year: number; documentId: string; value: DecimalString };

export const listDismissals = (db: Db, year: number): Promise<Dismissal[]> =>
  db
    .selectFrom('dismissed_result')
    .select(['indicator_id as indicatorId', 'year', 'document_id as documentId', 'value'])
    .where('year', '=', year)
    .execute();

export const insertDismissal = async (db: Db, bodyId: string, one: Dismissal): Promise<void> => {
  const { indicatorId, year, documentId, value } = one;
  await db
    .insertInto('dismissed_result')
    .values({ body_id: bodyId, indicator_id: indicatorId, year, document_id: documentId, value })
    .onConflict((on) => on.doNothing())
    .execute();
};

export const deleteDismissal = async (db: Db, one: Dismissal): Promise<void> => {
  await db
    .deleteFrom('dismissed_result')
    .where('indicator_id', '=', one.indicatorId)
    .where('year', '=', one.year)
    .where('document_id', '=', one.documentId)
    .where('value', '=', one.value)
    .execute();
};
