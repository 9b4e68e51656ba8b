import { type FieldError, type Lang, Problem, type Words } from '../../../kernel/problem.ts';
import { actorOf, type Context } from '../../../store/context.ts';
import { getDocumentRef, readerOf, refuseSecretWords } from '../../documents/index.ts';
import type { Verb } from '../../slice.ts';
import {
  type Change,
  type contract,
  listColumns,
  nameColumn,
  type PlanSummary,
  ROWS,
  readColumn,
} from '../contract.ts';
import {
  chooseVersion,
  getPlanRow,
  seesDrafts,
  selectChanges,
  selectValues,
  selectVersions,
  withDocuments,
} from '../queries.ts';
import { settleReminders } from '../remind.ts';
import { findValueFault, showValue } from '../rules/amounts.ts';
import { isSameAmount, keyOf } from '../rules/figures.ts';
import { recordEvent } from './record-event.ts';

type NewVersion = {
  reason: string;
  documentId: string | null;
  fileName: string | null;
  changes: readonly Omit<Change, 'before'>[];
};

/** The caller holds the lock of the plan. */
export const insertVersion = async (ctx: Context, plan: PlanSummary, saved: NewVersion): Promise<number> => {
  const version = plan.version + 1;
  const key = { body_id: ctx.body.id, plan_id: plan.id, version };
  const { reason, changes } = saved;
  await ctx.db.updateTable('financial_plan').set({ version }).where('id', '=', plan.id).execute();
  await ctx.db
    .insertInto('financial_version')
    .values({
      ...key,
      reason,
      document_id: saved.documentId,
      file_name: saved.fileName,
      created_by: actorOf(ctx).personId,
      created_at: ctx.now,
    })
    .execute();
  await ctx.db
    .insertInto('financial_value')
    .values(
      changes.map(({ row, column, value, place }) => ({
        ...key,
        row_code: row,
        column_code: column,
        value,
        place,
      })),
    )
    .execute();
  recordEvent(ctx, plan, 'financial_plans.enter', { version, count: changes.length, reason });
  return version;
};

const locateFaults = (
  plan: PlanSummary,
  changes: readonly Change[],
  code: string,
  findFault: (change: Change, at: number) => Words | null,
): FieldError[] =>
  changes.flatMap((change, at) => {
    const fault = findFault(change, at);
    if (!fault) return [];
    const write = (lang: Lang) =>
      `${ROWS[change.row].name[lang]}, ${nameColumn(plan, change.column)[lang]}: ${fault[lang]}`;
    return [{ field: `changes.${at}.value`, code, message: { vi: write('vi'), en: write('en') } }];
  });

const refuseBadCells = (plan: PlanSummary, changes: readonly Change[]): void => {
  const columns = new Set(listColumns(plan));
  const keys = changes.map(keyOf);
  const faults = locateFaults(plan, changes, 'bad_cell', (change, at) => {
    if (!columns.has(change.column))
      return { vi: 'Kế hoạch không có cột này', en: 'The plan has no such column' };
    if (keys.indexOf(keyOf(change)) !== at) return { vi: 'Ô được gửi hai lần', en: 'The cell is sent twice' };
    return change.value === null ? null : findValueFault(change.row, change.value);
  });
  const message = { vi: 'Có ô chưa đúng; chưa lưu gì', en: 'Some cells are not valid; nothing was saved' };
  if (faults.length) throw new Problem('invalid_input', 'bad_cell', message, faults);
};

const refuseConflicts = (
  plan: PlanSummary,
  changes: readonly Change[],
  storedIn: (change: Change) => string | null,
): void => {
  const conflicts = locateFaults(plan, changes, 'changed_meanwhile', (change) => {
    const stored = storedIn(change);
    if (isSameAmount(stored, change.before) || isSameAmount(stored, change.value)) return null;
    return stored === null
      ? { vi: 'người khác vừa xóa số này', en: 'somebody else has emptied it' }
      : {
          vi: `người khác vừa lưu ${showValue(change.row, stored, 'vi', 9)}`,
          en: `somebody else has saved ${showValue(change.row, stored, 'en', 9)}`,
        };
  });
  const message = {
    vi: 'Người khác vừa sửa cùng ô; hãy xem lại các ô này rồi lưu lại',
    en: 'Somebody else changed the same cells; review them and save again',
  };
  if (conflicts.length) throw new Problem('conflict', 'changed_meanwhile', message, conflicts);
};

export const saveFinancialValues: Verb<typeof contract.saveFinancialValues> = async (ctx, input) => {
  const plan = await getPlanRow(ctx, input.id, { isLocked: true });
  refuseBadCells(plan, input.changes);
  refuseSecretWords([input.reason]);
  if (input.documentId) await getDocumentRef(ctx.db, readerOf(ctx), input.documentId);
  const values = await selectValues(ctx.db, plan.id, plan.version);
  const stored = new Map(values.map((one) => [keyOf(one), one.value]));
  const storedIn = (change: Change) => stored.get(keyOf(change)) ?? null;
  refuseConflicts(plan, input.changes, storedIn);
  const changes = input.changes.filter((change) => !isSameAmount(storedIn(change), change.value));
  if (changes.length === 0) return { version: plan.version, changed: 0 };
  const version = await insertVersion(ctx, plan, { ...input, changes });
  for (const column of new Set(changes.map((change) => change.column)))
    if (readColumn(column)?.stage === 'result') await settleReminders(ctx, plan, column);
  return { version, changed: changes.length };
};

export const listFinancialVersions: Verb<typeof contract.listFinancialVersions> = async (ctx, { id }) => {
  const plan = await getPlanRow(ctx, id);
  const latest = new Map<string, string | null>();
  const changes = (await selectChanges(ctx.db, id, plan.version)).map((change) => {
    const before = latest.get(keyOf(change)) ?? null;
    latest.set(keyOf(change), change.value);
    return { ...change, before };
  });
  const byVersion = Map.groupBy(changes, ({ version }) => version);
  const versions = await withDocuments(ctx, await selectVersions(ctx.db, id));
  return { versions: versions.map((one) => ({ ...one, changes: byVersion.get(one.version) ?? [] })) };
};

export const getFinancialOrigin: Verb<typeof contract.getFinancialOrigin> = async (ctx, input) => {
  const plan = await getPlanRow(ctx, input.id);
  const changes = (await selectChanges(ctx.db, plan.id, chooseVersion(ctx, plan, input.version)))
    .filter((change) => keyOf(change) === keyOf(input))
    .slice(seesDrafts(ctx) ? 0 : -1)
    .map((change, at, all) => ({ ...change, before: all[at - 1]?.value ?? null }));
  const versions = await withDocuments(ctx, await selectVersions(ctx.db, plan.id));
  return {
    versions: versions.flatMap((one) => {
      const change = changes.find(({ version }) => version === one.version);
      return change ? [{ ...one, changes: [change] }] : [];
    }),
  };
};
