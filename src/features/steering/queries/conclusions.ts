import { sql } from 'kysely';
import { localDay } from '../../../kernel/format.ts';
import { leftJoined } from '../../../kernel/left-joined.ts';
import { notFound } from '../../../kernel/problem.ts';
import type { Context } from '../../../store/context.ts';
import type { State } from '../../tasks/index.ts';
import { daysLate } from '../../tasks/index.ts';
import { type Conclusion, OUTCOMES, type Outcome } from '../contract.ts';
import type { MeetingRow } from './meetings.ts';

const selectRows = ({ db }: Context) =>
  db
    .selectFrom('steering_conclusion as c')
    .innerJoin('steering_meeting as m', 'm.id', 'c.meeting_id')
    .leftJoin('task as t', (join) => join.onRef('t.id', '=', 'c.task_id').on('t.confidential', '=', false))
    .leftJoin('org_unit as u', 'u.id', 't.lead_unit_id')
    .select(['c.id', 'c.text', 'm.held_on', 't.id as task_id', 'u.name as unit_name'])
    .select(['t.state', 't.deadline', 't.submitted_on', 't.percent'])
    .orderBy('m.held_on')
    .orderBy('c.id');
type Row = Awaited<ReturnType<ReturnType<typeof selectRows>['execute']>>[number];

const outcomeOf = (state: State, late: number): Outcome =>
  OUTCOMES.find((outcome) => outcome === state) ?? (late > 0 ? 'overdue' : 'in_time');

const toConclusion = (row: Row, day: string): Conclusion => {
  const task = leftJoined({ id: row.task_id, unitName: row.unit_name, percent: row.percent });
  const state = row.state as State;
  const late = task
    ? Math.max(0, daysLate({ state, deadline: row.deadline, submittedOn: row.submitted_on }, day))
    : 0;
  return {
    id: row.id,
    text: row.text,
    concludedOn: row.held_on,
    task: task && { ...task, dueOn: row.deadline, outcome: outcomeOf(state, late), daysLate: late },
  };
};

export const selectConclusions = async (ctx: Context, meetingId: string): Promise<Conclusion[]> =>
  (await selectRows(ctx).where('m.id', '=', meetingId).execute()).map((row) =>
    toConclusion(row, localDay(ctx.now)),
  );

/** The conclusions of the meeting before, and the unfinished tasks of still earlier ones; overdue ones first. */
export const selectFollowUp = async (
  ctx: Context,
  meeting: MeetingRow,
  day: string,
): Promise<Conclusion[]> => {
  const isEarlier = sql<boolean>`(m.held_on, m.id) < (${meeting.heldOn}::date, ${meeting.id}::uuid)`;
  const last = await ctx.db
    .selectFrom('steering_meeting as m')
    .select('m.id')
    .where(isEarlier)
    .orderBy('m.held_on', 'desc')
    .orderBy('m.id', 'desc')
    .limit(1)
    .executeTakeFirst();
  if (!last) return [];
  const rows = await selectRows(ctx)
    .where(isEarlier)
    .where((eb) => eb.or([eb('m.id', '=', last.id), eb('t.state', 'not in', ['done', 'cancelled'])]))
    .execute();
  const rank = ({ task }: Conclusion) => (task ? OUTCOMES.indexOf(task.outcome) : OUTCOMES.length);
  return rows.map((row) => toConclusion(row, day)).sort((a, b) => rank(a) - rank(b));
};

export const getConclusionRow = async ({ db }: Context, key: { id: string; conclusionId: string }) => {
  const row = await db
    .selectFrom('steering_conclusion')
    .select(['id', 'text', 'task_id'])
    .where('id', '=', key.conclusionId)
    .where('meeting_id', '=', key.id)
    .executeTakeFirst();
  if (!row) throw notFound({ vi: 'kết luận này', en: 'conclusion' });
  return row;
};
