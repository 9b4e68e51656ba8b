import type { EventWords, MenuPages, NoticeWords, RecordKinds } from '../../kernel/record-kind.ts';

export const records = {
  disbursement: {
    name: { vi: 'số liệu giải ngân', en: 'disbursement' },
    plural: { vi: 'Giải ngân', en: 'Disbursement' },
    read: 'investment.read',
    shownIn: [
      '/api/steering',
      '/api/investment-reports',
      '/api/key-projects',
      '/api/disbursements',
      '/api/capital-plans',
      '/api/projects',
      '/api/inbox',
      '/api/notices',
      '/api/investment-analysis',
      '/api/investment-indicators',
    ],
    isApartFromFigures: true,
  },
} as const satisfies RecordKinds;

export const menu = [
  {
    page: '/investment',
    name: { vi: 'Đầu tư', en: 'Investment' },
    right: 'investment.read',
    group: 'direction',
    position: 2,
    alsoFor: ['/projects'],
  },
] as const satisfies MenuPages;

export const notices = {
  disbursement_due: { vi: 'Báo cáo giải ngân đến hạn', en: 'Disbursement reports that are due' },
  disbursement_decrease: { vi: 'Số lũy kế giải ngân giảm', en: 'Decreases of cumulative disbursement' },
} as const satisfies NoticeWords;

export const events = {
  'disbursements.report': {
    vi: 'báo cáo giải ngân tháng {months} của {lines} dòng vốn',
    en: 'reported the disbursement of {lines} lines for {months}',
  },
  'disbursements.register': {
    vi: 'đăng ký giải ngân năm {year} cho {lines} dòng vốn',
    en: 'registered the monthly amounts of {lines} lines for {year}',
  },
  'disbursements.set_schedule': {
    vi: 'sửa tiến độ giải ngân dự kiến năm {year}',
    en: 'changed the expected disbursement curve of {year}',
  },
  'disbursements.save_statement': {
    vi: 'ghi số đối chiếu giải ngân tháng {month} của {issuer}',
    en: 'recorded the control totals of {issuer} for {month}',
  },
  'disbursements.remove_statement': {
    vi: 'xóa số đối chiếu giải ngân tháng {month}',
    en: 'removed the control totals for {month}',
  },
  'disbursements.publish': {
    vi: 'công bố số liệu giải ngân tháng {month}',
    en: 'published the disbursement of {month}',
  },
  'disbursements.reopen': {
    vi: 'mở lại số liệu giải ngân từ tháng {month}, vì {reason}',
    en: 'reopened the disbursement from {month}, because {reason}',
  },
} as const satisfies EventWords;
