import type { EventWords, RecordKinds } from '../../kernel/record-kind.ts';

export const records = {
  open_data_settings: {
    name: { vi: 'thiết lập dữ liệu mở', en: 'open data settings' },
    plural: { vi: 'Dữ liệu mở', en: 'Open data' },
    read: 'investment.manage',
    shownIn: ['/api/open-data-settings'],
    isApartFromFigures: true,
  },
} as const satisfies RecordKinds;

export const events = {
  'open_data.set': {
    vi: 'sửa thiết lập dữ liệu mở về dự án[, tiền tố {prefix}]',
    en: 'changed the open data settings of projects[, prefix {prefix}]',
  },
} as const satisfies EventWords;
