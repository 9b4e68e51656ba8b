// Writes projects with all their parts; the number of statements does not depend on the number of projects.
import { type Insertable, sql } from 'kysely';
import { fold } from '../../../kernel/folding.ts';
import { newId } from '../../../kernel/ids.ts';
import { toColumns } from '../../../kernel/record-fields.ts';
import type { Context } from '../../../store/context.ts';
import type { Database } from '../../../store/tables.ts';
import { type ProjectFields, projectFields } from '../contract.ts';
import type { StoredProject } from '../queries/details.ts';
import { isAmong } from '../queries/list.ts';
import { computeGroup } from '../rules.ts';
import { settleDecisionReminders } from './reminders.ts';

export type ProjectWrite = { id: string; fields: ProjectFields; before: StoredProject | null };

/** Fills in what the request left out, and keeps the links to documents that the caller may not see. */
export const completeFields = (sent: ProjectFields, before: StoredProject | null): ProjectFields => {
  const old = before?.fields;
  const hidden = (id: string | null | undefined) =>
    id && before?.hiddenDocumentIds.includes(id) ? id : null;
  const decisions = (sent.decisions ?? old?.decisions ?? []).map((one) => ({
    ...one,
    documentId: one.documentId ?? hidden(old?.decisions?.find(({ id }) => id === one.id)?.documentId),
  }));
  const next = sent.nextDecision === undefined ? old?.nextDecision : sent.nextDecision;
  const policyDayOf = (list: typeof sent.decisions = []) =>
    list
      .filter(({ kind }) => kind === 'policy')
      .map(({ decidedOn }) => decidedOn)
      .sort()[0];
  const policyDay = policyDayOf(decisions);
  // The day follows the recorded policy decision, unless another day was stated.
  const followsPolicy = policyDay && (!sent.decidedOn || sent.decidedOn === policyDayOf(old?.decisions));
  return {
    ...sent,
    documentId: sent.documentId ?? hidden(old?.documentId),
    decidedOn: followsPolicy ? policyDay : (sent.decidedOn ?? null),
    milestones: sent.milestones.map((one) => ({
      ...one,
      forecastOn:
        one.forecastOn === undefined
          ? (old?.milestones.find(({ id }) => id === one.id)?.forecastOn ?? null)
          : one.forecastOn,
    })),
    isPublic: sent.isPublic ?? old?.isPublic ?? false,
    sources: sent.sources ?? old?.sources ?? [],
    decisions,
    nextDecision: next
      ? { ...next, documentId: next.documentId ?? hidden(old?.nextDecision?.documentId) }
      : null,
    targetIds: [...new Set(sent.targetIds ?? old?.targetIds)],
    documentIds: [
      ...new Set([
        ...(sent.documentIds ?? old?.documentIds ?? []),
        ...(old?.documentIds?.filter(hidden) ?? []),
      ]),
    ],
  };
};

/** A computed group that is sent back unchanged, as forms and workbooks do, does not become a stated one. */
const groupColumnsOf = ({ fields, before }: ProjectWrite) => {
  const isEcho = before?.project.isGroupComputed && fields.group === before.project.group;
  if (fields.group && !isEcho) return { investment_group: fields.group, is_group_computed: false };
  const group = computeGroup(fields)?.group ?? null;
  return { investment_group: group, is_group_computed: group !== null };
};

const columnsOf = (write: ProjectWrite) => {
  const { fields } = write;
  return {
    code: fields.code,
    name: fields.name,
    folded: fold([fields.code, fields.name, fields.place, fields.investor].filter(Boolean).join(' ')),
    kind: fields.kind,
    owner_unit_id: fields.ownerUnitId,
    document_id: fields.documentId ?? null,
    status: fields.status,
    ...toColumns(projectFields, fields),
    ...groupColumnsOf(write),
    is_public: fields.isPublic ?? false,
    illustrative: fields.illustrative,
  };
};

/** Hands out each id of the project's own parts once, and new ids for all others. */
const idKeeper = (parts: readonly { id?: string | null | undefined }[] = []) => {
  const free = new Set(parts.map(({ id }) => id));
  return (id: string | null | undefined): string => (id && free.delete(id) ? id : newId());
};

const partRowsOf = (body_id: string, { id: project_id, fields, before }: ProjectWrite) => {
  const key = { body_id, project_id };
  const { nextDecision: next, sources = [], decisions = [], targetIds = [], documentIds = [] } = fields;
  const [milestoneId, decisionId] = [idKeeper(before?.fields.milestones), idKeeper(before?.fields.decisions)];
  return {
    project_contributor: [...new Set(fields.contributorIds)]
      .filter((id) => id !== fields.ownerUnitId)
      .map((unit_id) => ({ ...key, unit_id })),
    project_milestone: fields.milestones.map((one, at) => ({
      ...key,
      id: milestoneId(one.id),
      ordinal: at + 1,
      name: one.name,
      planned_on: one.plannedOn,
      forecast_on: one.forecastOn ?? null,
      actual_on: one.actualOn ?? null,
      note: one.note,
    })),
    project_source: sources.map((one) => ({ ...key, ...one })),
    project_decision: decisions.map(({ id, decidedOn, documentId, ...one }) => ({
      ...key,
      ...one,
      id: decisionId(id),
      decided_on: decidedOn,
      document_id: documentId ?? null,
    })),
    project_next_decision: (next ? [next] : []).map(({ dueOn, documentId, ...one }) => ({
      ...key,
      ...one,
      due_on: dueOn ?? null,
      document_id: documentId ?? null,
    })),
    project_link: [
      ...targetIds.map((target_id) => ({ ...key, id: newId(), target_id, document_id: null })),
      ...documentIds.map((document_id) => ({ ...key, id: newId(), target_id: null, document_id })),
    ],
  } satisfies { [Table in keyof Database]?: Record<keyof Insertable<Database[Table]>, unknown>[] };
};

const PART_TABLES = [
  'project_contributor',
  'project_milestone',
  'project_source',
  'project_decision',
  'project_next_decision',
  'project_link',
] as const;

/** The rows as one parameter, typed by the columns of the table. */
const recordsOf = (table: keyof Database, rows: readonly object[]) =>
  sql`jsonb_populate_recordset(null::${sql.table(table)}, ${JSON.stringify(rows)}::text::jsonb)`;
const listOf = (columns: readonly string[], prefix = '') =>
  sql.join(columns.map((name) => sql.ref(prefix + name)));

/** All rows have the columns of the first. */
export const insertRows = async (
  { db }: Context,
  table: keyof Database,
  rows: readonly object[],
): Promise<void> => {
  if (!rows[0]) return;
  const columns = listOf(Object.keys(rows[0]));
  await sql`insert into ${sql.table(table)} (${columns}) select ${columns} from ${recordsOf(table, rows)}`.execute(
    db,
  );
};

const updateRows = async (ctx: Context, writes: readonly ProjectWrite[]): Promise<void> => {
  if (!writes[0]) return;
  const columns = Object.keys(columnsOf(writes[0]));
  const rows = writes.map((write) => ({ id: write.id, ...columnsOf(write) }));
  await sql`update project p set (${listOf(columns)}) = (${listOf(columns, 'r.')})
    from ${recordsOf('project', rows)} r where p.id = r.id`.execute(ctx.db);
  const ids = writes.map(({ id }) => id);
  for (const table of PART_TABLES) await ctx.db.deleteFrom(table).where(isAmong('project_id', ids)).execute();
};

/** The fields are complete and checked. Records the event of each new project. */
export const storeProjects = async (ctx: Context, writes: readonly ProjectWrite[]): Promise<void> => {
  const created = writes.filter(({ before }) => !before);
  const origin = { body_id: ctx.body.id, created_by: ctx.actor?.personId ?? null, created_at: ctx.now };
  await updateRows(
    ctx,
    writes.filter(({ before }) => before),
  );
  await insertRows(
    ctx,
    'project',
    created.map((write) => ({ id: write.id, ...origin, ...columnsOf(write) })),
  );
  const parts = writes.map((write) => partRowsOf(ctx.body.id, write));
  for (const table of PART_TABLES)
    await insertRows(
      ctx,
      table,
      parts.flatMap((rows): object[] => rows[table]),
    );
  await settleDecisionReminders(ctx, writes);
  for (const { id, fields } of created)
    ctx.record({
      verb: 'projects.create',
      objectType: 'project',
      objectId: id,
      data: { code: fields.code, name: fields.name, ownerUnitId: fields.ownerUnitId },
    });
};
