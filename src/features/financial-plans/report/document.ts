// The report on a plan for the conference: sentences and tables from the figures, and the texts of the office.
import type { Block, OfficialDocument, TableBlock } from '../../../formats/write/index.ts';
import { formatDay } from '../../../kernel/format.ts';
import { lowerFirst } from '../../../prose/write/index.ts';
import type { Official } from '../../announcements/index.ts';
import {
  type Assumptions,
  columnOf,
  depthOf,
  type FinancialPlan,
  listColumns,
  listYears,
  nameColumn,
  namePlan,
  ROW_CODES,
  ROWS,
  STEP_NAMES,
  TEXT_NAMES,
} from '../contract.ts';
import { showPercent, showValue } from '../rules/amounts.ts';
import { computeFigures, type Figures } from '../rules/figures.ts';
import { findProcedure } from '../rules/law.ts';
import { findDoneColumn, findLastDoneYear } from '../rules/rolling.ts';
import { runScenario } from '../rules/scenarios.ts';
import {
  writeAssumptions,
  writeBalance,
  writeCeilings,
  writeDebt,
  writeDoneYear,
  writeOutlook,
  writePreviousPeriod,
  writeScenario,
} from './sentences.ts';

export const summaryOf = (plan: FinancialPlan): string => `về ${lowerFirst(namePlan(plan).vi)}`;

type Section = [heading: string, blocks: Block[]];

const paragraphs = (texts: readonly string[]): Block[] =>
  texts.map((text) => ({ kind: 'paragraph', runs: [{ text }] }));
const paragraph = (sentences: readonly string[]): Block[] =>
  paragraphs(sentences.length ? [sentences.join(' ')] : []);
const remark = (text: string): Block => ({ kind: 'paragraph', runs: [{ text, italic: true }] });

/** A text that the office has not written is marked, so that the gap is seen before signing. */
const textOf = (plan: FinancialPlan, part: keyof typeof TEXT_NAMES): Block[] => {
  const text = plan[part];
  return text
    ? paragraphs(text.split(/\s*\n\s*/))
    : [remark(`[Văn phòng bổ sung: ${lowerFirst(TEXT_NAMES[part].vi)}]`)];
};

const describeAssumptions = ({ driver, growth, shortfall }: Assumptions): string =>
  [
    growth === null
      ? 'thu theo kế hoạch từng năm'
      : `${driver === 'grdp' ? 'GRDP' : 'thu'} tăng ${showPercent(growth, 'vi', 2)} mỗi năm`,
    ...(Number(shortfall) > 0 ? [`hụt thu ${showPercent(shortfall, 'vi', 2)}`] : []),
  ].join(', ');

const listScenarios = (plan: FinancialPlan, figures: Figures, afterYear: number): Block[] =>
  plan.scenarios.flatMap((scenario): Block[] => {
    const outcome = runScenario(figures, afterYear, scenario);
    if (!outcome) return [];
    const text = ` (${describeAssumptions(scenario)}). ${writeScenario(figures, outcome).join(' ')}`;
    return [{ kind: 'paragraph', runs: [{ text: scenario.name, bold: true }, { text }] }];
  });

const listFiveYearSections = (plan: FinancialPlan, figures: Figures, afterYear: number): Section[] => [
  [
    `Kết quả giai đoạn ${plan.firstYear - 5}–${plan.firstYear - 1}`,
    [...paragraph(writePreviousPeriod(figures)), ...textOf(plan, 'review')],
  ],
  [TEXT_NAMES.generalAim.vi, textOf(plan, 'generalAim')],
  [TEXT_NAMES.specificAims.vi, textOf(plan, 'specificAims')],
  ['Khung cân đối ngân sách', paragraphs([...writeAssumptions(figures), ...writeBalance(figures, 'frame')])],
  ['Bội chi, vay và trả nợ', paragraph(writeDebt(figures, 'frame'))],
  [
    'Tình hình thực hiện và phần còn lại',
    [
      ...listYears(plan).flatMap((year) =>
        year <= afterYear ? paragraph(writeDoneYear(figures, year)) : [],
      ),
      ...paragraph(writeOutlook(figures, afterYear)),
    ],
  ],
  ['Các kịch bản thu', listScenarios(plan, figures, afterYear)],
];

const listThreeYearSections = (plan: FinancialPlan, figures: Figures): Section[] => {
  const budget = columnOf(plan.firstYear, 'budget');
  return [
    [
      `Tình hình năm ${plan.firstYear - 1}`,
      [...paragraph(writeDoneYear(figures, plan.firstYear - 1)), ...textOf(plan, 'review')],
    ],
    ['Mục tiêu', [...textOf(plan, 'generalAim'), ...textOf(plan, 'specificAims')]],
    [
      `Dự toán năm ${plan.firstYear}`,
      paragraphs([...writeBalance(figures, budget), ...writeDebt(figures, budget)]),
    ],
    ['Trần ngân sách hai năm tiếp theo', paragraphs(writeCeilings(figures))],
  ];
};

const listFindings = ({ checks }: FinancialPlan): Block[] =>
  paragraphs(
    checks.flatMap(({ findings, basis }) => {
      const law = basis ? ` (${basis.basis}${basis.isConfirmed ? '' : ', chưa xác minh'})` : '';
      return findings.map(({ message }) => message.vi + law);
    }),
  );

const listSteps = ({ steps }: FinancialPlan): Block[] =>
  paragraphs(
    steps.map(
      ({ step, doneOn, document }) =>
        `${STEP_NAMES[step].vi} ngày ${formatDay(doneOn)}${document?.symbol ? ` (văn bản số ${document.symbol})` : ''}.`,
    ),
  );

/** Each year with its latest figures. */
const listAnnexColumns = (figures: Figures, afterYear: number): string[] => {
  const { plan } = figures;
  if (plan.kind === 'three_year') return listColumns(plan);
  const years = listYears(plan).map((year) => {
    const budget = columnOf(year, 'budget');
    const done = year <= afterYear ? findDoneColumn(figures, 'revenue', year) : null;
    return done ?? (figures.value('revenue', budget) === null ? columnOf(year, 'plan') : budget);
  });
  return ['previous_plan', 'previous_done', 'frame', ...years];
};

const composeTable = ({ plan, value }: Figures, columns: readonly string[]): TableBlock => ({
  kind: 'table',
  unitNote: 'Đơn vị tính: tỷ đồng',
  columns: [
    { header: 'Nội dung', width: 3.4 },
    ...columns.map((column) => ({ header: nameColumn(plan, column).vi, align: 'right' as const })),
  ],
  rows: ROW_CODES.filter((row) => columns.some((column) => value(row, column) !== null)).map((row) => {
    const bold = depthOf(row) === 0 && ROWS[row].measure !== 'percent';
    return [
      { text: (['', '- ', '+ '][depthOf(row)] ?? '') + ROWS[row].name.vi, bold },
      ...columns.map((column) => {
        const amount = value(row, column);
        return { text: amount === null ? '' : showValue(row, amount, 'vi'), bold };
      }),
    ];
  }),
});

const NUMERALS = ['I', 'II', 'III', 'IV', 'V', 'VI', 'VII', 'VIII', 'IX', 'X'];

export const composeReport = (
  plan: FinancialPlan,
  official: Official,
  chosenYear?: number,
): OfficialDocument => {
  const figures = computeFigures(plan, plan.values);
  const afterYear = chosenYear ?? findLastDoneYear(figures);
  const sections: Section[] = [
    ...(plan.kind === 'five_year'
      ? listFiveYearSections(plan, figures, afterYear)
      : listThreeYearSections(plan, figures)),
    ['Những điểm cần lưu ý', listFindings(plan)],
    [TEXT_NAMES.measures.vi, textOf(plan, 'measures')],
    ['Các bước đã thực hiện', listSteps(plan)],
  ];
  const basis = findProcedure(plan)?.basis;
  const source = `Số liệu theo bản ${plan.shownVersion} của ${plan.isDraft ? 'dự thảo ' : ''}kế hoạch${basis ? `, lập theo ${basis}` : ''}.`;
  return {
    ...(official.superior && { superior: official.superior }),
    issuer: official.issuer,
    number: official.number ?? '',
    place: official.place,
    date: official.date,
    typeName: 'BÁO CÁO',
    summary: official.summary,
    blocks: [
      ...sections
        .filter(([, blocks]) => blocks.length > 0)
        .flatMap(([heading, blocks], at): Block[] => [
          { kind: 'heading', level: 1, text: `${NUMERALS[at]}. ${heading}` },
          ...blocks,
        ]),
      remark(plan.illustrative ? `${source} Đây là số minh họa, không phải số liệu thật.` : source),
    ],
    annexes: [
      {
        title: namePlan(plan).vi,
        landscape: true,
        blocks: [composeTable(figures, listAnnexColumns(figures, afterYear))],
      },
    ],
    signature: {
      ...(official.authority && { authority: official.authority }),
      title: official.signerTitle ?? '',
      name: official.signerName ?? '',
    },
    recipients: official.recipients,
    language: 'vi',
  };
};
