import type { EditsOf } from '../slice.ts';
import type { contract } from './contract.ts';
import { selectSettings } from './queries/settings.ts';

export const edits: EditsOf<typeof contract> = {
  setOpenDataSettings: {
    read: selectSettings,
    labels: {
      prefix: { vi: 'Tiền tố OC4IDS', en: 'OC4IDS prefix' },
      licenseUrl: { vi: 'Giấy phép', en: 'Licence' },
    },
  },
};
