// Queries the search index. The queries are in the SQL functions search_names and search_near (migration 0070).
import { type Expression, sql } from 'kysely';
import type { Context } from '../../../store/context.ts';
import { readerOf, visibleTo as visibleDocument } from '../../documents/index.ts';
import { seesFinancialDrafts } from '../../financial-plans/index.ts';
import { visibleProject } from '../../projects/index.ts';
import type { NarrowedName } from '../../records.ts';
import { maySeeMeetings } from '../../steering/index.ts';
import { visibleTask } from '../../tasks/index.ts';
import type { Kind } from '../contract.ts';
import type { Found, SearchWords } from '../rules.ts';

export type FoundEntry = Found & { kind: Kind; id: string };

/** The caller's permissions as parameters of the SQL functions. */
const viewerOf = ({ actor }: Context) =>
  sql`${!actor || readerOf({ actor }).sees === 'all'}, ${actor ? [actor.personId, ...actor.unitIds] : []}::uuid[]`;

/** For kinds with restricted records: the condition that the caller may see the record of `entry`. */
const READABLE: Record<NarrowedName, (ctx: Context) => Expression<unknown>> = {
  document: (ctx) =>
    ctx.db
      .selectFrom('document')
      .select('document.id')
      .where('document.id', '=', sql<string>`entry.id`)
      .where(visibleDocument(readerOf(ctx))),
  task: (ctx) =>
    ctx.db
      .selectFrom('task as t')
      .select('t.id')
      .where('t.id', '=', sql<string>`entry.id`)
      .where(visibleTask(ctx)),
  project: (ctx) =>
    ctx.db
      .selectFrom('project as p')
      .select('p.id')
      .where('p.id', '=', sql<string>`entry.id`)
      .where(visibleProject(ctx)),
  financial_plan: (ctx) =>
    ctx.db
      .selectFrom('financial_plan')
      .select('financial_plan.id')
      .where('financial_plan.id', '=', sql<string>`entry.id`)
      .$if(!seesFinancialDrafts(ctx), (query) => query.where('is_draft', '=', false)),
  steering_meeting: (ctx) => sql`(select where ${maySeeMeetings(ctx)})`,
};

/** The limit of one keeps the planner from reading the whole table to join a few entries. */
const entryOf = (ctx: Context) => {
  const cases = Object.entries(READABLE).map(
    ([kind, readable]) => sql`when ${sql.lit(kind)} then exists ${readable(ctx)}`,
  );
  return sql`cross join lateral (select e.kind, e.object_id as id, e.title, e.label, e.also, e.rank from search_entry e
    where e.body_id = plenum_body() and e.kind = n.kind and e.object_id = n.object_id limit 1) as entry
    where case entry.kind ${sql.join(cases, sql` `)} else true end`;
};

/** The best matches, more than `wanted` if there are any; the rules then sort them exactly. */
export const findEntries = async (
  ctx: Context,
  { folded, marked }: SearchWords,
  kinds: readonly Kind[],
  wanted: number,
): Promise<FoundEntry[]> => {
  const { rows } = await sql<FoundEntry>`
    select entry.* from (
      select kind, object_id from search_names(${folded.join(' ')}, ${folded}::text[], ${marked}::text[], ${kinds}::text[],
        ${viewerOf(ctx)}, ${wanted})
      group by kind, object_id order by min(level), min(rank) limit ${wanted * 2}) as n ${entryOf(ctx)}`.execute(
    ctx.db,
  );
  return rows;
};

/** Entries that contain one of `candidates` as a whole word, and words beginning with each of `others`. */
export const findNearEntries = async (
  ctx: Context,
  others: readonly string[],
  candidates: readonly string[],
  kinds: readonly Kind[],
  wanted: number,
): Promise<FoundEntry[]> => {
  const { rows } = await sql<FoundEntry>`
    select entry.* from search_near(${others}::text[], ${candidates}::text[], ${kinds}::text[], ${viewerOf(ctx)}, ${wanted}) as n
    ${entryOf(ctx)}`.execute(ctx.db);
  return rows;
};
