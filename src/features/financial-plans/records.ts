import type { EventWords, NoticeWords, RecordKinds } from '../../kernel/record-kind.ts';

export const records = {
  financial_plan: {
    name: { vi: 'kế hoạch tài chính', en: 'financial plan' },
    plural: { vi: 'Kế hoạch tài chính', en: 'Financial plans' },
    read: 'finance.read',
    page: '/investment/financial-plan/:id',
    isSearchable: true,
    hasReaders: true,
    shownIn: ['/api/financial-plans'],
    isApartFromFigures: true,
  },
} as const satisfies RecordKinds;

export const notices = {
  financial_step_due: { vi: 'Đến hạn một bước của kế hoạch tài chính', en: 'Due steps of a financial plan' },
} as const satisfies NoticeWords;

export const events = {
  'financial_plans.create': { vi: 'lập {title}', en: 'started {title}' },
  'financial_plans.update': { vi: 'sửa phần lời của {title}', en: 'changed the texts of {title}' },
  'financial_plans.share': { vi: 'mở {title} cho mọi người xem', en: 'opened {title} to everybody' },
  'financial_plans.withdraw': { vi: 'chuyển {title} về dự thảo', en: 'made {title} a draft again' },
  'financial_plans.delete': { vi: 'xóa {title}', en: 'deleted {title}' },
  'financial_plans.enter': {
    vi: 'lưu bản {version} của {title} ({count} ô), vì {reason}',
    en: 'saved version {version} of {title} ({count} cells), because {reason}',
  },
  'financial_plans.step': { vi: 'ghi nhận bước “{step}” của {title}', en: 'recorded “{step}” for {title}' },
  'financial_plans.remove_step': {
    vi: 'hủy ghi nhận bước “{step}” của {title}',
    en: 'took back “{step}” for {title}',
  },
  'financial_plans.add_scenario': {
    vi: 'lưu kịch bản “{name}” của {title}',
    en: 'saved the scenario “{name}” of {title}',
  },
  'financial_plans.remove_scenario': {
    vi: 'xóa kịch bản “{name}” của {title}',
    en: 'deleted the scenario “{name}” of {title}',
  },
  'financial_plans.file_report': { vi: 'vào sổ báo cáo về {title}', en: 'filed the report on {title}' },
} as const satisfies EventWords;
