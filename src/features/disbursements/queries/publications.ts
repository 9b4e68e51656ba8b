import type { Kysely } from 'kysely';
import type { Database } from '../../../store/tables.ts';
import type { ProjectFigures, Reconciliation, Summary } from '../contract.ts';

type Db = Kysely<Database>;

export type PublishedDisbursement = { publishedAt: string; summary: Summary; projects: ProjectFigures[] };

const fromPublished = (db: Db) =>
  db
    .selectFrom('disbursement_publication as b')
    .innerJoin('capital_plan as c', 'c.id', 'b.plan_id')
    .where('b.reopened_at', 'is', null)
    .orderBy('c.first_year', 'desc')
    .orderBy('b.month', 'desc');

/** The latest first. */
export const listPublishedMonths = (
  db: Db,
): Promise<{ year: number; month: number; publishedAt: string }[]> =>
  fromPublished(db).select(['c.first_year as year', 'b.month', 'b.published_at as publishedAt']).execute();

/** The figures of all projects as they were published; without a month, the latest of the year. */
export const findPublishedDisbursement = async (
  db: Db,
  year: number,
  month?: number,
): Promise<PublishedDisbursement | null> => {
  const row = await fromPublished(db)
    .select(['b.published_at as publishedAt', 'b.summary', 'b.projects'])
    .where('c.first_year', '=', year)
    .$if(month !== undefined, (query) => query.where('b.month', '=', month ?? 0))
    .limit(1)
    .executeTakeFirst();
  return (row as PublishedDisbursement | undefined) ?? null;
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

export const selectFrozenThrough = async (db: Db, planId: string): Promise<number> =>
  (await fromPublished(db).select('b.month').where('b.plan_id', '=', planId).executeTakeFirst())?.month ?? 0;
