// The public projects as flat tables, joined by the identifier that they also have in OC4IDS.
import { SOURCE_NAMES } from '../../capital-plans/contract.ts';
import { projectFields } from '../../projects/contract.ts';
import { KIND_NAMES, STATUS_NAMES } from '../../projects/rules.ts';
import type { PublicProject, TABLES } from '../contract.ts';
import { paidThrough } from './capital.ts';

type Format = 'decimal' | 'date';
type Row = Record<string, string | null>;

const FORMATS: Record<string, Format> = {
  'Vĩ độ': 'decimal',
  'Kinh độ': 'decimal',
  'Khởi công': 'date',
  'Hoàn thành': 'date',
  'Giải ngân đến ngày': 'date',
};
const IDENTITY = ['Định danh', 'Mã', 'Tên dự án'] as const;
const HEADERS = {
  projects: [
    ...IDENTITY,
    ...[
      'Loại',
      'Nhóm',
      'Ngành, lĩnh vực',
      'Quy mô',
      'Địa điểm',
      'Vĩ độ',
      'Kinh độ',
      'Đơn vị phụ trách',
      'Chủ đầu tư',
    ],
    ...['Khởi công', 'Hoàn thành', 'Trạng thái', 'Số mốc', 'Số mốc đã đạt', 'Tổng mức đầu tư (triệu đồng)'],
    ...['Đã bố trí (triệu đồng)', 'Đã giải ngân (triệu đồng)', 'Minh họa'],
  ],
  capital: [
    ...IDENTITY,
    ...['Kế hoạch', 'Từ năm', 'Đến năm', 'Nguồn vốn', 'Vốn kéo dài', 'Kế hoạch vốn (triệu đồng)'],
    ...['Đã giải ngân (triệu đồng)', 'Giải ngân đến ngày', 'Minh họa'],
  ],
};

const yesOrNo = (isSo: boolean): string => (isSo ? 'có' : 'không');

const projectCells = (project: PublicProject) => [
  KIND_NAMES[project.kind].vi,
  project.group && projectFields.group.options[project.group].vi,
  project.sector && projectFields.sector.options[project.sector].vi,
  project.size,
  project.place,
  project.latitude,
  project.longitude,
  project.ownerUnit.name,
  project.investor,
  project.startsOn,
  project.endsOn,
  STATUS_NAMES[project.status].vi,
  String(project.milestones.length),
  String(project.milestones.filter(({ actualOn }) => actualOn).length),
  project.totalCost,
  project.allotted,
  project.paid,
];

const capitalCells = ({ capital }: PublicProject) =>
  capital.map((one) => [
    one.firstYear === one.lastYear ? 'hằng năm' : 'trung hạn',
    String(one.firstYear),
    String(one.lastYear),
    SOURCE_NAMES[one.source].vi,
    yesOrNo(one.isCarriedOver),
    one.planned,
    one.paid,
    paidThrough(one),
  ]);

export const toTable = (
  table: (typeof TABLES)[number],
  projects: readonly PublicProject[],
  prefix: string,
) => ({
  columns: HEADERS[table].map((header, at) => {
    const format: Format | undefined = header.endsWith('(triệu đồng)') ? 'decimal' : FORMATS[header];
    return { header, key: String(at), ...(format && { format }) };
  }),
  rows: projects.flatMap((project) =>
    (table === 'projects' ? [projectCells(project)] : capitalCells(project)).map((cells): Row => {
      const all = [
        `${prefix}-${project.id}`,
        project.code,
        project.name,
        ...cells,
        yesOrNo(project.illustrative),
      ];
      return Object.fromEntries(all.entries());
    }),
  ),
});
