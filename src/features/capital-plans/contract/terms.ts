// The sources and kinds of public capital.
import { z } from 'zod';
import type { Words } from '../../../kernel/problem.ts';

export const SOURCES = [
  'central',
  'oda',
  'oda_on_lent',
  'local_balance',
  'land_use',
  'lottery',
  'deficit_borrowing',
  'own_revenue',
] as const;
export const Source = z.enum(SOURCES);
export type Source = z.output<typeof Source>;

export const SOURCE_NAMES: Record<Source, Words> = {
  central: { vi: 'Ngân sách trung ương', en: 'Central budget' },
  oda: { vi: 'Vốn nước ngoài (ODA)', en: 'Foreign capital (ODA)' },
  oda_on_lent: { vi: 'Vốn nước ngoài vay lại', en: 'On-lent foreign capital' },
  local_balance: { vi: 'Cân đối ngân sách địa phương', en: 'Local budget balance' },
  land_use: { vi: 'Tiền sử dụng đất', en: 'Land-use revenue' },
  lottery: { vi: 'Xổ số kiến thiết', en: 'Lottery revenue' },
  deficit_borrowing: { vi: 'Vay bù bội chi', en: 'Deficit borrowing' },
  own_revenue: { vi: 'Nguồn thu hợp pháp của đơn vị', en: 'Own revenue of units' },
};

/** The own revenue of units belongs to no budget: it is shown apart and left out of totals and rates. */
export const BUDGET_OF: Record<Source, 'central' | 'local' | null> = {
  central: 'central',
  oda: 'central',
  oda_on_lent: 'local',
  local_balance: 'local',
  land_use: 'local',
  lottery: 'local',
  deficit_borrowing: 'local',
  own_revenue: null,
};

export const CAPITAL_KINDS = ['current', 'carried_over', 'other'] as const;
export const CapitalKind = z.enum(CAPITAL_KINDS);
export type CapitalKind = z.output<typeof CapitalKind>;

export const CAPITAL_KIND_NAMES: Record<CapitalKind, Words> = {
  current: { vi: 'Vốn năm nay', en: 'Capital of this year' },
  carried_over: { vi: 'Vốn kéo dài', en: 'Carried-over capital' },
  other: { vi: 'Vốn khác', en: 'Other capital' },
};

export const NATIONAL_PROGRAMMES = ['new_rural', 'poverty_reduction', 'ethnic_minorities', 'other'] as const;
export const NationalProgramme = z.enum(NATIONAL_PROGRAMMES);
export type NationalProgramme = z.output<typeof NationalProgramme>;

export const NATIONAL_PROGRAMME_NAMES: Record<NationalProgramme, Words> = {
  new_rural: { vi: 'Xây dựng nông thôn mới', en: 'New rural development' },
  poverty_reduction: { vi: 'Giảm nghèo bền vững', en: 'Sustainable poverty reduction' },
  ethnic_minorities: {
    vi: 'Vùng đồng bào dân tộc thiểu số và miền núi',
    en: 'Ethnic minority and mountain areas',
  },
  other: { vi: 'Chương trình mục tiêu khác', en: 'Other target programme' },
};
