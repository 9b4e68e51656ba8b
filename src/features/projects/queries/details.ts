// Reads any number of projects with all their parts, with one query for each kind of part.
import { sql } from 'kysely';
import { SOURCES } from '../../../kernel/capital-sources.ts';
import { decimal, toDecimalString } from '../../../kernel/decimal.ts';
import { localDay } from '../../../kernel/format.ts';
import { byName } from '../../../kernel/names.ts';
import { pickPlain } from '../../../kernel/record-fields.ts';
import type { Context } from '../../../store/context.ts';
import { readerOf, SEES_ALL, visibleTo as visibleDocument } from '../../documents/index.ts';
import {
  type DecisionKind,
  type DocumentRef,
  type NextDecision,
  type Project,
  type ProjectFields,
  type ProjectFilter,
  projectFields,
} from '../contract.ts';
import { byDecisionOrder, computeGroup, computeOverrun } from '../rules.ts';
import { isAmong, listMatchingRows, listMilestones, type ProjectRow, rankProjects, toHead } from './list.ts';

export type ProjectDetails = Omit<Project, 'changes' | 'mayReport'>;
/** A project as the caller sees it, and as stored: `fields` also has the documents that the caller may not see. */
export type StoredProject = { project: ProjectDetails; fields: ProjectFields; hiddenDocumentIds: string[] };

const exact = (amount: string | null) => amount && toDecimalString(decimal(amount));

/** Those of the documents that the caller may see. */
export const listDocumentRefs = async (
  ctx: Context,
  ids: readonly string[],
): Promise<Map<string, DocumentRef>> => {
  if (!ids.length) return new Map();
  const rows = await ctx.db
    .selectFrom('document')
    .select(['id', 'symbol', 'title'])
    .select(sql<boolean>`confidentiality = 'restricted'`.as('isRestricted'))
    .where(isAmong('id', [...new Set(ids)]))
    .where(visibleDocument(ctx.actor ? readerOf(ctx) : SEES_ALL))
    .execute();
  return new Map(rows.map((row) => [row.id, row]));
};

const selectParts = async (ctx: Context, ids: readonly string[]) => {
  const { db } = ctx;
  const ofThese = isAmong('project_id', ids);
  const byProject = <Row extends { project_id: string }>(rows: Row[]) =>
    Map.groupBy(rows, (row) => row.project_id);
  const contributors = db
    .selectFrom('project_contributor as c')
    .innerJoin('org_unit as u', 'u.id', 'c.unit_id')
    .select(['c.project_id', 'u.id', 'u.name']);
  const links = db
    .selectFrom('project_link as l')
    .leftJoin('target as t', 't.id', 'l.target_id')
    .leftJoin('indicator as i', 'i.id', 't.indicator_id')
    .select(['l.project_id', 'l.target_id', 'l.document_id', 't.period'])
    .select(sql<string | null>`coalesce(t.title, i.name_vi)`.as('name'))
    .orderBy('l.target_id')
    .orderBy('l.document_id');
  return {
    milestones: await listMilestones(ctx, ids),
    contributors: byProject(await contributors.where(ofThese).execute()),
    sources: byProject(await db.selectFrom('project_source').selectAll().where(ofThese).execute()),
    decisions: byProject(
      await db.selectFrom('project_decision').selectAll().where(ofThese).orderBy('id').execute(),
    ),
    next: byProject(await db.selectFrom('project_next_decision').selectAll().where(ofThese).execute()),
    links: byProject(await links.where(ofThese).execute()),
  };
};
type Parts = Awaited<ReturnType<typeof selectParts>>;

const partsOf = (parts: Parts, id: string) => {
  const [next] = parts.next.get(id) ?? [];
  const links = parts.links.get(id) ?? [];
  const sources = parts.sources.get(id) ?? [];
  return {
    milestones: parts.milestones.get(id) ?? [],
    contributors: (parts.contributors.get(id) ?? []).map(({ id, name }) => ({ id, name })).sort(byName),
    sources: SOURCES.flatMap((source) =>
      sources.filter((row) => row.source === source).map((row) => ({ source, amount: exact(row.amount) })),
    ),
    decisions: (parts.decisions.get(id) ?? [])
      .map((row) => ({
        id: row.id,
        kind: row.kind as DecisionKind,
        decider: row.decider,
        decidedOn: row.decided_on,
        symbol: row.symbol,
        documentId: row.document_id,
        amount: exact(row.amount),
        note: row.note,
      }))
      .sort(byDecisionOrder),
    nextDecision: next
      ? {
          subject: next.subject,
          decider: next.decider,
          dueOn: next.due_on,
          options: next.options as NextDecision['options'],
          documentId: next.document_id,
        }
      : null,
    targets: links.flatMap(({ target_id: id, name, period }) =>
      id && name && period ? [{ id, name, period }] : [],
    ),
    documentIds: links.flatMap((row) => row.document_id ?? []),
  };
};
type OwnParts = ReturnType<typeof partsOf>;

export const documentIdsOf = (
  fields: Pick<ProjectFields, 'documentId' | 'documentIds' | 'decisions' | 'nextDecision'>,
): string[] =>
  [
    fields.documentId,
    fields.nextDecision?.documentId,
    ...(fields.decisions ?? []).map((one) => one.documentId),
    ...(fields.documentIds ?? []),
  ].flatMap((id) => id ?? []);

const toFields = (
  project: ProjectDetails,
  row: ProjectRow,
  { contributors, targets, ...own }: OwnParts,
): ProjectFields => ({
  code: project.code,
  name: project.name,
  kind: project.kind,
  status: project.status,
  ownerUnitId: row.owner_unit_id,
  contributorIds: contributors.map(({ id }) => id),
  documentId: row.document_id,
  ...pickPlain(projectFields, project),
  ...own,
  milestones: own.milestones.map(({ standing: _, daysLate: __, ...milestone }) => milestone),
  targetIds: targets.map(({ id }) => id),
  isPublic: project.isPublic,
  illustrative: project.illustrative,
});

const toStored = (
  row: ProjectRow,
  own: OwnParts,
  seen: ReadonlyMap<string, DocumentRef>,
  today: string,
): StoredProject => {
  const withDocument = <Part extends { documentId: string | null }>({ documentId, ...part }: Part) => ({
    ...part,
    document: seen.get(documentId ?? '') ?? null,
  });
  const { documentIds, ...shown } = own;
  const head = toHead(row, own.milestones, today);
  const project = {
    ...head,
    ...shown,
    note: row.note,
    document: seen.get(row.document_id ?? '') ?? null,
    documents: documentIds.flatMap((id) => seen.get(id) ?? []),
    decisions: own.decisions.map(withDocument),
    nextDecision: own.nextDecision && withDocument(own.nextDecision),
    isGroupComputed: row.is_group_computed,
    computedGroup: computeGroup({ ...head, sources: own.sources }),
    overrun: computeOverrun(head.totalCost, own.decisions),
  };
  const fields = toFields(project, row, own);
  return { project, fields, hiddenDocumentIds: documentIdsOf(fields).filter((id) => !seen.has(id)) };
};

/** In the order of the rows. */
export const readStoredProjects = async (
  ctx: Context,
  rows: readonly ProjectRow[],
): Promise<StoredProject[]> => {
  if (!rows.length) return [];
  const parts = await selectParts(
    ctx,
    rows.map(({ id }) => id),
  );
  const owned = rows.map((row) => ({ row, own: partsOf(parts, row.id) }));
  const seen = await listDocumentRefs(
    ctx,
    owned.flatMap(({ row, own }) => documentIdsOf({ ...own, documentId: row.document_id })),
  );
  const today = localDay(ctx.now);
  return owned.map(({ row, own }) => toStored(row, own, seen, today));
};

/** Those that are behind first. */
export const listProjectDetails = async (ctx: Context, filter: ProjectFilter): Promise<ProjectDetails[]> => {
  const stored = await readStoredProjects(ctx, await listMatchingRows(ctx, filter));
  return rankProjects(
    stored.map(({ project }) => project),
    filter,
  );
};
