import { localDay } from '../../../kernel/format.ts';
import { notAllowed } from '../../../kernel/problem.ts';
import { type Context, mayForUnit } from '../../../store/context.ts';
import { refuseSecretWords } from '../../documents/index.ts';
import { settle } from '../../notices/index.ts';
import type { Verb } from '../../slice.ts';
import { decideTask, getTask, workOnTask } from '../../tasks/index.ts';
import type { contract } from '../contract.ts';
import { readObstacle, toObstacle } from '../queries.ts';
import { cancelRefusedTask } from './assign-obstacle.ts';
import { lockOpenObstacle } from './preconditions.ts';

const NO_REPORT = { difficulties: null, proposals: null };

/** Takes the task through its remaining steps; its history shows that the office recorded them. */
const completeTask = async (ctx: Context, id: string, note: string): Promise<void> => {
  let task = await getTask(ctx, { id });
  const step = <Act extends string>(act: Act) => ({ id, expectedRevision: task.revision, act, note: null });
  if (task.state === 'paused') task = await decideTask(ctx, step('resume'));
  if (task.state === 'assigned') task = await workOnTask(ctx, { ...step('accept'), ...NO_REPORT });
  const isSubmitted = task.state === 'submitted';
  if (!isSubmitted) task = await workOnTask(ctx, { ...step('submit'), ...NO_REPORT, note });
  await decideTask(ctx, { ...step('verify'), note: isSubmitted ? note : null, below: 'keep' });
};

export const resolveObstacle: Verb<typeof contract.resolveObstacle> = async (ctx, { id, note }) => {
  const row = await lockOpenObstacle(ctx, id);
  const today = localDay(ctx.now);
  const isOffice = mayForUnit(ctx, 'tasks.assign', row.owner_unit_id);
  refuseSecretWords([note]);
  if (row.task_id && toObstacle(row, today).state === 'assigned') {
    if (!isOffice)
      throw notAllowed('has_task', {
        vi: 'Vướng mắc đã được giao: đơn vị tháo gỡ trình kết quả ở trang nhiệm vụ, Văn phòng xác nhận',
        en: 'The obstacle is assigned: its unit submits the result on the task page and the office verifies it',
      });
    await completeTask(ctx, row.task_id, note);
  } else {
    if (isOffice) await cancelRefusedTask(ctx, row, note);
    await ctx.db
      .updateTable('obstacle')
      .set({ closed_on: today, closing_note: note })
      .where('id', '=', id)
      .execute();
  }
  await settle(ctx, `obstacle:${id}`);
  ctx.record({
    verb: 'obstacles.resolve',
    objectType: 'obstacle',
    objectId: id,
    data: { project: row.project_name },
  });
  return readObstacle(ctx, id);
};
