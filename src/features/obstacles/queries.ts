import { sql } from 'kysely';
import { localDay } from '../../kernel/format.ts';
import { leftJoined } from '../../kernel/left-joined.ts';
import { notFound } from '../../kernel/problem.ts';
import type { Context } from '../../store/context.ts';
import { visibleProject } from '../projects/index.ts';
import type { State } from '../tasks/index.ts';
import { daysLate } from '../tasks/index.ts';
import type { Cause, Obstacle, ObstacleFilter } from './contract.ts';

const RESOLVED_ON = sql<
  string | null
>`coalesce(o.closed_on, case when t.state = 'done' then t.submitted_on end)`;

const selectRows = (ctx: Context) =>
  ctx.db
    .selectFrom('project as p')
    .where(visibleProject(ctx))
    .innerJoin('obstacle as o', 'o.project_id', 'p.id')
    .leftJoin('task as t', 't.id', 'o.task_id')
    .leftJoin('org_unit as u', 'u.id', 't.lead_unit_id')
    .selectAll('o')
    .select([
      'p.code as project_code',
      'p.name as project_name',
      'p.owner_unit_id',
      't.code as task_code',
      't.state as task_state',
      't.lead_unit_id',
      'u.name as unit_name',
      't.deadline',
      't.extensions',
      't.submitted_on',
      't.confidential',
      RESOLVED_ON.as('resolved_on'),
      sql<string | null>`case when t.state = 'done' and not t.confidential then (
        select s.note from task_step s where s.task_id = t.id and s.act = 'submit' order by s.id desc limit 1) end`.as(
        'task_result',
      ),
    ]);
export type ObstacleRow = Awaited<ReturnType<ReturnType<typeof selectRows>['execute']>>[number];

const isAssigned = ({ task_state }: ObstacleRow): boolean =>
  task_state !== null && task_state !== 'cancelled' && task_state !== 'refused';

const taskOf = (row: ObstacleRow, day: string): Obstacle['task'] => {
  const task = leftJoined({ id: row.task_id, code: row.task_code, extensions: row.extensions });
  const unit = leftJoined({ id: row.lead_unit_id, name: row.unit_name });
  if (!task || !unit || row.confidential || !isAssigned(row)) return null;
  const submittedOn = row.submitted_on !== null && row.submitted_on <= day ? row.submitted_on : null;
  const state = row.task_state as State;
  return {
    ...task,
    unit,
    dueOn: row.deadline,
    daysOverdue: Math.max(0, daysLate({ state, deadline: row.deadline, submittedOn }, day)),
    isSubmitted: state === 'submitted' && submittedOn !== null,
  };
};

export const toObstacle = (row: ObstacleRow, day: string): Obstacle => {
  const isResolved = row.resolved_on !== null && row.resolved_on <= day;
  return {
    id: row.id,
    project: { id: row.project_id, code: row.project_code, name: row.project_name },
    cause: row.cause as Cause,
    text: row.text,
    sinceOn: row.since_on,
    state: isResolved ? 'resolved' : isAssigned(row) ? 'assigned' : 'raised',
    task: taskOf(row, day),
    resolvedOn: isResolved ? row.resolved_on : null,
    result: isResolved ? (row.closing_note ?? row.task_result) : null,
    illustrative: row.illustrative,
  };
};

/** Of the projects that the caller may see: open ones by due day, then unassigned ones, then resolved ones. */
export const selectObstacles = async (
  ctx: Context,
  { projectId, standing = 'open', on = localDay(ctx.now) }: ObstacleFilter = {},
): Promise<Obstacle[]> => {
  const isResolved = sql<boolean>`coalesce(${RESOLVED_ON} <= ${on}::date, false)`;
  let query = selectRows(ctx).where('o.since_on', '<=', on);
  if (projectId) query = query.where('o.project_id', '=', projectId);
  if (standing === 'open') query = query.where(sql<boolean>`not ${isResolved}`);
  const rows = await query
    .orderBy(isResolved)
    .orderBy(sql`case when t.state not in ('cancelled', 'refused') then t.deadline end`)
    .orderBy('o.since_on')
    .orderBy('o.id')
    .execute();
  return rows.map((row) => toObstacle(row, on));
};

export const getObstacleRow = async (ctx: Context, id: string): Promise<ObstacleRow> => {
  const row = await selectRows(ctx).where('o.id', '=', id).executeTakeFirst();
  if (!row) throw notFound({ vi: 'vướng mắc này', en: 'obstacle' });
  return row;
};

export const readObstacle = async (ctx: Context, id: string): Promise<Obstacle> =>
  toObstacle(await getObstacleRow(ctx, id), localDay(ctx.now));

export const getProjectRow = async (ctx: Context, id: string) => {
  const row = await ctx.db
    .selectFrom('project as p')
    .select(['p.id', 'p.name', 'p.owner_unit_id', 'p.illustrative'])
    .where('p.id', '=', id)
    .where(visibleProject(ctx))
    .executeTakeFirst();
  if (!row) throw notFound({ vi: 'công trình, dự án này', en: 'project' });
  return row;
};
