// The kinds of records this slice keeps, and the words of its entries in the audit log.
import type { EventWords, RecordKinds } from '../../kernel/record-kind.ts';

export const records = {
  capital_plan: {
    name: { vi: 'kế hoạch vốn', en: 'capital plan' },
    plural: { vi: 'Kế hoạch vốn', en: 'Capital plans' },
    read: 'investment.read',
    shownIn: ['/api/key-projects', '/api/capital-plans', '/api/disbursements'],
    isApartFromFigures: true,
  },
} as const satisfies RecordKinds;

export const events = {
  'capital_plans.create': { vi: 'lập kế hoạch vốn {years}', en: 'created the capital plan {years}' },
  'capital_plans.set_totals': {
    vi: 'ghi tổng vốn theo nguồn của kế hoạch {years}, phiên bản {version}',
    en: 'set the totals by source of the capital plan {years}, version {version}',
  },
  'capital_plans.save_lines': {
    vi: 'sửa {lines} dòng của kế hoạch vốn {years}, phiên bản {version}',
    en: 'changed {lines} lines of the capital plan {years}, version {version}',
  },
} as const satisfies EventWords;
