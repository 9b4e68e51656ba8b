import type { EventWords, NoticeWords, RecordKinds } from '../../kernel/record-kind.ts';

export const records = {
  obstacle: {
    name: { vi: 'vướng mắc của dự án', en: 'obstacle of a project' },
    plural: { vi: 'Vướng mắc của dự án', en: 'Obstacles of projects' },
    read: 'investment.read',
    shownIn: [
      '/api/steering',
      '/api/investment-reports',
      '/api/key-projects',
      '/api/obstacles',
      '/api/notices',
    ],
    isApartFromFigures: true,
  },
} as const satisfies RecordKinds;

export const notices = {
  obstacle_raised: { vi: 'Vướng mắc mới của dự án', en: 'New obstacles of projects' },
} as const satisfies NoticeWords;

export const events = {
  'obstacles.raise': {
    vi: 'nêu vướng mắc của dự án {project}[: {text}]',
    en: 'raised an obstacle of the project {project}[: {text}]',
  },
  'obstacles.change': {
    vi: 'sửa vướng mắc của dự án {project}[: {text}]',
    en: 'changed an obstacle of the project {project}[: {text}]',
  },
  'obstacles.assign': {
    vi: 'giao {unit} tháo gỡ vướng mắc của dự án {project}',
    en: 'assigned an obstacle of the project {project} to {unit}',
  },
  'obstacles.resolve': {
    vi: 'ghi nhận đã tháo gỡ vướng mắc của dự án {project}',
    en: 'recorded an obstacle of the project {project} as resolved',
  },
} as const satisfies EventWords;
