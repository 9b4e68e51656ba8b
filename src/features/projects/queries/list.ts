import { sql } from 'kysely';
import { fold } from '../../../kernel/folding.ts';
import { localDay } from '../../../kernel/format.ts';
import { fromColumns } from '../../../kernel/record-fields.ts';
import type { Context } from '../../../store/context.ts';
import { type Milestone, type ProjectFilter, type ProjectHead, projectFields } from '../contract.ts';
import { milestoneStanding, projectStanding } from '../rules.ts';
import { concerns, visibleTo } from './visibility.ts';

/** One parameter for any number of ids. */
export const isAmong = (column: string, ids: readonly string[]) =>
  sql<boolean>`${sql.ref(column)} = any(${[...ids]}::uuid[])`;

const withColumns = (query: ReturnType<typeof selectMatching>) =>
  query.innerJoin('org_unit as u', 'u.id', 'p.owner_unit_id').selectAll('p').select('u.name as unit_name');

export const selectRows = (ctx: Context) => withColumns(selectMatching(ctx, {}));
export type ProjectRow = Awaited<ReturnType<ReturnType<typeof selectRows>['execute']>>[number];

/** Null where the caller may not see the project. `lock` locks the row until the transaction ends. */
export const findProjectRow = async (ctx: Context, id: string, lock = false): Promise<ProjectRow | null> => {
  if (lock) await ctx.db.selectFrom('project').select('id').where('id', '=', id).forNoKeyUpdate().execute();
  return (await selectRows(ctx).where('p.id', '=', id).executeTakeFirst()) ?? null;
};

/** Grouped by project, in their order. */
export const listMilestones = async (
  { db, now }: Context,
  projectIds: readonly string[],
): Promise<Map<string, Milestone[]>> => {
  if (!projectIds.length) return new Map();
  const today = localDay(now);
  const rows = await db
    .selectFrom('project_milestone')
    .selectAll()
    .where(isAmong('project_id', projectIds))
    .orderBy('ordinal')
    .orderBy('id')
    .execute();
  return new Map(
    [...Map.groupBy(rows, (row) => row.project_id)].map(([projectId, of]) => [
      projectId,
      of.map((row) => {
        const days = { plannedOn: row.planned_on, forecastOn: row.forecast_on, actualOn: row.actual_on };
        return { id: row.id, name: row.name, ...days, note: row.note, ...milestoneStanding(days, today) };
      }),
    ]),
  );
};

export const toHead = (row: ProjectRow, milestones: readonly Milestone[], today: string): ProjectHead => {
  const status = row.status as ProjectHead['status'];
  const next = milestones.find((one) => one.actualOn === null);
  const { note: _, ...listedFields } = fromColumns(projectFields, row);
  return {
    id: row.id,
    code: row.code,
    name: row.name,
    kind: row.kind as ProjectHead['kind'],
    ownerUnit: { id: row.owner_unit_id, name: row.unit_name },
    ...listedFields,
    status,
    ...projectStanding({ status, endsOn: row.ends_on, milestones }, today),
    milestones: { all: milestones.length, reached: milestones.filter((one) => one.actualOn !== null).length },
    next: next ? { name: next.name, plannedOn: next.plannedOn } : null,
    isPublic: row.is_public,
    photo: row.photo_file_id ? { id: row.photo_file_id, alt: row.photo_alt ?? '' } : null,
    illustrative: row.illustrative,
    revision: row.revision,
  };
};

type Ranked = Pick<ProjectHead, 'daysLate' | 'next' | 'code' | 'standing'>;

/** Most days late first, then by the next date. */
const byPressure = (a: Ranked, b: Ranked): number =>
  b.daysLate - a.daysLate ||
  (a.next?.plannedOn ?? '9999').localeCompare(b.next?.plannedOn ?? '9999') ||
  a.code.localeCompare(b.code);

export const rankProjects = <One extends Ranked>(
  projects: readonly One[],
  { standing }: ProjectFilter,
): One[] => projects.filter((one) => !standing || one.standing === standing).sort(byPressure);

/** By every filter but the standing, which is derived. */
export const selectMatching = (ctx: Context, filter: ProjectFilter) => {
  let query = ctx.db.selectFrom('project as p').where(visibleTo(ctx));
  for (const word of fold(filter.q ?? '')
    .split(/\s+/)
    .filter(Boolean))
    query = query.where(sql<boolean>`strpos(p.folded, ${word}) > 0`);
  if (filter.kind) query = query.where('p.kind', '=', filter.kind);
  if (filter.group) query = query.where('p.investment_group', '=', filter.group);
  if (filter.status) query = query.where('p.status', '=', filter.status);
  if (filter.unitId) query = query.where(concerns([filter.unitId]));
  return query;
};

export const listMatchingRows = (ctx: Context, filter: ProjectFilter): Promise<ProjectRow[]> =>
  withColumns(selectMatching(ctx, filter)).orderBy('p.code').execute();

export const toHeads = async (ctx: Context, rows: readonly ProjectRow[]): Promise<ProjectHead[]> => {
  const milestones = await listMilestones(
    ctx,
    rows.map((row) => row.id),
  );
  const today = localDay(ctx.now);
  return rows.map((row) => toHead(row, milestones.get(row.id) ?? [], today));
};

export const listHeads = async (ctx: Context, filter: ProjectFilter): Promise<ProjectHead[]> =>
  rankProjects(await toHeads(ctx, await listMatchingRows(ctx, filter)), filter);
