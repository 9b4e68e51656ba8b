import { localDay } from '../../../kernel/format.ts';
import { ruleBroken } from '../../../kernel/problem.ts';
import type { Context } from '../../../store/context.ts';
import { settle } from '../../notices/index.ts';
import type { Verb } from '../../slice.ts';
import { createTask, decideTask, getTask, NewTask } from '../../tasks/index.ts';
import type { contract } from '../contract.ts';
import { type ObstacleRow, readObstacle, toObstacle } from '../queries.ts';
import { lockOpenObstacle } from './preconditions.ts';

/** The unit that removes an obstacle may not see the project, so the title names both. */
export const defaultTitleOf = (projectName: string, text: string): string =>
  `Tháo gỡ vướng mắc của dự án ${projectName}: ${text}`;

/** A refused task would otherwise wait for the office for ever. */
export const cancelRefusedTask = async (ctx: Context, row: ObstacleRow, note: string): Promise<void> => {
  if (!row.task_id || row.task_state !== 'refused') return;
  const { id, revision } = await getTask(ctx, { id: row.task_id });
  await decideTask(ctx, { id, expectedRevision: revision, act: 'cancel', note, below: 'cancel' });
};

export const assignObstacle: Verb<typeof contract.assignObstacle> = async (ctx, { id, title, ...lead }) => {
  const row = await lockOpenObstacle(ctx, id);
  if (toObstacle(row, localDay(ctx.now)).state === 'assigned')
    throw ruleBroken('assigned', {
      vi: 'Vướng mắc này đã được giao; hãy đổi đơn vị hoặc thời hạn ở trang nhiệm vụ',
      en: 'This obstacle is assigned; change the unit or the due day on the page of its task',
    });
  await cancelRefusedTask(ctx, row, 'Vướng mắc được giao lại bằng nhiệm vụ khác');
  const task = await createTask(
    ctx,
    NewTask.parse({
      ...lead,
      title: title ?? defaultTitleOf(row.project_name, row.text),
      contributorIds: [row.owner_unit_id],
      product: 'Báo cáo kết quả tháo gỡ vướng mắc',
      responsibility: 'Chủ trì tháo gỡ, phối hợp với đơn vị phụ trách dự án',
      authority: 'Văn phòng xác nhận kết quả',
      links: [{ kind: 'project', id: row.project_id }],
      illustrative: row.illustrative,
    }),
  );
  await ctx.db.updateTable('obstacle').set({ task_id: task.id }).where('id', '=', id).execute();
  await settle(ctx, `obstacle:${id}`);
  ctx.record({
    verb: 'obstacles.assign',
    objectType: 'obstacle',
    objectId: id,
    data: { project: row.project_name, unit: task.leadUnit.name },
  });
  return readObstacle(ctx, id);
};
