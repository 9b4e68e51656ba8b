import { newId } from '../../../kernel/ids.ts';
import { notAllowed, withFieldsUnder } from '../../../kernel/problem.ts';
import { type Context, mayForUnit } from '../../../store/context.ts';
import { listPersonsWithRole, notify } from '../../notices/index.ts';
import type { Verb } from '../../slice.ts';
import { getTask, taskFieldsOf, updateTask } from '../../tasks/index.ts';
import type { contract } from '../contract.ts';
import { getProjectRow, type ObstacleRow, readObstacle, selectObstacles } from '../queries.ts';
import { assignObstacle, defaultTitleOf } from './assign-obstacle.ts';
import { checkFields, lockOpenObstacle, requireOwner } from './preconditions.ts';

export const listObstacles: Verb<typeof contract.listObstacles> = async (ctx, filter) => {
  const project = filter.projectId ? await getProjectRow(ctx, filter.projectId) : null;
  return {
    obstacles: await selectObstacles(ctx, filter),
    mayRaise: project !== null && mayForUnit(ctx, 'investment.report', project.owner_unit_id),
  };
};

export const raiseObstacle: Verb<typeof contract.raiseObstacle> = async (ctx, input) => {
  const project = await getProjectRow(ctx, input.projectId);
  requireOwner(ctx, project.owner_unit_id);
  if (input.assignment && !mayForUnit(ctx, 'investment.manage', project.owner_unit_id))
    throw notAllowed('office_assigns', {
      vi: 'Đơn vị nêu vướng mắc; Văn phòng giao đơn vị tháo gỡ',
      en: 'A unit raises an obstacle; the office assigns it',
    });
  checkFields(ctx, input);
  const id = newId();
  await ctx.db
    .insertInto('obstacle')
    .values({
      body_id: ctx.body.id,
      id,
      project_id: project.id,
      cause: input.cause,
      text: input.text,
      since_on: input.sinceOn,
      illustrative: input.illustrative,
      raised_by: ctx.actor?.personId ?? null,
      raised_at: ctx.now,
    })
    .execute();
  const object = { objectType: 'obstacle', objectId: id } as const;
  ctx.record({ verb: 'obstacles.raise', ...object, data: { project: project.name, text: input.text } });
  if (input.assignment)
    return withFieldsUnder('assignment', assignObstacle(ctx, { id, ...input.assignment }));
  await notify(ctx, {
    to: await listPersonsWithRole(ctx.db, 'office'),
    kind: 'obstacle_raised',
    key: `obstacle:${id}/raised`,
    ...object,
    title: {
      vi: `Vướng mắc cần giao đơn vị tháo gỡ: ${project.name}`,
      en: `An obstacle waits to be assigned: ${project.name}`,
    },
    link: `/projects/${project.id}`,
  });
  return readObstacle(ctx, id);
};

/** A title that the office wrote itself is kept. */
const renameTask = async (ctx: Context, row: ObstacleRow, text: string): Promise<void> => {
  const isOpen = row.task_state !== 'cancelled' && !row.confidential;
  if (!row.task_id || !isOpen || text === row.text || !mayForUnit(ctx, 'tasks.assign', row.owner_unit_id))
    return;
  const task = await getTask(ctx, { id: row.task_id });
  if (task.title !== defaultTitleOf(row.project_name, row.text)) return;
  const title = defaultTitleOf(row.project_name, text);
  await updateTask(ctx, { ...taskFieldsOf(task), id: task.id, expectedRevision: task.revision, title });
};

export const updateObstacle: Verb<typeof contract.updateObstacle> = async (ctx, { id, ...fields }) => {
  const row = await lockOpenObstacle(ctx, id);
  checkFields(ctx, fields);
  await ctx.db
    .updateTable('obstacle')
    .set({ cause: fields.cause, text: fields.text, since_on: fields.sinceOn })
    .where('id', '=', id)
    .execute();
  await renameTask(ctx, row, fields.text);
  ctx.record({
    verb: 'obstacles.change',
    objectType: 'obstacle',
    objectId: id,
    data: { project: row.project_name, text: fields.text },
  });
  return readObstacle(ctx, id);
};
