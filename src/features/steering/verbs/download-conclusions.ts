import { officialFor } from '../../announcements/index.ts';
import { contentTypeOf } from '../../documents/index.ts';
import { day } from '../../investment-reports/index.ts';
import type { Verb } from '../../slice.ts';
import { paperWriter } from '../../templates/index.ts';
import type { contract } from '../contract.ts';
import { composeNotice } from '../notice-text.ts';
import { readMeeting } from '../queries/briefing.ts';
import { findGroup } from '../queries/group.ts';

export const downloadSteeringConclusions: Verb<typeof contract.downloadSteeringConclusions> = async (
  ctx,
  { id },
) => {
  const meeting = await readMeeting(ctx, id);
  const group = await findGroup(ctx);
  const name = group?.name ?? 'Ban chỉ đạo';
  const summary = `kết luận của ${name} tại cuộc họp ngày ${day(meeting.heldOn)}${meeting.closedAt ? '' : ' (dự thảo)'}`;
  const official = await officialFor(ctx, summary);
  const write = await paperWriter(ctx, official.profile);
  const units = new Set(meeting.conclusions.flatMap(({ task }) => task?.unitName ?? []));
  return {
    fileName: `thong-bao-ket-luan-${meeting.heldOn}.docx`,
    contentType: contentTypeOf('docx'),
    bytes: new Uint8Array(),
    render: () =>
      write({
        superior: official.issuer,
        issuer: name.toLocaleUpperCase('vi'),
        number: '',
        place: official.place,
        date: meeting.heldOn,
        typeName: 'THÔNG BÁO',
        summary,
        blocks: composeNotice(meeting, name),
        signature: {
          title: 'TRƯỞNG BAN',
          name: group?.members.find(({ role }) => role === 'head')?.name ?? '',
        },
        recipients: ['Các thành viên Ban chỉ đạo', ...units, 'Lưu hồ sơ'],
        language: 'vi',
      }),
  };
};
