// The tables of the project workbook: projects, and their parts with the project's code.
import { SOURCE_NAMES } from '../../../kernel/capital-sources.ts';
import { listRuleOf, sheetColumnsOf } from '../../../kernel/field-cells.ts';
import type { Words } from '../../../kernel/problem.ts';
import type { ProjectKind, ProjectStatus } from '../contract.ts';
import { projectFields } from '../contract.ts';
import { DECISION_NAMES } from './decisions.ts';

/** Used for both export and import. */
export const KIND_NAMES: Record<ProjectKind, Words> = {
  key_work: { vi: 'Công trình trọng điểm', en: 'Key work' },
  public_investment: { vi: 'Dự án đầu tư công', en: 'Public investment' },
};
export const STATUS_NAMES: Record<ProjectStatus, Words> = {
  idea: { vi: 'Đề xuất', en: 'Proposed' },
  appraisal: { vi: 'Đang thẩm định', en: 'Under appraisal' },
  preparing: { vi: 'Chuẩn bị đầu tư', en: 'In preparation' },
  approved: { vi: 'Đã phê duyệt', en: 'Approved' },
  budgeted: { vi: 'Đã bố trí vốn', en: 'Budgeted' },
  building: { vi: 'Đang thi công', en: 'Under construction' },
  finished: { vi: 'Hoàn thành', en: 'Finished' },
  settled: { vi: 'Đã quyết toán', en: 'Settled' },
  closed: { vi: 'Đã tất toán', en: 'Closed' },
  paused: { vi: 'Tạm dừng', en: 'Paused' },
  stopped: { vi: 'Dừng hẳn', en: 'Stopped' },
  rejected: { vi: 'Không được chấp thuận', en: 'Rejected' },
};

export const YES_NO = { yes: { vi: 'Có', en: 'Yes' }, no: { vi: 'Không', en: 'No' } };

const OWN_COLUMNS = [
  { key: 'code', header: 'Mã' },
  { key: 'name', header: 'Tên công trình, dự án' },
  { key: 'kind', header: 'Loại', rule: listRuleOf(KIND_NAMES) },
  { key: 'ownerUnit', header: 'Mã đơn vị phụ trách' },
  { key: 'contributors', header: 'Mã đơn vị phối hợp' },
  { key: 'decision', header: 'Số quyết định đầu tư' },
  { key: 'status', header: 'Trạng thái', rule: listRuleOf(STATUS_NAMES) },
  { key: 'isPublic', header: 'Công khai', rule: listRuleOf(YES_NO) },
] as const;

/** The order of the first release, which programs may rely on; later fields follow. */
const ORDER: readonly string[] = [
  ...['code', 'name', 'kind', 'group', 'ownerUnit', 'contributors', 'investor', 'decision', 'totalCost'],
  ...['startsOn', 'endsOn', 'status', 'place', 'note'],
];
const placeOf = ({ key }: { key: string }): number => {
  const place = ORDER.indexOf(key);
  return place < 0 ? ORDER.length : place;
};

export const PROJECT_COLUMNS = [...OWN_COLUMNS, ...sheetColumnsOf(projectFields)].sort(
  (a, b) => placeOf(a) - placeOf(b),
);
const MILESTONE_COLUMNS = [
  { key: 'code', header: 'Mã' },
  { key: 'name', header: 'Mốc tiến độ' },
  { key: 'plannedOn', header: 'Kế hoạch', format: 'date' },
  { key: 'actualOn', header: 'Thực tế', format: 'date' },
  { key: 'note', header: 'Ghi chú' },
  { key: 'forecastOn', header: 'Dự kiến', format: 'date' },
] as const;
const SOURCE_COLUMNS = [
  { key: 'code', header: 'Mã' },
  { key: 'source', header: 'Nguồn vốn được duyệt', rule: listRuleOf(SOURCE_NAMES) },
  { key: 'amount', header: 'Số vốn (triệu đồng)', format: 'decimal' },
] as const;
const DECISION_COLUMNS = [
  { key: 'code', header: 'Mã' },
  { key: 'kind', header: 'Loại quyết định', rule: listRuleOf(DECISION_NAMES) },
  { key: 'decidedOn', header: 'Ngày quyết định', format: 'date' },
  { key: 'decider', header: 'Cơ quan quyết định' },
  { key: 'symbol', header: 'Số, ký hiệu' },
  { key: 'amount', header: 'Số vốn (triệu đồng)', format: 'decimal' },
  { key: 'note', header: 'Nội dung' },
] as const;

export const PART_SHEETS = {
  milestones: { name: 'Mốc tiến độ', columns: MILESTONE_COLUMNS },
  sources: { name: 'Nguồn vốn', columns: SOURCE_COLUMNS },
  decisions: { name: 'Quyết định', columns: DECISION_COLUMNS },
};
export type ProjectColumn = (typeof PROJECT_COLUMNS)[number]['key'];
