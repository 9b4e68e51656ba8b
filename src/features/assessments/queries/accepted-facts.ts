import { type Kysely, sql } from 'kysely';
import type { Database } from '../../../store/tables.ts';

export type AcceptedFact = { documentId: string; start: number };

/**
 * The facts that a person accepted before these documents were saved. `readings` depends on this slice, so its
 * functions cannot be used here. A very long document has its facts compressed, and their positions in `starts`.
 */
export const listAcceptedFacts = async (
  db: Kysely<Database>,
  documentIds: readonly string[],
): Promise<AcceptedFact[]> => {
  const { rows } = await sql<AcceptedFact>`
    select r.document_id as "documentId", cast(fact ->> 'start' as integer) as start
    from reading r
    cross join jsonb_array_elements(r.facts -> 'facts') as fact
    join reading_decision d on d.body_id = r.body_id and d.reading_id = r.id and d.fact_id = fact ->> 'id'
    where r.document_id = any(cast(${documentIds} as uuid[])) and r.status = 'saved'
      and fact ->> 'kind' = 'measure' and d.state ->> 'status' = 'accepted'
    union all
    select r.document_id, cast(s.value as integer)
    from reading r
    cross join jsonb_each_text(r.facts -> 'starts') as s
    join reading_decision d on d.body_id = r.body_id and d.reading_id = r.id and d.fact_id = s.key
    where r.document_id = any(cast(${documentIds} as uuid[])) and r.status = 'saved'
      and d.state ->> 'status' = 'accepted'`.execute(db);
  return rows;
};
