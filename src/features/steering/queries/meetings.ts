import { sql } from 'kysely';
import { notFound, ruleBroken } from '../../../kernel/problem.ts';
import type { Context } from '../../../store/context.ts';
import { seesMeetings } from './group.ts';

const selectHeads = ({ db }: Context) =>
  db
    .selectFrom('steering_meeting as m')
    .select([
      'm.id',
      'm.title',
      'm.held_on as heldOn',
      'm.starts_at as startsAt',
      'm.place',
      'm.year',
      'm.month',
      'm.closed_at as closedAt',
      'm.illustrative',
    ]);

const countTasks = (condition: ReturnType<typeof sql>) => sql<number>`(
  select count(*)::int from steering_conclusion c join task t on t.id = c.task_id
  where c.meeting_id = m.id and ${condition})`;

export const selectMeetings = (ctx: Context) =>
  selectHeads(ctx)
    .select([
      countTasks(sql`t.state <> 'cancelled'`).as('tasks'),
      countTasks(sql`t.state = 'done'`).as('tasksDone'),
    ])
    .orderBy('m.held_on', 'desc')
    .orderBy('m.id', 'desc')
    .execute();

export const getMeetingRow = async (ctx: Context, id: string) => {
  const row = await selectHeads(ctx)
    .select(['m.chair', 'm.attendance', 'm.assessment', 'm.figures', 'm.revision'])
    .where('m.id', '=', id)
    .executeTakeFirst();
  if (!row || !(await seesMeetings(ctx))) throw notFound({ vi: 'cuộc họp này', en: 'meeting' });
  return row;
};
export type MeetingRow = Awaited<ReturnType<typeof getMeetingRow>>;

export const lockMeeting = async (ctx: Context, id: string): Promise<MeetingRow> => {
  await ctx.db.selectFrom('steering_meeting').select('id').where('id', '=', id).forNoKeyUpdate().execute();
  return getMeetingRow(ctx, id);
};

export const lockOpenMeeting = async (ctx: Context, id: string): Promise<MeetingRow> => {
  const row = await lockMeeting(ctx, id);
  if (row.closedAt)
    throw ruleBroken('meeting_closed', {
      vi: 'Cuộc họp đã kết thúc; hãy mở lại nếu cần sửa',
      en: 'The meeting is closed; open it again to change it',
    });
  return row;
};
