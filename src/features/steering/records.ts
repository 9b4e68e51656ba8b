import type { EventWords, NoticeWords, RecordKinds } from '../../kernel/record-kind.ts';

export const records = {
  steering_group: {
    name: { vi: 'Ban chỉ đạo giải ngân', en: 'steering group' },
    plural: { vi: 'Ban chỉ đạo giải ngân', en: 'Steering group' },
    read: 'investment.read',
    shownIn: ['/api/steering'],
    isApartFromFigures: true,
  },
  steering_meeting: {
    name: { vi: 'cuộc họp Ban chỉ đạo', en: 'meeting of the steering group' },
    plural: { vi: 'Cuộc họp Ban chỉ đạo', en: 'Meetings of the steering group' },
    read: 'investment.read',
    page: '/investment/steering/:id',
    isSearchable: true,
    hasReaders: true,
    shownIn: ['/api/steering', '/api/notices'],
    isApartFromFigures: true,
  },
} as const satisfies RecordKinds;

export const notices = {
  steering_meeting: { vi: 'Cuộc họp Ban chỉ đạo giải ngân', en: 'Meetings of the steering group' },
} as const satisfies NoticeWords;

export const events = {
  'steering.save_group': {
    vi: 'lưu danh sách {name}[: {members}]',
    en: 'saved the members of {name}[: {members}]',
  },
  'steering.plan_meeting': { vi: 'lên lịch cuộc họp {title}', en: 'planned the meeting {title}' },
  'steering.change_meeting': { vi: 'sửa cuộc họp {title}', en: 'changed the meeting {title}' },
  'steering.cancel_meeting': { vi: 'hủy cuộc họp {title}', en: 'cancelled the meeting {title}' },
  'steering.close_meeting': {
    vi: 'kết thúc cuộc họp {title} và chốt số liệu',
    en: 'closed the meeting {title} and stored its figures',
  },
  'steering.reopen_meeting': {
    vi: 'mở lại cuộc họp {title}[, vì {reason}]',
    en: 'reopened the meeting {title}[, because {reason}]',
  },
  'steering.add_conclusion': {
    vi: 'ghi kết luận của cuộc họp {title}[: {text}]',
    en: 'recorded a conclusion of the meeting {title}[: {text}]',
  },
  'steering.change_conclusion': {
    vi: 'sửa kết luận của cuộc họp {title}[: {text}]',
    en: 'changed a conclusion of the meeting {title}[: {text}]',
  },
  'steering.remove_conclusion': {
    vi: 'bỏ kết luận của cuộc họp {title}[: {text}]',
    en: 'removed a conclusion of the meeting {title}[: {text}]',
  },
} as const satisfies EventWords;
