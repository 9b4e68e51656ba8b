import { formatDay } from '../../../kernel/format.ts';
import type { Words } from '../../../kernel/problem.ts';
import type { Context } from '../../../store/context.ts';
import { notify, settle } from '../../notices/index.ts';
import { listMemberIds } from '../queries/group.ts';
import type { MeetingRow } from '../queries/meetings.ts';

const NEWS = {
  planned: { vi: 'Mời họp', en: 'Invitation' },
  moved: { vi: 'Đổi lịch họp', en: 'Meeting moved' },
  cancelled: { vi: 'Hủy cuộc họp', en: 'Meeting cancelled' },
  closed: { vi: 'Đã có kết luận', en: 'Conclusions are ready' },
} as const satisfies Record<string, Words>;

/** Replaces the earlier notices of the meeting. */
export const notifyMembers = async (
  ctx: Context,
  meeting: MeetingRow,
  news: keyof typeof NEWS,
): Promise<void> => {
  const { id, title, heldOn, startsAt, place, revision } = meeting;
  const isAhead = news === 'planned' || news === 'moved';
  const titleIn = (lang: keyof Words) => {
    const when = [isAhead && startsAt, formatDay(heldOn, lang), isAhead && place].filter(Boolean).join(', ');
    return `${NEWS[news][lang]}: ${title} (${when})`;
  };
  await settle(ctx, `steering_meeting:${id}`);
  await notify(ctx, {
    to: await listMemberIds(ctx),
    kind: 'steering_meeting',
    key: `steering_meeting:${id}/${news}-${revision}`,
    objectType: 'steering_meeting',
    objectId: id,
    title: { vi: titleIn('vi'), en: titleIn('en') },
    link: news === 'cancelled' ? '/investment/steering' : `/investment/steering/${id}`,
    dueOn: isAhead ? heldOn : null,
  });
};

export const recordMeetingEvent = (
  ctx: Context,
  verb: `steering.${string}`,
  { id, title }: Pick<MeetingRow, 'id' | 'title'>,
  data: Record<string, string | boolean> = {},
): void => ctx.record({ verb, objectType: 'steering_meeting', objectId: id, data: { title, ...data } });
