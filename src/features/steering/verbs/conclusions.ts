import type { z } from 'zod';
import { formatDay } from '../../../kernel/format.ts';
import { newId } from '../../../kernel/ids.ts';
import { ruleBroken, withFieldsUnder } from '../../../kernel/problem.ts';
import type { Context } from '../../../store/context.ts';
import { refuseSecretWords } from '../../documents/index.ts';
import type { Verb } from '../../slice.ts';
import { createTask, decideTask, getTask, NewTask, taskFieldsOf, updateTask } from '../../tasks/index.ts';
import { type ConclusionTask, type contract, MAX_CONCLUSIONS } from '../contract.ts';
import { getConclusionRow, selectConclusions } from '../queries/conclusions.ts';
import { findGroup } from '../queries/group.ts';
import { lockOpenMeeting, type MeetingRow } from '../queries/meetings.ts';
import { recordMeetingEvent } from './announce.ts';

const assignConclusion = async (
  ctx: Context,
  meeting: MeetingRow,
  title: string,
  { projectId, ...lead }: z.output<typeof ConclusionTask>,
) => {
  const group = (await findGroup(ctx))?.name ?? 'Ban chỉ đạo';
  const fields = NewTask.parse({
    ...lead,
    title,
    product: 'Báo cáo kết quả thực hiện',
    responsibility: `Báo cáo ${group} tại cuộc họp sau`,
    authority: group,
    source: `Kết luận của ${group} tại cuộc họp ngày ${formatDay(meeting.heldOn)}`,
    decidedOn: meeting.heldOn,
    links: projectId ? [{ kind: 'project', id: projectId }] : [],
    illustrative: meeting.illustrative,
  });
  return withFieldsUnder('task', createTask(ctx, fields));
};

export const addSteeringConclusion: Verb<typeof contract.addSteeringConclusion> = async (
  ctx,
  { id, text, task },
) => {
  const meeting = await lockOpenMeeting(ctx, id);
  refuseSecretWords([text]);
  if ((await selectConclusions(ctx, id)).length >= MAX_CONCLUSIONS)
    throw ruleBroken('too_many', {
      vi: `Một cuộc họp có tối đa ${MAX_CONCLUSIONS} kết luận`,
      en: `A meeting has at most ${MAX_CONCLUSIONS} conclusions`,
    });
  const conclusionId = newId();
  const taskId = task ? (await assignConclusion(ctx, meeting, text, task)).id : null;
  await ctx.db
    .insertInto('steering_conclusion')
    .values({ body_id: ctx.body.id, id: conclusionId, meeting_id: id, text, task_id: taskId })
    .execute();
  recordMeetingEvent(ctx, 'steering.add_conclusion', meeting, { text });
  return { conclusionId, taskId };
};

const findOpenTask = async (ctx: Context, id: string | null) => {
  const task = id ? await getTask(ctx, { id }) : null;
  return task && task.state !== 'done' && task.state !== 'cancelled' ? task : null;
};

export const updateSteeringConclusion: Verb<typeof contract.updateSteeringConclusion> = async (
  ctx,
  input,
) => {
  const { text } = input;
  const meeting = await lockOpenMeeting(ctx, input.id);
  const before = await getConclusionRow(ctx, input);
  refuseSecretWords([text]);
  await ctx.db.updateTable('steering_conclusion').set({ text }).where('id', '=', before.id).execute();
  const task = await findOpenTask(ctx, before.task_id);
  // A title changed on the page of the task is kept.
  if (task?.title === before.text && text !== before.text)
    await updateTask(ctx, {
      ...taskFieldsOf(task),
      id: task.id,
      expectedRevision: task.revision,
      title: text,
    });
  recordMeetingEvent(ctx, 'steering.change_conclusion', meeting, { text });
  return {};
};

export const removeSteeringConclusion: Verb<typeof contract.removeSteeringConclusion> = async (ctx, key) => {
  const meeting = await lockOpenMeeting(ctx, key.id);
  const { id, text, task_id } = await getConclusionRow(ctx, key);
  await ctx.db.deleteFrom('steering_conclusion').where('id', '=', id).execute();
  const task = await findOpenTask(ctx, task_id);
  if (task)
    await decideTask(ctx, {
      id: task.id,
      expectedRevision: task.revision,
      act: 'cancel',
      note: 'Kết luận giao việc này đã được bỏ',
      below: 'cancel',
    });
  recordMeetingEvent(ctx, 'steering.remove_conclusion', meeting, { text });
  return {};
};
