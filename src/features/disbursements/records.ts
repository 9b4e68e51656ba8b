import type { EventWords, NoticeWords, RecordKinds } from '../../kernel/record-kind.ts';

export const records = {
  disbursement: {
    name: { vi: 'số liệu giải ngân', en: 'disbursement' },
    plural: { vi: 'Giải ngân', en: 'Disbursement' },
    read: 'investment.read',
    shownIn: ['/api/disbursements', '/api/capital-plans', '/api/projects'],
    isApartFromFigures: true,
  },
} as const satisfies RecordKinds;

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
} as const satisfies EventWords;
