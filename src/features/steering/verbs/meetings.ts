import { localDay } from '../../../kernel/format.ts';
import { newId } from '../../../kernel/ids.ts';
import { invalidField, ruleBroken } from '../../../kernel/problem.ts';
import type { Context } from '../../../store/context.ts';
import { json } from '../../../store/json.ts';
import { refuseSecretWords } from '../../documents/index.ts';
import type { Verb } from '../../slice.ts';
import type { contract, MeetingFields } from '../contract.ts';
import { readBriefing, readMeeting } from '../queries/briefing.ts';
import { selectConclusions } from '../queries/conclusions.ts';
import { findGroup } from '../queries/group.ts';
import { getMeetingRow, lockMeeting, lockOpenMeeting, type MeetingRow } from '../queries/meetings.ts';
import { notifyMembers, recordMeetingEvent } from './announce.ts';

const checkFields = ({
  title,
  place,
  chair,
  attendance,
  assessment,
  year,
  month,
  heldOn,
}: MeetingFields): void => {
  refuseSecretWords([title, place, chair, attendance, assessment]);
  const monthOfMeeting = (Number(heldOn.slice(0, 4)) - year) * 12 + Number(heldOn.slice(5, 7));
  if (month > monthOfMeeting)
    throw invalidField('month', 'after_meeting', {
      vi: 'Kỳ số liệu không thể sau tháng họp',
      en: 'The month of the figures cannot be after the month of the meeting',
    });
};

const toColumns = ({ heldOn, startsAt, ...same }: MeetingFields) => ({
  ...same,
  held_on: heldOn,
  starts_at: startsAt,
});

const updateRow = (ctx: Context, { id, revision }: MeetingRow) =>
  ctx.db
    .updateTable('steering_meeting')
    .set({ revision: revision + 1 })
    .where('id', '=', id);

export const planSteeringMeeting: Verb<typeof contract.planSteeringMeeting> = async (ctx, fields) => {
  if (!(await findGroup(ctx)))
    throw ruleBroken('no_group', {
      vi: 'Hãy lập Ban chỉ đạo trước khi lên lịch họp',
      en: 'Set up the steering group before planning a meeting',
    });
  checkFields(fields);
  const id = newId();
  await ctx.db
    .insertInto('steering_meeting')
    .values({ body_id: ctx.body.id, id, ...toColumns(fields) })
    .execute();
  const meeting = await getMeetingRow(ctx, id);
  recordMeetingEvent(ctx, 'steering.plan_meeting', meeting);
  if (meeting.heldOn >= localDay(ctx.now)) await notifyMembers(ctx, meeting, 'planned');
  return { id };
};

export const getSteeringMeeting: Verb<typeof contract.getSteeringMeeting> = (ctx, { id }) =>
  readMeeting(ctx, id);

export const updateSteeringMeeting: Verb<typeof contract.updateSteeringMeeting> = async (
  ctx,
  { id, ...fields },
) => {
  const before = await lockOpenMeeting(ctx, id);
  checkFields(fields);
  if (before.figures && (fields.year !== before.year || fields.month !== before.month))
    throw invalidField('month', 'frozen', {
      vi: 'Cuộc họp đang giữ số liệu đã chốt; muốn đổi kỳ, hãy kết thúc rồi mở lại với số liệu hiện nay',
      en: 'The meeting keeps its stored figures; to change the month, close it and reopen it with today’s figures',
    });
  await updateRow(ctx, before).set(toColumns(fields)).execute();
  const meeting = await getMeetingRow(ctx, id);
  recordMeetingEvent(ctx, 'steering.change_meeting', meeting);
  const isMoved = (['heldOn', 'startsAt', 'place'] as const).some((key) => before[key] !== meeting[key]);
  if (isMoved && meeting.heldOn >= localDay(ctx.now)) await notifyMembers(ctx, meeting, 'moved');
  return {};
};

export const deleteSteeringMeeting: Verb<typeof contract.deleteSteeringMeeting> = async (ctx, { id }) => {
  const meeting = await lockOpenMeeting(ctx, id);
  if ((await selectConclusions(ctx, id)).length > 0)
    throw ruleBroken('has_conclusions', {
      vi: 'Cuộc họp đã có kết luận nên không hủy được',
      en: 'The meeting has conclusions and cannot be cancelled',
    });
  await ctx.db.deleteFrom('steering_meeting').where('id', '=', id).execute();
  recordMeetingEvent(ctx, 'steering.cancel_meeting', meeting);
  await notifyMembers(ctx, meeting, 'cancelled');
  return {};
};

export const closeSteeringMeeting: Verb<typeof contract.closeSteeringMeeting> = async (ctx, { id }) => {
  const meeting = await lockOpenMeeting(ctx, id);
  if (meeting.heldOn > localDay(ctx.now))
    throw ruleBroken('not_held', {
      vi: 'Chưa đến ngày họp; nếu họp sớm hơn, hãy sửa ngày họp trước',
      en: 'The day of the meeting has not come; if it was held earlier, change its day first',
    });
  const figures = meeting.figures ?? (await readBriefing(ctx, meeting));
  await updateRow(ctx, meeting)
    .set({ closed_at: ctx.now, figures: json(figures) })
    .execute();
  recordMeetingEvent(ctx, 'steering.close_meeting', meeting);
  await notifyMembers(ctx, meeting, 'closed');
  return {};
};

export const reopenSteeringMeeting: Verb<typeof contract.reopenSteeringMeeting> = async (ctx, input) => {
  const { id, reason, keepsFigures } = input;
  const meeting = await lockMeeting(ctx, id);
  if (!meeting.closedAt)
    throw ruleBroken('meeting_open', { vi: 'Cuộc họp chưa kết thúc', en: 'The meeting is not closed' });
  refuseSecretWords([reason]);
  await updateRow(ctx, meeting)
    .set({ closed_at: null, ...(!keepsFigures && { figures: null }) })
    .execute();
  recordMeetingEvent(ctx, 'steering.reopen_meeting', meeting, { reason, keepsFigures });
  return {};
};
