// The two tables of the project workbook: projects, and milestones with their project's code.
import { listRuleOf, sheetColumnsOf } from '../../../kernel/field-cells.ts';
import type { Words } from '../../../kernel/problem.ts';
import type { ProjectKind, ProjectStatus } from '../contract.ts';
import { projectFields } from '../contract.ts';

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

const OWN_COLUMNS = [
  { key: 'code', header: 'Mã' },
  { key: 'name', header: 'Tên công trình, dự án' },
  { key: 'kind', header: 'Loại', rule: listRuleOf(KIND_NAMES) },
  { key: 'ownerUnit', header: 'Mã đơn vị phụ trách' },
  { key: 'contributors', header: 'Mã đơn vị phối hợp' },
  { key: 'decision', header: 'Số quyết định đầu tư' },
  { key: 'status', header: 'Trạng thái', rule: listRuleOf(STATUS_NAMES) },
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
export const MILESTONE_COLUMNS = [
  { key: 'code', header: 'Mã' },
  { key: 'name', header: 'Mốc tiến độ' },
  { key: 'plannedOn', header: 'Kế hoạch', format: 'date' },
  { key: 'actualOn', header: 'Thực tế', format: 'date' },
  { key: 'note', header: 'Ghi chú' },
  { key: 'forecastOn', header: 'Dự kiến', format: 'date' },
] as const;
export type ProjectColumn = (typeof PROJECT_COLUMNS)[number]['key'];
export type MilestoneColumn = (typeof MILESTONE_COLUMNS)[number]['key'];
