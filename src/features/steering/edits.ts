import type { EditsOf } from '../slice.ts';
import type { contract } from './contract.ts';
import { getConclusionRow } from './queries/conclusions.ts';
import { findGroup } from './queries/group.ts';
import { getMeetingRow } from './queries/meetings.ts';

export const edits: EditsOf<typeof contract> = {
  saveSteeringGroup: {
    read: findGroup,
    labels: {
      basis: { vi: 'Quyết định thành lập', en: 'Founding decision' },
      members: { vi: 'Thành viên', en: 'Members' },
    },
  },
  updateSteeringMeeting: {
    read: async (ctx, { id }) => {
      const { figures: _, revision: __, ...fields } = await getMeetingRow(ctx, id);
      return fields;
    },
    labels: {
      heldOn: { vi: 'Ngày họp', en: 'Day' },
      startsAt: { vi: 'Giờ họp', en: 'Time' },
      year: { vi: 'Kế hoạch vốn năm', en: 'Year of the plan' },
      month: { vi: 'Số liệu đến hết', en: 'Figures up to' },
      chair: { vi: 'Chủ trì', en: 'Chair' },
      attendance: { vi: 'Thành phần dự họp', en: 'Attendance' },
      assessment: { vi: 'Đánh giá của chủ trì', en: 'Assessment of the chair' },
    },
  },
  updateSteeringConclusion: {
    read: getConclusionRow,
    labels: { text: { vi: 'Nội dung kết luận', en: 'Conclusion' } },
  },
};
