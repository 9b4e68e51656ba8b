import { type Kysely, sql } from 'kysely';
import type { Database } from '../../../store/tables.ts';
import type { FactState, MeasureFact, Winner } from '../contract.ts';
import { isNotChosen } from '../rules.ts';
import { unpackFacts } from './pack-facts.ts';
import { listDecisions } from './readings.ts';
import { listReplaced } from './replacements.ts';

/** `link`: the user's choice in the review. */
export type ReadMeasure = {
  fact: MeasureFact;
  link: FactState['link'];
  wasNotChosen: boolean;
  winner: Winner | undefined;
};

/** The measures as they were read. A document has several readings if some of its facts waited for an answer. */
export const listReadMeasures = async (db: Kysely<Database>, documentId: string): Promise<ReadMeasure[]> => {
  const readings = await db
    .selectFrom('reading')
    .select(['id', 'facts'])
    .where('document_id', '=', documentId)
    .where('status', '=', 'saved')
    .orderBy('id')
    .execute();
  const replaced = new Set((await listReplaced(db, [documentId])).flatMap(({ readingIds }) => readingIds));
  const measures: ReadMeasure[] = [];
  // The first measure at a position is used, so those of the current version come first.
  readings.sort((a, b) => Number(replaced.has(a.id)) - Number(replaced.has(b.id)));
  for (const { id, facts } of readings) {
    const states = new Map((await listDecisions(db, id)).map(({ factId, state }) => [factId, state]));
    for (const fact of (await unpackFacts(facts)).facts) {
      const state = states.get(fact.id);
      const wasNotChosen = state !== undefined && isNotChosen(state);
      if (fact.kind === 'measure' && (state?.status !== 'left_out' || wasNotChosen))
        measures.push({ fact, link: state?.link, wasNotChosen, winner: state?.notChosen?.winner });
    }
  }
  return measures;
};

/** Later readings of a document's file have only the facts that waited for an answer. */
export const findFirstReadingId = async (
  db: Kysely<Database>,
  { documentId, fileId }: { documentId: string; fileId: string },
): Promise<string | null> => {
  const row = await db
    .selectFrom('reading')
    .select('id')
    .where('document_id', '=', documentId)
    .where('file_id', '=', fileId)
    .where('status', '=', 'saved')
    .orderBy('id')
    .executeTakeFirst();
  return row?.id ?? null;
};

/** The measures that wait for an answer, and those that a person has left out or kept from their indicator. */
export const listSetAside = async (db: Kysely<Database>, documentId: string): Promise<MeasureFact[]> => {
  const readings = await db
    .selectFrom('reading')
    .select(['id', 'facts', 'status'])
    .where('document_id', '=', documentId)
    .where('status', 'in', ['draft', 'saved'])
    .execute();
  const measures: MeasureFact[] = [];
  for (const { id, facts, status } of readings) {
    const refused = (await listDecisions(db, id)).filter(
      ({ state }) =>
        state.status === 'left_out' || state.link?.to === 'nothing' || state.side?.indicatorId === null,
    );
    const ids = new Set(refused.map(({ factId }) => factId));
    if (status === 'saved' && ids.size === 0) continue;
    for (const fact of (await unpackFacts(facts)).facts)
      if (fact.kind === 'measure' && (status === 'draft' || ids.has(fact.id))) measures.push(fact);
  }
  return measures;
};

type DocumentDates = { issuedOn: string | null; savedAt: string };

const WRITTEN_BY = sql<string | null>`case when d.issued_on is null then (
  select max(reading.facts -> 'header' ->> 'writtenBy') from reading
  where reading.body_id = d.body_id and reading.document_id = d.id and reading.status = 'saved') end`;

/** Of the documents that have figures. One without a date has the day by which it was written, if that is known. */
export const listDocumentDates = async (
  db: Kysely<Database>,
  documentIds: readonly string[],
): Promise<Map<string, DocumentDates>> => {
  if (!documentIds.length) return new Map();
  const rows = await db
    .selectFrom('document as d')
    .innerJoin('document_figure as f', (join) =>
      join.onRef('f.body_id', '=', 'd.body_id').onRef('f.document_id', '=', 'd.id'),
    )
    .select((eb) => ['d.id', 'd.issued_on', eb.fn.max('f.recorded_at').as('saved_at')])
    .select(WRITTEN_BY.as('written_by'))
    .where('d.id', 'in', [...new Set(documentIds)])
    .groupBy(['d.body_id', 'd.id', 'd.issued_on'])
    .execute();
  return new Map(
    rows.map((row) => [row.id, { issuedOn: row.issued_on ?? row.written_by, savedAt: row.saved_at }]),
  );
};
