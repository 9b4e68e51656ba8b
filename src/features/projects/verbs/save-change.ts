import { newId } from '../../../kernel/ids.ts';
import { Problem } from '../../../kernel/problem.ts';
import type { Context } from '../../../store/context.ts';
import { refreshInvestmentIndicators } from '../../investment-indicators/index.ts';
import { type ProjectDetails, readStoredProjects } from '../queries/details.ts';
import { isAmong, selectRows } from '../queries/list.ts';
import { compareFields } from '../rules.ts';
import { displayedFields } from './displayed-fields.ts';
import { insertRows } from './store-fields.ts';

export const requireRevision = (row: { revision: number }, expected: number): void => {
  if (row.revision !== expected)
    throw new Problem('conflict', 'revision', {
      vi: 'Người khác vừa sửa công trình này; hãy xem lại rồi làm tiếp',
      en: 'Somebody else has just changed this project; look again before you go on',
    });
};

/**
 * Stores the previous and new values of the changed fields with the reason, and returns the ids of the projects in
 * which a field differs.
 */
export const saveChanges = async (
  ctx: Context,
  befores: readonly ProjectDetails[],
  reason: string,
  verb: 'projects.change' | 'projects.reach_milestone' = 'projects.change',
): Promise<Set<string>> => {
  if (!befores.length) return new Set();
  const shown = new Map(befores.map((before) => [before.id, displayedFields(before)]));
  const rows = await selectRows(ctx)
    .where(isAmong('p.id', [...shown.keys()]))
    .orderBy('p.code')
    .execute();
  const changed = (await readStoredProjects(ctx, rows))
    .map(({ project }) => ({
      project,
      changes: compareFields(shown.get(project.id) ?? {}, displayedFields(project)),
    }))
    .filter(({ changes }) => changes.length);
  const ids = changed.map(({ project }) => project.id);
  if (!ids.length) return new Set();
  await ctx.db
    .updateTable('project')
    .set((eb) => ({ revision: eb('revision', '+', 1) }))
    .where(isAmong('id', ids))
    .execute();
  const made = { body_id: ctx.body.id, reason, made_by: ctx.actor?.personId ?? null, made_at: ctx.now };
  await insertRows(
    ctx,
    'project_change',
    changed.map(({ project, changes }) => ({ ...made, id: newId(), project_id: project.id, changes })),
  );
  for (const { project, changes } of changed)
    ctx.record({
      verb,
      objectType: 'project',
      objectId: project.id,
      data: { code: project.code, name: project.name, reason, fields: changes.map((one) => one.field) },
    });
  if (changed.some(({ changes }) => changes.some(({ field }) => field === 'ownerUnit')))
    refreshInvestmentIndicators(ctx);
  return new Set(ids);
};
