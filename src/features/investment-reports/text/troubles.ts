// Slow projects, obstacles and what is proposed about them.
import type { Block } from '../../../formats/write/index.ts';
import { sumAmounts } from '../../../kernel/money.ts';
import { SOURCE_NAMES } from '../../capital-plans/index.ts';
import type { ProjectFigures } from '../../disbursements/index.ts';
import { CAUSE_NAMES, type Obstacle } from '../../obstacles/index.ts';
import type { Move } from '../contract.ts';
import type { ReportData, YearState } from '../report-data.ts';
import {
  clause,
  count,
  day,
  equalTo,
  isZero,
  list,
  lowerFirst,
  minus,
  money,
  monthName,
  paragraph,
  percent,
  points,
} from './phrases.ts';

/** The annexes list all of them. */
const MAX_NAMED = 10;

export const isSlow = ({ pace }: Pick<ProjectFigures, 'pace'>): boolean => pace !== 'on_track';

const describeSlowProject = ({
  name,
  unit,
  paid,
  plan,
  expectedPercent,
  pointsBehind,
}: ProjectFigures): string =>
  `${name} (${unit.name}): giải ngân ${money(paid)}${equalTo(paid, plan, 'kế hoạch')}${
    expectedPercent && pointsBehind
      ? `, chậm ${points(pointsBehind)} so với mức dự kiến ${percent(expectedPercent)}`
      : ''
  }.`;

export const describeSlowProjects = ({ summary: { counts, thresholds }, projects }: YearState): Block[] => {
  const slow = projects.filter(isSlow);
  const behind = `chậm từ ${thresholds.warningPoints} điểm phần trăm trở lên so với tiến độ dự kiến`;
  if (slow.length === 0) return paragraph(`Không có dự án giải ngân ${behind}.`);
  const left = sumAmounts(slow.map(({ plan, paid }) => minus(plan, paid)));
  return [
    ...paragraph(
      `Có ${count(slow.length)}/${count(counts.projects)} dự án giải ngân ${behind}, với số vốn chưa giải ngân là ${money(left)}${
        counts.critical > 0
          ? `; trong đó ${count(counts.critical)} dự án chậm nghiêm trọng (từ ${thresholds.criticalPoints} điểm phần trăm trở lên)`
          : ''
      }.`,
      slow.length > MAX_NAMED ? 'Các dự án chậm nhất là:' : 'Cụ thể:',
    ),
    ...list(slow.slice(0, MAX_NAMED).map(describeSlowProject)),
  ];
};

export const describeRemoval = ({ task, state }: Obstacle): string => {
  if (!task) return state === 'raised' ? 'Chưa giao đơn vị tháo gỡ' : 'Đã giao đơn vị tháo gỡ';
  const remarks = [
    task.extensions > 0 && `đã gia hạn ${count(task.extensions)} lần`,
    task.daysOverdue > 0 && `quá hạn ${count(task.daysOverdue)} ngày`,
  ].filter(Boolean);
  return `${task.unit.name} chủ trì tháo gỡ${task.dueOn ? `, thời hạn ${day(task.dueOn)}` : ''}${remarks.length ? ` (${remarks.join(', ')})` : ''}`;
};

export const countObstacles = (obstacles: readonly Obstacle[]): string => {
  if (obstacles.length === 0) return 'Không ghi nhận vướng mắc đang chờ tháo gỡ.';
  const projects = new Set(obstacles.map(({ project }) => project.id)).size;
  const causes = [...Map.groupBy(obstacles, ({ cause }) => cause)]
    .sort(([, a], [, b]) => b.length - a.length)
    .map(([cause, some]) => `${lowerFirst(CAUSE_NAMES[cause].vi)} (${count(some.length)})`);
  const overdue = obstacles.filter(({ task }) => task && task.daysOverdue > 0).length;
  const unassigned = obstacles.filter(({ state }) => state === 'raised').length;
  const remarks = [
    overdue > 0 && `${count(overdue)} vướng mắc đã quá thời hạn tháo gỡ`,
    unassigned > 0 && `${count(unassigned)} vướng mắc chưa giao đơn vị tháo gỡ`,
  ].filter(Boolean);
  return `Còn ${count(obstacles.length)} vướng mắc tại ${count(projects)} dự án, theo nguyên nhân gồm: ${causes.join('; ')}.${
    remarks.length ? ` Trong đó, ${remarks.join(' và ')}.` : ''
  }`;
};

export const describeObstacles = (obstacles: readonly Obstacle[]): Block[] => [
  ...paragraph(
    countObstacles(obstacles),
    obstacles.length > 0 &&
      (obstacles.length > MAX_NAMED ? 'Các vướng mắc cần tháo gỡ sớm nhất là:' : 'Cụ thể:'),
  ),
  ...list(
    obstacles
      .slice(0, MAX_NAMED)
      .map((one) => `${one.project.name}: ${clause(one.text)}. ${describeRemoval(one)}.`),
  ),
];

const describeMoves = (moves: readonly Move[]): Block[] => {
  if (moves.length === 0) return [];
  const total = money(sumAmounts(moves.map(({ amount }) => amount)));
  return [
    ...paragraph(
      `Đề nghị cấp có thẩm quyền xem xét điều chuyển ${total} từ các dự án khó giải ngân hết vốn sang các dự án có khối lượng chờ thanh toán, trong cùng nguồn vốn và không làm thay đổi tổng kế hoạch${
        moves.length > MAX_NAMED ? `; trong ${count(moves.length)} khoản điều chuyển có` : ''
      }:`,
    ),
    ...list(
      moves
        .slice(0, MAX_NAMED)
        .map(
          ({ from, to, source, amount }) =>
            `Chuyển ${money(amount)} (nguồn ${lowerFirst(SOURCE_NAMES[source].vi)}) từ “${from.name}” sang “${to.name}”.`,
        ),
    ),
  ];
};

export const describeRequests = ({ moves, pendingTransfers, obstacles }: ReportData): Block[] => {
  const late = new Set(obstacles.flatMap(({ task }) => (task && task.daysOverdue > 0 ? task.unit.name : [])));
  return [
    ...paragraph(
      !isZero(pendingTransfers) &&
        `Đề nghị cấp có thẩm quyền sớm quyết định việc điều chuyển ${money(pendingTransfers)} đã được trình.`,
    ),
    ...describeMoves(moves),
    ...paragraph(
      late.size > 0 &&
        `Đề nghị ${[...late].join('; ')} khẩn trương tháo gỡ dứt điểm các vướng mắc đã quá thời hạn.`,
    ),
  ];
};

export const listWarnings = ({ summary: { counts, year, month }, disagreements }: YearState): string[] => [
  ...disagreements.map((text) => `${clause(text)}.`),
  ...(counts.unreported > 0
    ? [
        `Có ${count(counts.unreported)} dự án chưa báo cáo ${monthName(year, month)}; số liệu của các dự án này là số của lần báo cáo gần nhất.`,
      ]
    : []),
];
