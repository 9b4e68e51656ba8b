// The steering group on disbursement, two meetings at the end of 2021, and obstacles of then and of today. All of it
// is illustrative.
import { type Cause, contract as obstacles } from '../../src/features/obstacles/contract.ts';
import { type MemberRole, contract as steering } from '../../src/features/steering/contract.ts';
import { contract as tasks } from '../../src/features/tasks/contract.ts';
import { localDay } from '../../src/kernel/format.ts';
import { mustGet } from '../../src/kernel/must-get.ts';
import { addDays } from '../../src/kernel/public-holidays.ts';
import type { Seeder } from '../seeder.ts';
import { PEOPLE } from './people.ts';

type Ids = Record<'units' | 'persons' | 'projects', ReadonlyMap<string, string>>;
const OFFICE = 'vanphong';

const MEMBERS: [key: string, role: MemberRole, area: string][] = [
  ['lanhdao', 'head', 'Chỉ đạo chung; các công trình trọng điểm'],
  ['kehoach', 'deputy', 'Kế hoạch vốn, điều chuyển vốn; các dự án giao thông'],
  ['uyvien', 'member', 'Các huyện Ba Tri, Bình Đại, Thạnh Phú'],
  ['nongnghiep', 'member', 'Thủy lợi, cấp nước; các dự án vốn nước ngoài'],
  ['yte', 'member', 'Y tế, giáo dục, văn hóa'],
  [OFFICE, 'secretary', 'Tổng hợp số liệu, theo dõi thực hiện kết luận'],
];

type Obstacle = [project: string, cause: Cause, text: string, since: string, unit?: string, due?: string];

/** With the day on which each was removed. */
const OF_2021: [...Required<Obstacle>, done: string][] = [
  [
    'CTTD-08',
    'design_change',
    'Bổ sung khối điều trị bệnh truyền nhiễm, thiết kế chưa được thẩm định',
    '2021-08-16',
    'SYT',
    '2021-11-25',
    '2021-12-10',
  ],
  [
    'CTTD-04',
    'materials',
    'Còn thiếu 420.000 m³ cát san lấp, mỏ trong tỉnh chưa được cấp phép',
    '2021-09-06',
    'STNMT',
    '2021-12-10',
    '2021-12-09',
  ],
  [
    'CTTD-01',
    'land_clearance',
    '42/318 hộ ở xã An Phước chưa nhận tiền vì chưa thống nhất chỗ tái định cư',
    '2021-10-04',
    'CT',
    '2021-12-15',
    '2021-12-14',
  ],
  [
    'CTTD-02',
    'land_clearance',
    '61 hộ trên đoạn qua huyện Ba Tri chưa nhận tiền bồi thường',
    '2021-09-20',
    'BTRI',
    '2021-12-15',
    '2021-12-15',
  ],
  [
    'CTTD-05',
    'contractor_selection',
    'Gói thầu số 8 chờ nhà tài trợ chấp thuận kết quả lựa chọn nhà thầu',
    '2021-10-11',
    'SNN',
    '2021-12-20',
    '2021-12-17',
  ],
  [
    'CTTD-11',
    'procedure',
    'Chưa ký hợp đồng vay lại nên chưa rút được vốn nước ngoài',
    '2021-07-01',
    'SKHDT',
    '2021-12-24',
    '2021-12-22',
  ],
];

const listCurrent = (today: string): Obstacle[] => [
  [
    'CTTD-01',
    'land_clearance',
    '17 hộ trên đường dẫn chưa bàn giao mặt bằng vì chưa thống nhất chỗ tái định cư',
    addDays(today, -58),
    'CT',
    addDays(today, 13),
  ],
  [
    'CTTD-04',
    'materials',
    'Giai đoạn 2 còn thiếu 260.000 m³ cát san lấp',
    addDays(today, -90),
    'STNMT',
    addDays(today, 25),
  ],
  [
    'CTTD-02',
    'compensation_council',
    'Đoạn qua Thạnh Phú chưa kiện toàn hội đồng bồi thường',
    addDays(today, -12),
  ],
];

type Conclusion = [text: string, unit?: string, due?: string, done?: string];
type Meeting = { heldOn: string; month: number; assessment: string; conclusions: Conclusion[] };

const MEETINGS: Meeting[] = [
  {
    heldOn: '2021-11-05',
    month: 10,
    assessment:
      'Thi công đã trở lại sau giãn cách nhưng khối lượng nghiệm thu chưa theo kịp. Phần vốn chưa giải ngân tập trung ở một số công trình lớn.',
    conclusions: [
      [
        'Rà soát khả năng giải ngân của từng dự án, lập danh mục đề nghị điều chuyển vốn',
        'SKHDT',
        '2021-11-26',
        '2021-11-24',
      ],
      [
        'Hoàn tất hồ sơ thanh toán phần khối lượng đã nghiệm thu của các dự án thủy lợi',
        'SNN',
        '2021-12-10',
        '2021-12-08',
      ],
      ['Lấy kết quả giải ngân làm một căn cứ đánh giá người đứng đầu chủ đầu tư năm 2021'],
    ],
  },
  {
    heldOn: '2021-12-06',
    month: 11,
    assessment:
      'Kết quả tháng 11 có chuyển biến nhưng chưa đạt yêu cầu. Nguyên nhân chính vẫn là mặt bằng, cát san lấp và thủ tục của các dự án vốn nước ngoài.',
    conclusions: [
      [
        'Trình Ủy ban nhân dân tỉnh điều chuyển vốn từ các dự án chậm sang các dự án có khối lượng chờ thanh toán',
        'SKHDT',
        '2021-12-15',
        '2021-12-14',
      ],
      [
        'Đối thoại với 42 hộ ở xã An Phước về phương án tái định cư cầu Rạch Miễu 2',
        'CT',
        '2021-12-13',
        '2021-12-13',
      ],
      [
        'Chủ đầu tư gửi hồ sơ thanh toán đến Kho bạc ngay khi có khối lượng, không dồn vào cuối tháng 01/2022',
      ],
    ],
  },
];

const raise = (
  { call }: Seeder,
  ids: Ids,
  day: string,
  [project, cause, text, sinceOn, unit, deadline]: Obstacle,
) =>
  call(OFFICE, `${day} 09:00`, obstacles.raiseObstacle, {
    projectId: mustGet(ids.projects, project),
    cause,
    text,
    sinceOn,
    assignment: unit && deadline ? { leadUnitId: mustGet(ids.units, unit), deadline } : null,
    illustrative: true,
  });

const complete = async ({ call }: Seeder, id: string, day: string): Promise<void> => {
  const at = `${day} 15:00`;
  await call(OFFICE, at, tasks.workOnTask, { id, expectedRevision: 1, act: 'accept' });
  await call(OFFICE, at, tasks.workOnTask, {
    id,
    expectedRevision: 2,
    act: 'submit',
    note: 'Đã thực hiện xong (minh họa).',
  });
  await call(OFFICE, at, tasks.decideTask, { id, expectedRevision: 3, act: 'verify' });
};

/** Returns its tasks with the days on which they were done. */
const hold = async ({ call }: Seeder, { units }: Ids, { conclusions, ...meeting }: Meeting) => {
  const at = `${meeting.heldOn} 11:00`;
  const { id } = await call(OFFICE, at, steering.planSteeringMeeting, {
    ...meeting,
    title: `Họp đôn đốc giải ngân tháng ${meeting.month + 1} năm 2021`,
    startsAt: '08:00',
    place: 'Phòng họp số 1, Văn phòng Tỉnh ủy',
    year: 2021,
    chair: 'Đồng chí Võ Hoàng Long, Trưởng ban',
    attendance: 'Các thành viên Ban chỉ đạo, Kho bạc Nhà nước tỉnh và chủ đầu tư các dự án giải ngân chậm',
    illustrative: true,
  });
  const assigned: [taskId: string, done: string][] = [];
  for (const [text, unit, deadline, done] of conclusions) {
    const task = unit && deadline ? { leadUnitId: mustGet(units, unit), deadline } : null;
    const { taskId } = await call(OFFICE, at, steering.addSteeringConclusion, { id, text, task });
    if (taskId && done) assigned.push([taskId, done]);
  }
  await call(OFFICE, at, steering.closeSteeringMeeting, { id });
  return assigned;
};

export const seedSteering = async (seeder: Seeder, ids: Ids): Promise<void> => {
  const people = new Map(PEOPLE.map((person) => [person.key, person]));
  await seeder.call(OFFICE, '2021-11-01 08:00', steering.saveSteeringGroup, {
    name: 'Ban chỉ đạo giải ngân vốn đầu tư công',
    basis: 'Thành lập theo quyết định của Ban Thường vụ Tỉnh ủy',
    members: MEMBERS.map(([key, role, area]) => {
      const { name, title } = mustGet(people, key);
      return { personId: mustGet(ids.persons, key), name, title, role, area };
    }),
    illustrative: true,
  });
  let open: [taskId: string, done: string][] = [];
  for (const [project, cause, text, since, unit, due, done] of OF_2021) {
    const { task } = await raise(seeder, ids, '2021-11-02', [project, cause, text, since, unit, due]);
    if (task) open.push([task.id, done]);
  }
  for (const meeting of MEETINGS) {
    for (const [id, done] of open) if (done < meeting.heldOn) await complete(seeder, id, done);
    open = [...open.filter(([, done]) => done >= meeting.heldOn), ...(await hold(seeder, ids, meeting))];
  }
  for (const [id, done] of open) await complete(seeder, id, done);
  const today = localDay(new Date().toISOString());
  for (const obstacle of listCurrent(today)) await raise(seeder, ids, addDays(today, -5), obstacle);
};
