// The financial plans 2021–2025 and 2022–2024. The revenue of 2021 with its two bases, and the two bases of 2022, are
// those of the other demo data; all else is invented, and both plans are marked illustrative.
import { contract as documents } from '../../src/features/documents/contract.ts';
import { contract as finance, isPercent, type RowCode } from '../../src/features/financial-plans/contract.ts';
import { decimal, toDecimalString } from '../../src/kernel/decimal.ts';
import type { Seeder } from '../seeder.ts';

const OFFICE = 'vanphong';

/** Billion đồng or per cent, in the order of the columns; "_" is an empty cell. */
type Table = Partial<Record<RowCode, string>>;

const toChanges = (columns: readonly (string | null)[], table: Table) =>
  (Object.entries(table) as [RowCode, string][]).flatMap(([row, line]) =>
    line.split(/ +/).flatMap((text, at) => {
      const column = columns[at];
      if (!column || text === '_') return [];
      return [{ row, column, value: toDecimalString(decimal(text).times(isPercent(row) ? 1 : 1000)) }];
    }),
  );

const PLAN_COLUMNS = ['frame', '2021:plan', '2022:plan', '2023:plan', '2024:plan', '2025:plan'];
const PLAN: Table = {
  grdp_growth: '_ 7 8.5 9 9.5 9.5',
  agriculture_growth: '_ 3.5 4 4 4 4',
  industry_growth: '_ 12 15 16 17 17',
  services_growth: '_ 7 8.5 9 9 9',
  cpi: '_ 4 4 4 4 4',
  domestic: '29050 4890 5170 5710 6310 6970',
  import_export: '450 70 80 90 100 110',
  own_full: '16100 2710 2870 3160 3490 3870',
  own_shared: '10750 1800 1910 2120 2340 2580',
  balancing: '25150 4890 4970 5030 5100 5160',
  targeted: '8500 1600 1700 1720 1730 1750',
  carried_forward: '1500 900 200 150 130 120',
  investment: '17200 3110 3240 3400 3620 3830',
  recurrent: '39900 7520 7660 7930 8240 8550',
  interest: '60 8 10 12 14 16',
  reserve_fund: '5 1 1 1 1 1',
  contingency: '1310 245 240 255 275 295',
  programmes: '4125 1046 599 722 800 958',
  borrowed_for_deficit: '600 30 100 140 160 170',
  borrowed_to_repay: '160 20 30 35 35 40',
  repaid_by_loans: '160 20 30 35 35 40',
  repaid_by_savings: '90 20 15 15 20 20',
};

const PREVIOUS_COLUMNS = ['previous_plan', 'previous_done', '2020:result'];
const PREVIOUS: Table = {
  grdp_growth: '7.5 6.4 0.8',
  domestic: '18700 20150 4690',
  import_export: '200 230 60',
  own_revenue: '17300 18600 4330',
  transfers: '27500 28900 6350',
  carried_forward: '1200 3100 820',
  investment: '10500 12300 2950',
  recurrent: '32000 33100 7280',
  other_spending: '3700 5380 1310',
  borrowed_for_deficit: '200 180 40',
  debt_opening: '380 380 400',
  repaid_by_savings: '150 150 30',
};

const YEAR_COLUMNS = ['2021:central', '2021:budget', '2021:estimate', '2022:central', '2022:budget'];
const YEARS: Table = {
  grdp_growth: '_ 7 _ _ 8.5',
  cpi: '_ 4 _ _ 4',
  domestic: '4826.8 5104.8 4890 4820 5170',
  land_use: '200 350 310 220 380',
  lottery: '1380 1450 1420 1400 1480',
  import_export: '70 70 70 80 80',
  own_full: '_ 2830 2710 _ 2870',
  own_shared: '_ 1880 1800 _ 1910',
  balancing: '_ 4890 4890 _ 4970',
  targeted: '_ 1600 1600 _ 1700',
  carried_forward: '_ 300 900 _ 200',
  investment: '_ 3107.5 2330.6 _ 3350',
  recurrent: '_ 7450 7520 _ 7660',
  interest: '_ 8 8 _ 10',
  reserve_fund: '_ 1 1 _ 1',
  contingency: '_ 235 _ _ 240',
  programmes: '_ 728.5 1046 _ 489',
  carried_on: '_ _ 1024.4 _ _',
  borrowed_for_deficit: '_ 30 30 _ 100',
  borrowed_to_repay: '_ 20 20 _ 30',
  repaid_by_loans: '_ 20 20 _ 30',
  repaid_by_savings: '_ 20 20 _ 15',
};

const TEXTS = {
  review:
    'Thu ngân sách vượt kế hoạch nhờ tiền sử dụng đất và xổ số kiến thiết, nhưng nguồn thu từ sản xuất còn mỏng; hạn mặn năm 2020 làm số thu tăng chậm lại.\nBài học: dự toán phải tính đến thiên tai, và chỉ bố trí vốn cho dự án đã có mặt bằng.',
  generalAim:
    'Huy động và sử dụng hiệu quả nguồn lực cho phát triển về hướng Đông; tăng dần khả năng tự cân đối, giữ nợ trong giới hạn an toàn.',
  specificAims:
    'Tăng tỷ trọng chi đầu tư, giảm dần tỷ trọng chi thường xuyên.\nChỉ vay cho dự án có trong kế hoạch đầu tư công trung hạn; không để phát sinh nợ quá hạn.',
  measures:
    'Đưa các dự án điện gió và Khu công nghiệp Phú Thuận vào hoạt động để tạo nguồn thu mới.\nChống thất thu, giảm nợ thuế; tiết kiệm chi thường xuyên để bổ sung vốn đầu tư.',
};

const SCENARIOS = [
  { name: 'Phục hồi chậm', growth: '5' },
  { name: 'Như bình quân 2016–2020', growth: '8' },
  { name: 'Hạn mặn kéo dài', shortfall: '3' },
];

const seedFiveYears = async ({ call }: Seeder, opinionId: string | undefined): Promise<void> => {
  const at = '2021-11-10 09:00';
  const { id } = await call(OFFICE, at, finance.createFinancialPlan, {
    kind: 'five_year',
    firstYear: 2021,
    illustrative: true,
  });
  const proposal = await call(OFFICE, at, documents.createDocument, {
    type: 'to_trinh',
    side: 'state',
    issuer: 'Ủy ban nhân dân tỉnh Bến Tre',
    issuedOn: '2021-11-08',
    title: 'Tờ trình về kế hoạch tài chính 5 năm 2021–2025 (minh họa)',
  });
  await call(OFFICE, at, finance.saveFinancialValues, {
    id,
    reason: 'Số liệu trình hội nghị',
    documentId: proposal.id,
    changes: [...toChanges(PREVIOUS_COLUMNS, PREVIOUS), ...toChanges(PLAN_COLUMNS, PLAN)],
  });
  const later = '2021-11-29 10:00';
  await call(OFFICE, later, finance.saveFinancialValues, {
    id,
    reason: 'Ước thực hiện năm 2021 và dự toán năm 2022',
    changes: toChanges(YEAR_COLUMNS, YEARS),
  });
  for (const scenario of SCENARIOS)
    await call(OFFICE, later, finance.addFinancialScenario, { id, ...scenario });
  await call(OFFICE, later, finance.updateFinancialPlan, { id, isDraft: false, ...TEXTS });
  await call(OFFICE, '2021-12-03 09:00', finance.recordFinancialStep, {
    id,
    step: 'committee_opinion',
    doneOn: '2021-12-01',
    documentId: opinionId,
    note: 'Hội nghị lần thứ 7 Ban Chấp hành Đảng bộ tỉnh',
  });
};

const seedThreeYears = async ({ call }: Seeder): Promise<void> => {
  const at = '2021-11-29 14:00';
  const { id } = await call(OFFICE, at, finance.createFinancialPlan, {
    kind: 'three_year',
    firstYear: 2022,
    illustrative: true,
  });
  await call(OFFICE, at, finance.saveFinancialValues, {
    id,
    reason: 'Lập cùng dự toán năm 2022',
    changes: [
      ...toChanges([null, '2021:budget', '2021:estimate', null, '2022:budget'], YEARS),
      ...toChanges([null, null, null, '2023:plan', '2024:plan'], PLAN),
      ...toChanges(['2021:budget', '2021:estimate'], { debt_opening: '410 410' }),
    ],
  });
  await call(OFFICE, at, finance.updateFinancialPlan, { id, isDraft: false });
};

export const seedFinancialPlan = async (seeder: Seeder, ids: ReadonlyMap<string, string>): Promise<void> => {
  await seedFiveYears(seeder, ids.get('NQ-2022'));
  await seedThreeYears(seeder);
};
