import type { Kysely } from 'kysely';
import type { Database } from '../../../store/tables.ts';
import type { ProjectFigures, Reconciliation, Summary } from '../contract.ts';

type Db = Kysely<Database>;

type Snapshot = { summary: Summary; projects: ProjectFigures[] };

export const findSnapshot = async (db: Db, id: string): Promise<Snapshot | null> => {
  const row = await db
    .selectFrom('disbursement_publication')
    .select(['summary', 'projects'])
    .where('id', '=', id)
    .executeTakeFirst();
  return (row as Snapshot | undefined) ?? null;
};

export const selectPublications = (db: Db, planId: string): Promise<Reconciliation['publications']> =>
  db
    .selectFrom('disbursement_publication as b')
    .leftJoin('person as publisher', 'publisher.id', 'b.published_by')
    .leftJoin('person as reopener', 'reopener.id', 'b.reopened_by')
    .select(['b.id', 'b.month', 'b.published_at as publishedAt', 'publisher.name as publishedBy'])
    .select(['b.reopened_at as reopenedAt', 'reopener.name as reopenedBy', 'b.reopen_reason as reopenReason'])
    .where('b.plan_id', '=', planId)
    .orderBy('b.id', 'desc')
    .execute();

/** The latest published month; 0 for none. */
export const selectFrozenThrough = async (db: Db, planId: string): Promise<number> => {
  const row = await db
    .selectFrom('disbursement_publication')
    .select('month')
    .where('plan_id', '=', planId)
    .where('reopened_at', 'is', null)
    .orderBy('month', 'desc')
    .executeTakeFirst();
  return row?.month ?? 0;
};
