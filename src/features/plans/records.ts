// The kinds of records this slice keeps, and the words of its entries in the audit log.
import type { EventWords, RecordKinds } from '../../kernel/record-kind.ts';

export const records = {
  plan: {
    name: { vi: 'kế hoạch giao đơn vị', en: 'unit plan' },
    plural: { vi: 'Kế hoạch giao đơn vị', en: 'Unit plans' },
    read: 'resolutions.read',
    shownIn: [
      '/api/plans',
      '/api/overview',
      '/api/targets',
      '/api/unit-scorecard',
      '/api/insights',
      '/api/totals',
    ],
  },
} as const satisfies RecordKinds;

export const events = {
  'plans.assign': {
    vi: 'giao kế hoạch {period} về {indicator} cho {count} đơn vị',
    en: 'assigned plans of {period} for {indicator} to {count} units',
  },
} as const satisfies EventWords;
