import type { Kysely } from 'kysely';
import { Id } from '../../../kernel/schemas.ts';
import type { Database } from '../../../store/tables.ts';
import type { ControlTotal, Statement } from '../contract.ts';

type Db = Kysely<Database>;

export const findStatement = async (db: Db, planId: string, month: number): Promise<Statement | null> => {
  const row = await db
    .selectFrom('disbursement_statement')
    .select(['issuer', 'document_id as documentId', 'totals'])
    .where('plan_id', '=', planId)
    .where('month', '=', month)
    .executeTakeFirst();
  return row ? { ...row, totals: row.totals as ControlTotal[] } : null;
};

/** The names of the units that control totals refer to, by id. */
export const selectStatedUnits = async (
  db: Db,
  totals: readonly ControlTotal[],
): Promise<Map<string, string>> => {
  const keys = totals.flatMap(({ scope, key }) =>
    scope === 'unit' && key && Id.safeParse(key).success ? key : [],
  );
  const units = keys.length
    ? await db.selectFrom('org_unit').select(['id', 'name']).where('id', 'in', keys).execute()
    : [];
  return new Map(units.map(({ id, name }) => [id, name]));
};
