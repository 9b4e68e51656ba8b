// What the yearly report adds for the conference: key projects, the medium-term plan and next year's plan.
import type { Block } from '../../../formats/write/index.ts';
import { decimal } from '../../../kernel/decimal.ts';
import { sumAmounts } from '../../../kernel/money.ts';
import { SOURCE_NAMES } from '../../capital-plans/index.ts';
import type { KeyProject, MediumTerm, NextPlan, ReportData } from '../report-data.ts';
import {
  amountChange,
  count,
  day,
  equalTo,
  isZero,
  list,
  lowerFirst,
  minus,
  money,
  paragraph,
} from './phrases.ts';

const describeMilestone = ({ next }: KeyProject): string => {
  if (!next) return '';
  return next.daysLate > 0
    ? ` Mốc “${next.name}” chậm ${count(next.daysLate)} ngày so với kế hoạch (ngày ${day(next.plannedOn)}).`
    : ` Mốc tiếp theo là “${next.name}”, kế hoạch ngày ${day(next.plannedOn)}.`;
};

export const describeKeyProjects = (
  keyProjects: readonly KeyProject[],
  { projects, summary }: ReportData,
): Block[] => {
  if (keyProjects.length === 0) return [];
  const figures = new Map(projects.filter(({ plan }) => !isZero(plan)).map((one) => [one.id, one]));
  const funded = keyProjects.flatMap(({ id }) => figures.get(id) ?? []);
  const [plan, paid] = [sumAmounts(funded.map((one) => one.plan)), sumAmounts(funded.map((one) => one.paid))];
  const late = keyProjects.filter(({ next }) => next && next.daysLate > 0).length;
  const describe = (project: KeyProject) => {
    const own = figures.get(project.id);
    const parts = [
      lowerFirst(project.status),
      project.totalCost && `tổng mức đầu tư ${money(project.totalCost)}`,
      own &&
        `vốn năm ${summary.year} là ${money(own.plan)}, đã giải ngân ${money(own.paid)}${equalTo(own.paid, own.plan, 'kế hoạch')}`,
    ];
    return `${project.name}: ${parts.filter(Boolean).join('; ')}.${describeMilestone(project)}`;
  };
  return [
    ...paragraph(
      `Có ${count(keyProjects.length)} công trình, dự án trọng điểm${late > 0 ? `, trong đó ${count(late)} công trình chậm so với mốc tiến độ` : ''}.`,
      funded.length > 0 &&
        `Năm ${summary.year}, có ${count(funded.length)} công trình được bố trí vốn đầu tư công với tổng số ${money(plan)}, đã giải ngân ${money(paid)}${equalTo(paid, plan, 'kế hoạch')}.`,
      'Cụ thể:',
    ),
    ...list(keyProjects.map(describe)),
  ];
};

export const describeMediumTerm = (term: MediumTerm, year: number): Block[] => {
  const left = minus(term.plan, term.allotted);
  const years = term.lastYear - year;
  const rest = decimal(left).isNegative()
    ? `Số đã bố trí vượt kế hoạch trung hạn ${money(left)}.`
    : years > 0
      ? `Còn ${money(left)} để bố trí trong ${count(years)} năm còn lại${years > 1 ? `, bình quân mỗi năm ${money(decimal(left).div(years).toFixed(6))}` : ''}.`
      : `Hết giai đoạn còn ${money(left)} chưa bố trí.`;
  return paragraph(
    `Kế hoạch đầu tư công trung hạn giai đoạn ${term.firstYear} - ${term.lastYear} có tổng số vốn ${money(term.plan)}, với ${count(term.projects.length)} dự án trong danh mục.`,
    `Đến năm ${year}, các dự án này đã được bố trí ${money(term.allotted)}${equalTo(term.allotted, term.plan, 'kế hoạch trung hạn')}; đã giải ngân ${money(term.paid)}${equalTo(term.paid, term.allotted, 'số vốn đã bố trí')}.`,
    term.missingYears.length > 0
      ? `Các số trên chưa tính kế hoạch năm ${term.missingYears.join(', ')} do chưa có số liệu, nên chưa xác định được số vốn còn lại.`
      : !isZero(left) && rest,
    !isZero(term.outside) &&
      `Ngoài ra, đã bố trí ${money(term.outside)} cho các dự án không có trong danh mục trung hạn.`,
  );
};

export const describeNextPlan = (next: NextPlan, { summary }: ReportData): Block[] => [
  ...paragraph(
    `${next.isDecided ? 'Tổng' : 'Dự kiến tổng'} kế hoạch vốn đầu tư công năm ${next.year} là ${money(next.total)}, ${amountChange(next.total, summary.total.plan, `kế hoạch năm ${summary.year}`)}${
      isZero(next.programmes)
        ? ''
        : `; trong đó vốn các chương trình mục tiêu quốc gia là ${money(next.programmes)}`
    }.`,
    'Cơ cấu theo nguồn vốn như sau:',
  ),
  ...list(
    next.sources.map(
      ({ source, plan }) =>
        `${SOURCE_NAMES[source].vi}: ${money(plan)}${equalTo(plan, next.total, 'tổng số')}.`,
    ),
  ),
  ...paragraph(
    next.projectCount > 0
      ? `Phương án phân bổ chi tiết gồm ${count(next.projectCount)} dự án, với số vốn ${money(minus(next.total, next.undivided))}.`
      : 'Chưa có phương án phân bổ chi tiết cho từng dự án.',
    next.projectCount > 0 &&
      !isZero(next.undivided) &&
      (decimal(next.undivided).isNegative()
        ? `Số phân bổ vượt tổng mức ${money(next.undivided)}.`
        : `Còn ${money(next.undivided)} chưa phân bổ.`),
  ),
];
