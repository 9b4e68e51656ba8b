// An empty table with one row for each project and source.
import type { Sheet, SheetColumn } from '../../../formats/write/index.ts';
import { SOURCE_NAMES } from '../../../kernel/capital-sources.ts';
import { listRuleOf } from '../../../kernel/field-cells.ts';
import { CAPITAL_KIND_NAMES, NATIONAL_PROGRAMME_NAMES } from '../../capital-plans/index.ts';
import { projectFields } from '../../projects/index.ts';
import { firstYearOf } from '../read/layout.ts';
import { money, UNIT_NOTE } from './plan-lines.ts';

const TEXT_COLUMNS: SheetColumn[] = [
  { key: 'name', header: 'Tên dự án', width: 48 },
  { key: 'code', header: 'Mã dự án', width: 13 },
  { key: 'owner', header: 'Chủ đầu tư', width: 28 },
  { key: 'group', header: 'Nhóm', width: 8, rule: listRuleOf(projectFields.group.options) },
  { key: 'sector', header: 'Ngành, lĩnh vực', width: 22 },
  { key: 'place', header: 'Địa điểm', width: 20 },
  { key: 'period', header: 'Thời gian KC–HT', width: 12 },
  { key: 'source', header: 'Nguồn vốn', width: 28, rule: listRuleOf(SOURCE_NAMES) },
  { key: 'kind', header: 'Loại vốn', width: 14, rule: listRuleOf(CAPITAL_KIND_NAMES) },
  {
    key: 'programme',
    header: 'Chương trình mục tiêu',
    width: 22,
    rule: listRuleOf(NATIONAL_PROGRAMME_NAMES),
  },
];

export const buildTemplateSheet = (year: number): Sheet => {
  const [plan, paid] = [{ over: `Kế hoạch năm ${year}` }, { over: 'Giải ngân' }];
  return {
    name: 'Kế hoạch vốn',
    title: `KẾ HOẠCH VỐN ĐẦU TƯ CÔNG NĂM ${year}`,
    notes: [
      'Hướng dẫn: mỗi dự án và nguồn vốn một dòng. Cần tên dự án, chủ đầu tư, nguồn vốn; các cột khác có thể để trống. Thời gian ghi như 2021-2024.',
      UNIT_NOTE,
    ],
    columns: [
      ...TEXT_COLUMNS,
      money('totalCost', 'Tổng mức đầu tư'),
      money('mediumTerm', `Kế hoạch trung hạn ${firstYearOf(year)}–${firstYearOf(year) + 4}`),
      money('assigned', 'Thủ tướng giao', plan),
      money('added', 'Địa phương giao thêm', plan),
      money('accepted', 'Khối lượng nghiệm thu'),
      money('paid', 'Lũy kế', paid),
      money('advance', 'Trong đó tạm ứng', paid),
    ],
    rows: [],
    boldRows: new Set(),
    spareRows: 200,
    frozenColumns: 1,
  };
};
