import { leftJoined } from '../../../kernel/left-joined.ts';
import { firstOf } from '../../../kernel/must-get.ts';
import { notFound } from '../../../kernel/problem.ts';
import { type Context, mayForUnit } from '../../../store/context.ts';
import type { FieldChange, Project } from '../contract.ts';
import { readStoredProjects, type StoredProject } from './details.ts';
import { findProjectRow, type ProjectRow } from './list.ts';

/** Throws not_found, also where the caller may not see the project. */
export const getProjectRow = async (ctx: Context, id: string, lock = false): Promise<ProjectRow> => {
  const row = await findProjectRow(ctx, id, lock);
  if (!row) throw notFound({ vi: 'công trình, dự án này', en: 'project' });
  return row;
};

/** Newest first. */
const listChanges = async ({ db }: Context, projectId: string): Promise<Project['changes']> =>
  (
    await db
      .selectFrom('project_change as c')
      .leftJoin('person as p', 'p.id', 'c.made_by')
      .selectAll('c')
      .select('p.name as person_name')
      .where('c.project_id', '=', projectId)
      .orderBy('c.made_at', 'desc')
      .orderBy('c.id', 'desc')
      .execute()
  ).map((row) => ({
    id: row.id,
    reason: row.reason,
    changes: row.changes as FieldChange[],
    by: leftJoined({ id: row.made_by, name: row.person_name }),
    at: row.made_at,
  }));

/** Throws not_found. */
export const readStoredProject = async (ctx: Context, id: string, lock = false): Promise<StoredProject> =>
  firstOf(await readStoredProjects(ctx, [await getProjectRow(ctx, id, lock)]));

/** The complete project as visible to the caller. Throws not_found. */
export const readProject = async (ctx: Context, id: string): Promise<Project> => {
  const { project } = await readStoredProject(ctx, id);
  return {
    ...project,
    changes: await listChanges(ctx, id),
    mayReport: mayForUnit(ctx, 'projects.report', project.ownerUnit.id),
  };
};
