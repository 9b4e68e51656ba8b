// The other 49 projects of the plan for 2021. All are invented, and finished by today.
import type { NationalProgramme, Source } from '../../../src/features/capital-plans/contract.ts';
import type { contract } from '../../../src/features/projects/contract.ts';
import type { RequestOf } from '../../../src/kernel/endpoint.ts';
import { UNITS } from '../units.ts';

type Kind = Pick<RequestOf<typeof contract.createProject>, 'sector' | 'fieldClass'>;
const WORKS: Kind = { sector: 'economy', fieldClass: 'infrastructure' };
const civil = (sector: Kind['sector']): Kind => ({ sector, fieldClass: 'civil' });

/** `weight` is the project's share in what the key projects leave of its source. */
type Row = [name: string, owner: string, kind: Kind, source: Source, weight: number];

const ROWS: Row[] = [
  ['Kè chống sạt lở bờ biển Cồn Ngoài', 'SNN', WORKS, 'central', 8],
  ['Hệ thống thủy lợi Nam Bến Tre', 'SNN', WORKS, 'central', 11],
  ['Cảng cá Ba Tri, mở rộng', 'SNN', WORKS, 'central', 5],
  ['Đường tỉnh 883, đoạn Giao Long – Phú Thuận', 'SKHDT', WORKS, 'central', 7],
  ['Cấp nước sinh hoạt cù lao Minh', 'SNN', WORKS, 'oda', 3],
  [
    'Trồng rừng ngập mặn chắn sóng Thạnh Phong',
    'SNN',
    { sector: 'environment', fieldClass: 'agriculture' },
    'oda',
    1,
  ],
  ['Đường huyện 14, đoạn Phước Mỹ Trung', 'MCB', WORKS, 'lottery', 6],
  ['Trung tâm y tế huyện Mỏ Cày Bắc', 'SYT', civil('health'), 'lottery', 5],
  ['Trung tâm y tế huyện Chợ Lách', 'SYT', civil('health'), 'lottery', 4],
  ['Trung tâm kiểm soát bệnh tật tỉnh', 'SYT', civil('health'), 'lottery', 3],
  ['Thiết bị hồi sức cho Bệnh viện Cù Lao Minh', 'SYT', civil('health'), 'lottery', 2],
  ['Trường THPT An Thới, xây mới', 'SGDDT', civil('education'), 'land_use', 4],
  ['Trường THPT Chuyên Bến Tre, khối thí nghiệm', 'SGDDT', civil('education'), 'lottery', 3],
  ['Phòng học tin học cho 32 trường tiểu học', 'SGDDT', civil('education'), 'lottery', 2],
  ['Trường Cao đẳng Đồng Khởi, xưởng thực hành', 'SLDTBXH', civil('education'), 'lottery', 3],
  ['Trung tâm bảo trợ xã hội tỉnh', 'SLDTBXH', civil('social'), 'lottery', 2],
  ['Khu tái định cư Phú Thuận', 'SCT', WORKS, 'land_use', 5],
  ['Chợ đầu mối nông sản Mỏ Cày', 'SCT', civil('economy'), 'land_use', 2],
  ['Đóng cửa bãi rác Phú Hưng', 'STNMT', { ...WORKS, sector: 'environment' }, 'land_use', 3],
  ['Trạm quan trắc độ mặn tự động', 'STNMT', civil('environment'), 'local_balance', 2],
  ['Trung tâm dữ liệu của tỉnh', 'STTTT', civil('science'), 'local_balance', 4],
  ['Kho lưu trữ chuyên dụng', 'SNV', civil('administration'), 'local_balance', 3],
  ['Hệ thống quản lý tài sản công', 'STC', civil('science'), 'local_balance', 1],
  ['Trụ sở làm việc công an 12 xã', 'CA', civil('security'), 'local_balance', 4],
  ['Thao trường huấn luyện tổng hợp', 'BCHQS', civil('defence'), 'local_balance', 3],
];

const LOCALITIES: [owner: string, road: string, school: string][] = [
  ['CT', 'Đường vào trung tâm xã Tam Phước', 'Trường tiểu học Tiên Thủy'],
  ['BD', 'Cầu và đường liên xã Thới Lai – Vang Quới', 'Trường mầm non Lộc Thuận'],
  ['GT', 'Đường huyện 10, đoạn Tân Hào', 'Trường THCS Lương Hòa'],
  ['BTRI', 'Thoát nước thị trấn Ba Tri', 'Trường tiểu học An Đức'],
  ['MCN', 'Đường tránh thị trấn Mỏ Cày', 'Trường THCS Định Thủy'],
  ['MCB', 'Cầu Thanh Tân', 'Trường mầm non Nhuận Phú Tân'],
  ['CL', 'Đê bao cồn Phú Đa', 'Trường tiểu học Vĩnh Thành'],
  ['TPHU', 'Đường ra Cồn Bửng', 'Trường THCS Giao Thạnh'],
];

export type OtherProject = Kind & {
  code: string;
  name: string;
  owner: string;
  place: string;
  source: Source;
  programme?: NationalProgramme;
  weight: number;
  firstYear: number;
};

const nameOf = (code: string): string => UNITS.find((unit) => unit.code === code)?.name ?? code;
const placeOf = (owner: string): string =>
  nameOf(LOCALITIES.some(([code]) => code === owner) ? owner : 'BENTRE');

const ofLocalities = LOCALITIES.flatMap(([owner, road, school], at): Row[] => [
  [road, owner, WORKS, 'local_balance', 3 + (at % 4)],
  [school, owner, civil('education'), 'lottery', 2 + (at % 3)],
]);
const newRural = LOCALITIES.map(([owner], at) => ({
  ...WORKS,
  name: `Hạ tầng nông thôn mới ${nameOf(owner).replace('Huyện', 'huyện')}`,
  owner,
  source: 'central' as const,
  programme: 'new_rural' as const,
  weight: 1 + (at % 3) / 2,
}));

export const OTHER_PROJECTS: OtherProject[] = [
  ...[...ROWS, ...ofLocalities].map(([name, owner, kind, source, weight]) => ({
    ...kind,
    name,
    owner,
    source,
    weight,
  })),
  ...newRural,
].map((project, at) => ({
  ...project,
  code: `DA-${String(at + 1).padStart(3, '0')}`,
  place: placeOf(project.owner),
  firstYear: at % 3 === 2 ? 2021 : 2020,
}));
