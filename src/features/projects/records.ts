// The kinds of records this slice keeps, and the words of its entries in the audit log.
import type { EventWords, NoticeWords, RecordKinds } from '../../kernel/record-kind.ts';

export const records = {
  project: {
    name: { vi: 'công trình, dự án', en: 'project' },
    plural: { vi: 'Công trình, dự án', en: 'Projects' },
    read: 'projects.read',
    page: '/projects/:id',
    isSearchable: true,
    shownIn: [
      '/api/projects',
      '/api/key-projects',
      '/api/tasks',
      '/api/notices',
      '/api/capital-plans',
      '/api/disbursements',
      '/api/investment-analysis',
      '/api/open-data-settings',
    ],
    hasReaders: true,
    isApartFromFigures: true,
    webhookTopic: 'projects',
  },
} as const satisfies RecordKinds;

export const notices = {
  project_decision_due: { vi: 'Dự án chờ quyết định đến hạn', en: 'Decisions about projects that are due' },
} as const satisfies NoticeWords;

export const events = {
  'projects.create': {
    vi: 'thêm công trình, dự án {code}[: {name}]',
    en: 'entered the project {code}[: {name}]',
  },
  'projects.change': {
    vi: 'sửa công trình, dự án {code}[: {name}][, vì {reason}]',
    en: 'changed the project {code}[: {name}][, because {reason}]',
  },
  'projects.set_photo': {
    vi: 'đặt ảnh của công trình, dự án {code}',
    en: 'set the photo of the project {code}',
  },
  'projects.remove_photo': {
    vi: 'xóa ảnh của công trình, dự án {code}',
    en: 'deleted the photo of the project {code}',
  },
  'projects.reach_milestone': {
    vi: 'báo mốc tiến độ của công trình, dự án {code}[: {reason}]',
    en: 'reported a milestone of the project {code}[: {reason}]',
  },
} as const satisfies EventWords;
