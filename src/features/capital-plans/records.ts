// The kinds of records this slice keeps, and the words of its entries in the audit log.
import type { EventWords, NoticeWords, RecordKinds } from '../../kernel/record-kind.ts';

export const records = {
  capital_plan: {
    name: { vi: 'kế hoạch vốn', en: 'capital plan' },
    plural: { vi: 'Kế hoạch vốn', en: 'Capital plans' },
    read: 'investment.read',
    page: '/investment/plans/:id',
    isSearchable: true,
    shownIn: [
      '/api/steering',
      '/api/investment-reports',
      '/api/key-projects',
      '/api/capital-plans',
      '/api/disbursements',
      '/api/investment-analysis',
      '/api/investment-indicators',
    ],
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
  'capital_plans.delete': { vi: 'xóa kế hoạch vốn {years}', en: 'deleted the capital plan {years}' },
  'capital_plans.record_step': {
    vi: 'ghi nhận một bước thông qua kế hoạch vốn {years}, ngày {on}',
    en: 'recorded a step of approval of the capital plan {years}, dated {on}',
  },
  'capital_plans.remove_step': {
    vi: 'bỏ một bước thông qua kế hoạch vốn {years}',
    en: 'removed a step of approval of the capital plan {years}',
  },
  'capital_plans.explain': {
    vi: 'giải trình một điểm cần xem lại của kế hoạch vốn {years}',
    en: 'explained a finding of the capital plan {years}',
  },
  'capital_plans.remove_explanation': {
    vi: 'bỏ một giải trình của kế hoạch vốn {years}',
    en: 'removed an explanation from the capital plan {years}',
  },
  'capital_plans.propose_transfer': {
    vi: 'đề nghị điều chuyển {amount} triệu đồng trong kế hoạch vốn {years}',
    en: 'proposed to move {amount} million đồng inside the capital plan {years}',
  },
  'capital_plans.decide_transfer': {
    vi: 'ghi nhận quyết định điều chuyển {amount} triệu đồng trong kế hoạch vốn {years}',
    en: 'recorded the decision to move {amount} million đồng inside the capital plan {years}',
  },
  'capital_plans.reject_transfer': {
    vi: 'ghi nhận đề nghị điều chuyển trong kế hoạch vốn {years} không được chấp thuận',
    en: 'recorded the rejection of a transfer inside the capital plan {years}',
  },
  'capital_plans.withdraw_transfer': {
    vi: 'rút đề nghị điều chuyển trong kế hoạch vốn {years}',
    en: 'withdrew a transfer inside the capital plan {years}',
  },
  'capital_plans.carry_over': {
    vi: 'ghi nhận kéo dài {carried} và hủy {cancelled} triệu đồng của kế hoạch vốn {years}',
    en: 'recorded {carried} million đồng of the capital plan {years} as carried over and {cancelled} as cancelled',
  },
} as const satisfies EventWords;

export const notices = {
  capital_plan_due: { vi: 'Mốc thời gian của kế hoạch vốn', en: 'Due days of capital plans' },
  capital_changed: { vi: 'Vốn được giao hoặc điều chuyển', en: 'Capital assigned or moved' },
} as const satisfies NoticeWords;
