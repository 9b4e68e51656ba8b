// Puts the sections and annexes of a report in order.
import type { Block } from '../../../formats/write/index.ts';
import type { ReportDraft } from '../contract.ts';
import type { ReportData } from '../report-data.ts';
import { describeKeyProjects, describeMediumTerm, describeNextPlan } from './outlook.ts';
import {
  ILLUSTRATIVE_BLOCK,
  list,
  monthName,
  numberSections,
  paragraph,
  type Section,
  typedParagraphs,
} from './phrases.ts';
import { describeForecast, describePlan, describeResults } from './results.ts';
import type { Table } from './table-formats.ts';
import {
  mediumTermTable,
  moveTable,
  nextPlanTable,
  obstacleTable,
  projectTable,
  slowTable,
  unitTable,
} from './tables.ts';
import { describeObstacles, describeRequests, describeSlowProjects, listWarnings } from './troubles.ts';

export type Report = { subject: string; blocks: Block[]; annexes: Table[] };
type OwnTexts = Partial<Pick<ReportDraft, 'assessment' | 'measures'>>;

const subjectOf = ({ summary: { year, month }, outlook }: ReportData): string => {
  if (!outlook)
    return `tình hình giải ngân kế hoạch đầu tư công năm ${year} đến hết ${monthName(year, month)}`;
  const next = outlook.nextPlan;
  const ahead = next ? ` và ${next.isDecided ? '' : 'dự kiến '}kế hoạch năm ${next.year}` : '';
  return `kết quả thực hiện kế hoạch đầu tư công năm ${year}${ahead}`;
};

const outlookSections = (data: ReportData): Section[] => {
  if (!data.outlook) return [];
  const { keyProjects, mediumTerm, nextPlan } = data.outlook;
  const { year } = data.summary;
  return [
    { title: 'Các công trình, dự án trọng điểm', blocks: describeKeyProjects(keyProjects, data) },
    { title: 'Thực hiện kế hoạch trung hạn', blocks: mediumTerm ? describeMediumTerm(mediumTerm, year) : [] },
    {
      title: `Kế hoạch đầu tư công năm ${year + 1}`,
      blocks: nextPlan
        ? describeNextPlan(nextPlan, data)
        : paragraph(`Chưa có số liệu kế hoạch vốn năm ${year + 1}.`),
    },
  ];
};

const annexesOf = (data: ReportData): Table[] => {
  const { mediumTerm, nextPlan } = data.outlook ?? {};
  return [
    data.outlook ? projectTable(data) : unitTable(data.summary),
    slowTable(data),
    obstacleTable(data.obstacles),
    moveTable(data.moves),
    ...(mediumTerm ? [mediumTermTable(mediumTerm)] : []),
    ...(nextPlan ? [nextPlanTable(nextPlan)] : []),
  ].filter(({ rows }) => rows.length > 0);
};

export const composeReport = (
  data: ReportData,
  { assessment = null, measures = null }: OwnTexts = {},
): Report => {
  const { summary } = data;
  const troubles = [
    { title: 'Dự án giải ngân chậm', blocks: describeSlowProjects(data) },
    { title: 'Vướng mắc cần tháo gỡ', blocks: describeObstacles(data.obstacles) },
    { title: 'Nhận xét, nguyên nhân', blocks: typedParagraphs(assessment) },
  ];
  const sections = [
    { title: `Kế hoạch vốn năm ${summary.year}`, blocks: describePlan(summary) },
    { title: 'Kết quả giải ngân', blocks: describeResults(data) },
    { title: 'Lưu ý về số liệu', blocks: list(listWarnings(data)) },
    { title: 'Khó khăn, vướng mắc', blocks: numberSections(troubles, 2) },
    { title: 'Khả năng giải ngân cả năm', blocks: describeForecast(summary) },
    ...outlookSections(data),
    { title: 'Nhiệm vụ, giải pháp', blocks: typedParagraphs(measures) },
    { title: 'Đề xuất, kiến nghị', blocks: describeRequests(data) },
  ];
  const subject = subjectOf(data);
  return {
    subject,
    blocks: [
      ...(data.illustrative ? [ILLUSTRATIVE_BLOCK] : []),
      ...numberSections(sections, 1),
      ...paragraph(`Trên đây là báo cáo ${subject}; số liệu chi tiết tại phụ lục kèm theo.`),
    ],
    annexes: annexesOf(data),
  };
};
