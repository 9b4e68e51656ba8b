import { expect, it } from 'vitest';
import { readFacts } from '../../prose/read/index.ts';
import { toPlacedMeasures } from './from-facts.ts';

const periodsOf = (quarter: string, words: string): string => {
  const month = 3 * (['I', 'II', 'III', 'IV'].indexOf(quarter) + 1);
  const text = `Số: 1/BC-CTK\nNgày 27 tháng ${month} năm 2024\nBÁO CÁO\nTình hình kinh tế - xã hội quý ${quarter} năm 2024\n\n${words}`;
  return toPlacedMeasures(readFacts(text), text)
    .map(({ period }) => period)
    .join(' ');
};

it.each([
  ['II', 'Tổng thu ngân sách đạt 2.900 tỷ đồng, đạt 49,2% dự toán.', '2024-H1'],
  ['III', 'Tổng thu ngân sách đạt 4.100 tỷ đồng, đạt 69,5% dự toán.', '2024-9M'],
  ['IV', 'Tổng thu ngân sách đạt 5.400 tỷ đồng, đạt 91,5% dự toán.', '2024'],
  ['IV', 'Tổng thu ngân sách đạt 6.195 tỷ đồng, vượt 5% dự toán năm.', '2024'],
  ['III', 'Tổng thu ngân sách đạt 6.100 tỷ đồng, đạt 103% dự toán năm.', '2024-9M'],
  ['III', 'Kim ngạch xuất khẩu quý III đạt 1.230 triệu USD, đạt 72% kế hoạch năm.', '2024-9M'],
  [
    'II',
    'Tổng thu ngân sách đạt 2.900 tỷ đồng, đạt 49,2% dự toán, trong đó thu nội địa đạt 2.700 tỷ đồng. Kim ngạch xuất khẩu đạt 420 triệu USD.',
    '2024-H1 2024-H1 2024-Q2',
  ],
])('reads a figure in the report of quarter %s as the total since January: %s', (quarter, words, periods) =>
  expect(periodsOf(quarter, words)).toBe(periods),
);

it.each([
  ['I', 'Tổng thu ngân sách đạt 2.500 tỷ đồng, đạt 42% dự toán.', '2024-Q1'],
  ['II', 'Tổng thu ngân sách đạt 1.700 tỷ đồng, đạt 29% dự toán.', '2024-Q2'],
  ['II', 'Tổng thu ngân sách đạt 1.500 tỷ đồng, đạt 102% kế hoạch.', '2024-Q2'],
  ['II', 'Riêng quý II, tổng thu ngân sách đạt 2.600 tỷ đồng, đạt 44% dự toán năm.', '2024-Q2'],
  ['II', 'Trong quý, tổng thu ngân sách đạt 2.600 tỷ đồng, đạt 44% dự toán năm.', '2024-Q2'],
  ['IV', 'Tổng thu ngân sách đạt 2.600 tỷ đồng, đạt 44% dự toán năm.', '2024-Q4'],
  ['IV', 'Tổng thu ngân sách đạt 1.500 tỷ đồng, đạt 98% dự toán quý.', '2024-Q4'],
  ['IV', 'Tổng thu ngân sách quý IV đạt 1.500 tỷ đồng, đạt 102% kế hoạch.', '2024-Q4'],
  ['III', 'Tổng đàn bò đạt 180.000 con, đạt 75% kế hoạch năm.', '2024-Q3'],
])('keeps a figure of quarter %s: %s', (quarter, words, periods) =>
  expect(periodsOf(quarter, words)).toBe(periods),
);
