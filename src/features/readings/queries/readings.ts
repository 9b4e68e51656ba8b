import { type Kysely, sql } from 'kysely';
import { leftJoined } from '../../../kernel/left-joined.ts';
import type { Words } from '../../../kernel/problem.ts';
import { notFound, Problem, ruleBroken } from '../../../kernel/problem.ts';
import type { Database } from '../../../store/tables.ts';
import { type Reader, visibleTo } from '../../documents/index.ts';
import type { CommitResult, DecidedFact, FactState, ReadingHead } from '../contract.ts';
import type { UploadRead } from '../read-upload.ts';
import type { Reframing } from '../rules.ts';
import type { ScanProgress } from '../scan-contract.ts';
import { packFacts, unpackFacts } from './pack-facts.ts';

/** The stored results of the parser, with any correction of the document's frame. */
export type ExtractedFacts = Pick<UploadRead, 'facts' | 'findings' | 'clauses' | 'header'> & {
  reframing?: Reframing;
};

const selectHeads = (db: Kysely<Database>) =>
  db
    .selectFrom('reading')
    .leftJoin('person', (join) =>
      join.onRef('person.body_id', '=', 'reading.body_id').onRef('person.id', '=', 'reading.started_by'),
    )
    .leftJoin('reading_scan', (join) =>
      join
        .onRef('reading_scan.body_id', '=', 'reading.body_id')
        .onRef('reading_scan.reading_id', '=', 'reading.id'),
    )
    .select((eb) => [
      'reading.id',
      'reading.file_name',
      'reading.format',
      'reading.status',
      'reading.revision',
      'reading.document_id',
      'reading.started_at',
      'reading.updated_at',
      'person.id as person_id',
      'person.name as person_name',
      sql<number>`coalesce((reading.facts ->> 'count')::int, jsonb_array_length(reading.facts -> 'facts'))`.as(
        'fact_count',
      ),
      eb
        .selectFrom('reading_decision')
        .select((count) => count.fn.countAll<number>().as('count'))
        .whereRef('reading_decision.body_id', '=', 'reading.body_id')
        .whereRef('reading_decision.reading_id', '=', 'reading.id')
        .where(sql<boolean>`reading_decision.state ->> 'status' <> 'open'`)
        .as('decided_count'),
      eb
        .selectFrom('reading_page')
        .select((count) => count.fn.countAll<number>().as('count'))
        .whereRef('reading_page.body_id', '=', 'reading.body_id')
        .whereRef('reading_page.reading_id', '=', 'reading.id')
        .as('scanned_pages'),
      'reading_scan.state as scan_state',
      'reading_scan.pages as scan_pages',
      'reading_scan.problem as scan_problem',
    ]);
type Row = Awaited<ReturnType<ReturnType<typeof selectHeads>['executeTakeFirstOrThrow']>>;

const toHead = (row: Row): ReadingHead => ({
  id: row.id,
  fileName: row.file_name,
  format: row.format,
  status: row.status as ReadingHead['status'],
  revision: row.revision,
  factCount: row.fact_count,
  decidedCount: row.decided_count ?? 0,
  documentId: row.document_id,
  startedBy: leftJoined({ id: row.person_id, name: row.person_name }),
  startedAt: row.started_at,
  updatedAt: row.updated_at,
  scan:
    row.scan_state === null
      ? null
      : {
          state: row.scan_state as ScanProgress['state'],
          pages: row.scan_pages ?? 0,
          done: row.scanned_pages ?? 0,
          problem: row.scan_problem as Words | null,
        },
});

const noReading = () => notFound({ vi: 'bản đọc này', en: 'reading' });

export const readingChanged = (): Problem =>
  new Problem('conflict', 'reading_changed', {
    vi: 'Người khác vừa sửa bản đọc này; hãy xem lại rồi lưu',
    en: 'Somebody else just changed this reading; look at it again, then save',
  });

export const selectReadings = async (
  db: Kysely<Database>,
  status: ReadingHead['status'],
): Promise<ReadingHead[]> =>
  (
    await selectHeads(db)
      .where('reading.status', '=', status)
      .orderBy('reading.updated_at', 'desc')
      .limit(200)
      .execute()
  ).map(toHead);

export const getReadingHead = async (db: Kysely<Database>, id: string): Promise<ReadingHead> => {
  const row = await selectHeads(db).where('reading.id', '=', id).executeTakeFirst();
  if (!row) throw noReading();
  return toHead(row);
};

/** The first saved reading of an identical file, else the first draft. Ignores documents hidden from the reader. */
export const findReadingOfFile = async (
  db: Kysely<Database>,
  reader: Reader,
  sha256: string,
): Promise<ReadingHead | null> => {
  const visible = db.selectFrom('document').select('document.id').where(visibleTo(reader));
  const row = await selectHeads(db)
    .where('reading.file_id', 'in', db.selectFrom('file').select('file.id').where('sha256', '=', sha256))
    .where('reading.status', 'in', ['draft', 'saved'])
    .where((eb) => eb('reading.document_id', 'is', null).or('reading.document_id', 'in', visible))
    .orderBy(sql`reading.status = 'draft'`)
    .orderBy('reading.started_at')
    .limit(1)
    .executeTakeFirst();
  return row ? toHead(row) : null;
};

export type StoredReading = {
  head: ReadingHead;
  fileId: string;
  text: string;
  extracted: ExtractedFacts;
  notes: Words[];
  result: CommitResult | null;
};

type PackedReading = Omit<StoredReading, 'extracted'> & { packedFacts: unknown };

/** The facts are still compressed: unpacking those of a long document takes up to 0.3 s, better outside a transaction. */
export const getPackedReading = async (db: Kysely<Database>, id: string): Promise<PackedReading> => {
  const row = await db
    .selectFrom('reading')
    .select(['file_id', 'text', 'facts', 'notes', 'result'])
    .where('id', '=', id)
    .executeTakeFirst();
  if (!row) throw noReading();
  return {
    head: await getReadingHead(db, id),
    fileId: row.file_id,
    text: row.text,
    packedFacts: row.facts,
    notes: row.notes as Words[],
    result: row.result as CommitResult | null,
  };
};

export const unpackReading = async ({ packedFacts, ...reading }: PackedReading): Promise<StoredReading> => ({
  ...reading,
  extracted: await unpackFacts(packedFacts),
});

export const getStoredReading = async (db: Kysely<Database>, id: string): Promise<StoredReading> =>
  unpackReading(await getPackedReading(db, id));

export const updateExtracted = async (
  db: Kysely<Database>,
  id: string,
  extracted: ExtractedFacts,
): Promise<void> => {
  await db
    .updateTable('reading')
    .set({ facts: await packFacts(extracted) })
    .where('id', '=', id)
    .execute();
};

/** Decisions after a revision, oldest first. */
export const listDecisions = async (
  db: Kysely<Database>,
  readingId: string,
  since = -1,
): Promise<DecidedFact[]> => {
  const rows = await db
    .selectFrom('reading_decision')
    .leftJoin('person', (join) =>
      join
        .onRef('person.body_id', '=', 'reading_decision.body_id')
        .onRef('person.id', '=', 'reading_decision.changed_by'),
    )
    .select([
      'fact_id',
      'state',
      'revision',
      'changed_at',
      'person.id as person_id',
      'person.name as person_name',
    ])
    .where('reading_id', '=', readingId)
    .where('revision', '>', since)
    .orderBy('revision')
    .orderBy('fact_id')
    .execute();
  return rows.map((row) => ({
    factId: row.fact_id,
    state: row.state as FactState,
    revision: row.revision,
    changedBy: leftJoined({ id: row.person_id, name: row.person_name }),
    changedAt: row.changed_at,
  }));
};

/**
 * Returns the next revision of a draft, and locks it until the transaction ends. Throws where it is no longer a
 * draft.
 */
export const advanceDraft = async (db: Kysely<Database>, id: string, now: string): Promise<number> => {
  const row = await db
    .updateTable('reading')
    .set((eb) => ({ revision: eb('revision', '+', 1), updated_at: now }))
    .where('id', '=', id)
    .where('status', '=', 'draft')
    .returning('revision')
    .executeTakeFirst();
  if (row) return row.revision;
  const head = await getReadingHead(db, id);
  throw ruleBroken(
    head.status === 'saved' ? 'reading_saved' : 'reading_thrown_away',
    head.status === 'saved'
      ? { vi: 'Bản đọc này đã được nhận vào hệ thống', en: 'This reading has been saved already' }
      : {
          vi: 'Bản đọc này đã bỏ; hãy khôi phục trước',
          en: 'This reading was put away; bring it back first',
        },
  );
};

/** Leaves `updated_at`, which is the time of saving. */
export const advanceSaved = async (db: Kysely<Database>, id: string): Promise<number> => {
  const { revision } = await db
    .updateTable('reading')
    .set((eb) => ({ revision: eb('revision', '+', 1) }))
    .where('id', '=', id)
    .where('status', '=', 'saved')
    .returning('revision')
    .executeTakeFirstOrThrow();
  return revision;
};
