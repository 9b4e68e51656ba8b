// The classes of the order of allotment, first served first.
import { z } from 'zod';
import type { Words } from '../../../kernel/problem.ts';

export const PRIORITIES = [
  'emergency',
  'national',
  'advance_repayment',
  'finished',
  'oda',
  'partnership',
  'ending',
  'on_schedule',
  'preparation',
  'arrears',
  'subsidy',
  'policy_credit',
  'new_start',
] as const;
export const Priority = z.enum(PRIORITIES);
export type Priority = z.output<typeof Priority>;

export const PRIORITY_NAMES: Record<Priority, Words> = {
  emergency: { vi: 'Dự án khẩn cấp', en: 'Emergency project' },
  national: { vi: 'Chương trình, dự án quốc gia', en: 'National programme or project' },
  advance_repayment: { vi: 'Hoàn trả vốn ứng trước', en: 'Repayment of advanced capital' },
  finished: { vi: 'Đã hoàn thành, còn thiếu vốn', en: 'Finished, short of capital' },
  oda: { vi: 'Dự án ODA và vốn đối ứng', en: 'ODA project and counterpart capital' },
  partnership: { vi: 'Dự án đối tác công tư', en: 'Public-private partnership' },
  ending: { vi: 'Chuyển tiếp, hoàn thành trong kỳ', en: 'Continuing, ends in the period' },
  on_schedule: { vi: 'Chuyển tiếp theo tiến độ', en: 'Continuing on schedule' },
  preparation: { vi: 'Quy hoạch, chuẩn bị đầu tư', en: 'Planning and preparation' },
  arrears: { vi: 'Trả nợ đọng xây dựng cơ bản', en: 'Old debt for works' },
  subsidy: { vi: 'Cấp bù lãi suất, vốn điều lệ', en: 'Interest subsidy, charter capital' },
  policy_credit: { vi: 'Tín dụng chính sách', en: 'Policy credit' },
  new_start: { vi: 'Khởi công mới', en: 'New start' },
};
