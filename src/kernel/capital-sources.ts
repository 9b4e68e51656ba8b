// The sources of public capital, shared by projects and capital plans.
import { z } from 'zod';
import type { Words } from './problem.ts';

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
