// A link that was taken back keeps its row, with `uses` at 0: figures that followed it must not bring it back.
import { type Kysely, type RawBuilder, sql } from 'kysely';
import type { Database } from '../../../store/tables.ts';
import { foldName } from '../rules.ts';

/**
 * By normalised name, the indicators that users linked to it, newest first, so that a correction takes precedence.
 */
export type Learned = ReadonlyMap<string, readonly string[]>;

export const listLearned = async (db: Kysely<Database>, names: readonly string[]): Promise<Learned> => {
  const folded = [...new Set(names.map(foldName))];
  if (!folded.length) return new Map();
  const rows = await db
    .selectFrom('learned_name')
    .select(['folded', 'indicator_id'])
    .where('folded', 'in', folded)
    .where('uses', '>', 0)
    .orderBy('last_used_at', 'desc')
    .orderBy('uses', 'desc')
    .execute();
  return new Map(
    [...Map.groupBy(rows, (row) => row.folded)].map(([name, links]) => [
      name,
      links.map((row) => row.indicator_id),
    ]),
  );
};

export type NameLink = { name: string; indicatorId: string };

/** By indicator, the normalised names whose link was taken back. */
export const listForgotten = async (db: Kysely<Database>): Promise<Map<string, Set<string>>> => {
  const rows = await db
    .selectFrom('learned_name')
    .select(['folded', 'indicator_id'])
    .where('uses', '=', 0)
    .execute();
  return new Map(
    [...Map.groupBy(rows, (row) => row.indicator_id)].map(([id, links]) => [
      id,
      new Set(links.map((row) => row.folded)),
    ]),
  );
};

const setUses = async (db: Kysely<Database>, links: readonly NameLink[], uses: RawBuilder<number>) => {
  if (!links.length) return;
  const names = links.map(({ name }) => foldName(name));
  const ids = links.map(({ indicatorId }) => indicatorId);
  await db
    .updateTable('learned_name')
    .set({ uses })
    .where(
      sql<boolean>`(folded, indicator_id) in (select * from unnest(cast(${names} as text[]), cast(${ids} as uuid[])))`,
    )
    .execute();
};

/** Links that were never learned are ignored. */
export const forgetLinks = (db: Kysely<Database>, links: readonly NameLink[]): Promise<void> =>
  setUses(db, links, sql`0`);

/** Reverses `forgetLinks`. */
export const recallLinks = (db: Kysely<Database>, links: readonly NameLink[]): Promise<void> =>
  setUses(db, links, sql`greatest(uses, 1)`);

export const learnName = async (
  db: Kysely<Database>,
  link: NameLink & { bodyId: string; now: string },
): Promise<void> => {
  const folded = foldName(link.name);
  if (!folded) return;
  await db
    .insertInto('learned_name')
    .values({ body_id: link.bodyId, folded, indicator_id: link.indicatorId, last_used_at: link.now })
    .onConflict((on) =>
      on
        .columns(['body_id', 'folded', 'indicator_id'])
        .doUpdateSet({ uses: sql`learned_name.uses + 1`, last_used_at: link.now }),
    )
    .execute();
};
