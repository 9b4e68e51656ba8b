// The rows of a financial plan, after the forms 01, 02 and 07 of Decree 31/2017/NĐ-CP.
import { z } from 'zod';
import type { Words } from '../../../kernel/problem.ts';

export const BLOCKS = {
  assumptions: { vi: 'Giả định', en: 'Assumptions' },
  revenue: { vi: 'I. Thu ngân sách nhà nước', en: 'I. State revenue' },
  local_revenue: { vi: 'II. Thu ngân sách địa phương', en: 'II. Local budget revenue' },
  spending: { vi: 'III. Chi ngân sách địa phương', en: 'III. Local spending' },
  deficit: { vi: 'IV. Bội chi, bội thu', en: 'IV. Deficit or surplus' },
  borrowing: { vi: 'V. Vay', en: 'V. Borrowing' },
  debt: { vi: 'VI. Nợ', en: 'VI. Debt' },
} as const satisfies Record<string, Words>;
export type BlockCode = keyof typeof BLOCKS;

type Traits = {
  /** The sum that the row is a part of. */
  partOf?: string;
  /** "Trong đó": contained in this row and never added. */
  within?: string;
  /** Flows (the default) add up over the years; stocks and percentages do not. */
  measure?: 'stock' | 'percent';
  isSigned?: true;
  /** A yearly growth is meaningful. */
  grows?: true;
};
const row = (block: BlockCode, vi: string, en: string, traits: Traits = {}) => ({
  block,
  name: { vi, en },
  ...traits,
});
const rate = (vi: string, en: string) => row('assumptions', vi, en, { measure: 'percent', isSigned: true });
const revenue = (vi: string, en: string, traits: Traits = {}) =>
  row('revenue', vi, en, { partOf: 'revenue', ...traits });
const local = (vi: string, en: string, traits: Traits = {}) =>
  row('local_revenue', vi, en, { partOf: 'local_revenue', ...traits });
const spent = (vi: string, en: string, traits: Traits = {}) =>
  row('spending', vi, en, { partOf: 'spending', ...traits });
const grows = true;

export const ROWS = {
  grdp: row('assumptions', 'GRDP theo giá hiện hành', 'GRDP at current prices', { grows }),
  grdp_growth: rate('Tốc độ tăng GRDP', 'GRDP growth'),
  agriculture_growth: rate('Tốc độ tăng nông, lâm nghiệp, thủy sản', 'Growth of agriculture'),
  industry_growth: rate('Tốc độ tăng công nghiệp, xây dựng', 'Growth of industry and construction'),
  services_growth: rate('Tốc độ tăng dịch vụ', 'Growth of services'),
  cpi: rate('Tốc độ tăng giá tiêu dùng', 'Consumer price inflation'),

  revenue: row('revenue', 'Thu ngân sách nhà nước trên địa bàn', 'State revenue on the territory', { grows }),
  domestic: revenue('Thu nội địa', 'Domestic revenue', { grows }),
  land_use: row('revenue', 'Trong đó: tiền sử dụng đất', 'Of it: land use', { within: 'domestic' }),
  lottery: row('revenue', 'Trong đó: xổ số kiến thiết', 'Of it: lottery', { within: 'domestic' }),
  import_export: revenue('Thu từ xuất, nhập khẩu', 'Import and export', { grows }),
  crude_oil: revenue('Thu từ dầu thô', 'Crude oil'),
  aid: revenue('Thu viện trợ', 'Aid'),

  local_revenue: row('local_revenue', 'Thu ngân sách địa phương', 'Local budget revenue', { grows }),
  own_revenue: local('Thu được hưởng theo phân cấp', 'Decentralised revenue', { grows }),
  own_full: local('Các khoản hưởng 100%', 'Kept in full', { partOf: 'own_revenue', grows }),
  own_shared: local('Các khoản phân chia theo tỷ lệ', 'Shared by rate', { partOf: 'own_revenue', grows }),
  transfers: local('Thu bổ sung từ ngân sách cấp trên', 'Supplements from the central budget', { grows }),
  balancing: local('Bổ sung cân đối', 'Balancing supplement', { partOf: 'transfers', grows }),
  targeted: local('Bổ sung có mục tiêu', 'Targeted supplement', { partOf: 'transfers', grows }),
  from_reserve: local('Thu từ quỹ dự trữ tài chính', 'From the reserve fund'),
  surplus_brought: local('Thu kết dư', 'Surplus of the year before'),
  carried_forward: local('Thu chuyển nguồn từ năm trước', 'Carried forward'),
  other_revenue: local('Thu khác, chưa chi tiết', 'Other revenue, not itemised'),

  spending: row('spending', 'Chi ngân sách địa phương', 'Local spending', { grows }),
  investment: spent('Chi đầu tư phát triển', 'Investment', { grows }),
  recurrent: spent('Chi thường xuyên', 'Recurrent spending', { grows }),
  interest: spent('Chi trả nợ lãi', 'Interest'),
  reserve_fund: spent('Chi bổ sung quỹ dự trữ tài chính', 'To the reserve fund'),
  contingency: spent('Dự phòng ngân sách', 'Contingency'),
  salary_reform: spent('Chi tạo nguồn, điều chỉnh tiền lương', 'Salary reform'),
  programmes: spent('Chi các chương trình mục tiêu', 'Targeted programmes'),
  carried_on: spent('Chi chuyển nguồn sang năm sau', 'Carried to the next year'),
  other_spending: spent('Chi khác, chưa chi tiết', 'Other spending, not itemised'),

  deficit: row('deficit', 'Bội chi (+), bội thu (−)', 'Deficit (+), surplus (−)', { isSigned: true }),

  borrowing: row('borrowing', 'Tổng mức vay', 'Borrowing'),
  borrowed_for_deficit: row('borrowing', 'Vay để bù đắp bội chi', 'For the deficit', { partOf: 'borrowing' }),
  borrowed_to_repay: row('borrowing', 'Vay để trả nợ gốc', 'To repay principal', { partOf: 'borrowing' }),

  debt_opening: row('debt', 'Dư nợ đầu kỳ', 'Opening debt', { measure: 'stock' }),
  repaid: row('debt', 'Trả nợ gốc', 'Principal repaid'),
  repaid_by_loans: row('debt', 'Trả từ nguồn vay', 'Refinanced', { partOf: 'repaid' }),
  repaid_by_savings: row('debt', 'Trả từ bội thu, tăng thu, tiết kiệm chi', 'From surplus and savings', {
    partOf: 'repaid',
  }),
  debt_closing: row('debt', 'Dư nợ cuối kỳ', 'Closing debt', { measure: 'stock' }),
  overdue_debt: row('debt', 'Nợ quá hạn ngày 31/3', 'Overdue on 31 March', { measure: 'stock' }),
  ceiling_rate: row('debt', 'Tỷ lệ tính trần nợ', 'Rate of the ceiling', { measure: 'percent' }),
  debt_ceiling: row('debt', 'Trần dư nợ', 'Debt ceiling', { measure: 'stock' }),
  ceiling_used: row('debt', 'Dư nợ so với trần', 'Debt against the ceiling', { measure: 'percent' }),
};
export type RowCode = keyof typeof ROWS;
export const ROW_CODES = Object.keys(ROWS) as [RowCode, ...RowCode[]];
export const RowCode = z.enum(ROW_CODES);

const PARTS = Map.groupBy(ROW_CODES, (code) => ROWS[code].partOf);
export const listParts = (total: RowCode): RowCode[] => PARTS.get(total) ?? [];

const parentOf = (code: RowCode) => (ROWS[code].partOf ?? ROWS[code].within) as RowCode | undefined;

export const depthOf = (code: RowCode): number => {
  const parent = parentOf(code);
  return parent ? depthOf(parent) + 1 : 0;
};

export const rootOf = (code: RowCode): RowCode => {
  const parent = parentOf(code);
  return parent ? rootOf(parent) : code;
};

export const isPercent = (code: RowCode): boolean => ROWS[code].measure === 'percent';

const COMPUTED: readonly RowCode[] = ['deficit', 'debt_closing', 'debt_ceiling', 'ceiling_used'];
/** A total is computed from other rows; a stated one counts only while those are missing. */
export const isTotal = (code: RowCode): boolean => COMPUTED.includes(code) || listParts(code).length > 0;

/** The part that can take what a form includes in a total without listing it. */
export const REMAINDERS: Partial<Record<RowCode, RowCode>> = {
  local_revenue: 'other_revenue',
  spending: 'other_spending',
};
