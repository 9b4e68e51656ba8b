// Lists readings with their year. Loads only the documents' metadata, not their text.
import { type Kysely, sql } from 'kysely';
import { newId } from '../../kernel/ids.ts';
import type { Context } from '../../store/context.ts';
import { json } from '../../store/json.ts';
import type { Database } from '../../store/tables.ts';
import { type FactState, packFacts, unpackFacts } from '../readings/index.ts';
import { type Dated, type Reading, withYears } from './rules.ts';

export type PaperHead = Dated & { id: string; fileId: string; status: 'draft' | 'saved'; year: number };

export const listPaperHeads = async (db: Kysely<Database>): Promise<PaperHead[]> => {
  const rows = await db
    .selectFrom('reading')
    .select([
      'id',
      'file_id as fileId',
      'status',
      'started_at',
      'updated_at',
      sql<Reading['header']>`reading.facts -> 'header'`.as('header'),
      sql<string | null>`reading.result ->> 'resolutionId'`.as('resolution_id'),
    ])
    .where('status', 'in', ['draft', 'saved'])
    .orderBy('started_at')
    .execute();
  const heads = rows.map(({ id, fileId, status, started_at, updated_at, header, resolution_id }) => {
    // A resolution belongs to the year that it plans, not to the one that it reviews.
    const period = header.targetPeriod ?? header.period;
    const dated = { period, issuedOn: header.issuedOn, startedAt: started_at };
    const reviewedYears = header.type === 'nghi_quyet' || resolution_id ? [] : header.reviewedYears;
    const savedAt = status === 'saved' ? updated_at : null;
    const isReport = header.type !== 'khac' && !header.targetPeriod;
    return {
      ...dated,
      savedAt,
      reviewedYears,
      isReport,
      id,
      fileId,
      status: status as PaperHead['status'],
    };
  });
  return withYears(heads);
};

/** The targets whose figures saving cannot change, because their report was submitted or accepted. */
export const listLockedTargetIds = async (
  db: Kysely<Database>,
  year: number,
): Promise<Set<string | null>> => {
  const rows = await db
    .selectFrom('value_lock as lock')
    .innerJoin('target', (join) =>
      join
        .onRef('target.body_id', '=', 'lock.body_id')
        .onRef('target.indicator_id', '=', 'lock.indicator_id')
        .onRef('target.unit_id', '=', 'lock.unit_id')
        .onRef('target.period', '=', 'lock.period'),
    )
    .select('target.id')
    .where('lock.period', '=', String(year))
    .execute();
  return new Set(rows.map(({ id }) => id));
};

/** Returns their statuses. Locks in the order of the ids, so that two requests cannot deadlock. */
export const lockReadings = async (db: Kysely<Database>, ids: readonly string[]) => {
  const rows = await db
    .selectFrom('reading')
    .select(['id', 'status'])
    .where('id', 'in', ids)
    .orderBy('id')
    .forNoKeyUpdate()
    .execute();
  return new Map(rows.map(({ id, status }) => [id, status]));
};

export const getBodyKind = async ({ db, body }: Context): Promise<string> =>
  (await db.selectFrom('body').select('kind').where('id', '=', body.id).executeTakeFirstOrThrow()).kind;

/**
 * Creates a new draft with the facts that still wait for an answer, when the rest of the document is saved: with the
 * same file and text, and the document already registered. Returns nothing; the new draft is found by its document.
 */
export const continueReading = async (
  { db, now }: { db: Kysely<Database>; now: string },
  from: { readingId: string; documentId: string; factIds: readonly string[] },
): Promise<void> => {
  const id = newId();
  const reading = await db
    .selectFrom('reading')
    .selectAll()
    .where('id', '=', from.readingId)
    .executeTakeFirstOrThrow();
  const kept = await unpackFacts(reading.facts);
  const waits = new Set(from.factIds);
  const facts = {
    ...kept,
    facts: kept.facts.filter((fact) => waits.has(fact.id)),
    findings: kept.findings.filter(({ factIds }) => factIds.some((factId) => waits.has(factId))),
    clauses: [],
  };
  await db
    .insertInto('reading')
    .values({
      ...reading,
      id,
      document_id: from.documentId,
      status: 'draft',
      revision: 0,
      facts: await packFacts(facts),
      notes: json([]),
      result: null,
      updated_at: now,
    })
    .execute();
  const decisions = await db
    .selectFrom('reading_decision')
    .selectAll()
    .where('reading_id', '=', from.readingId)
    .where('fact_id', 'in', [...waits])
    .execute();
  const changed = decisions.filter(({ state }) => {
    const { fact, link, side, unitId } = state as FactState;
    return fact || link || side || unitId;
  });
  if (changed.length)
    await db
      .insertInto('reading_decision')
      .values(
        changed.map((one) => ({
          ...one,
          reading_id: id,
          revision: 0,
          state: json({ ...(one.state as FactState), status: 'open' }),
        })),
      )
      .execute();
};
