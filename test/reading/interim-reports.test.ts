// A report on some months states the last month beside their sum, and compares both with plans and times of their own.
import { expect, test } from 'vitest';
import { readFacts } from '../../src/prose/read/index.ts';

const measuresIn = (period: string, month: number, passage: string) =>
  readFacts(
    `Ngày 28 tháng ${month} năm 2026\nBÁO CÁO\nTình hình kinh tế - xã hội ${period} năm 2026\n${passage}`,
  ).measures;

const datedIn = (...report: Parameters<typeof measuresIn>) =>
  measuresIn(...report).map(({ period, value }) => `${period} ${value}`);

test.each([
  ['tháng 7 và 7 tháng', 7, '7 tháng', '2026-7M'],
  ['tháng 6 và 6 tháng đầu', 6, '6 tháng', '2026-H1'],
  ['tháng 3 và quý I', 3, 'quý I', '2026-Q1'],
])('a figure that is compared with the month before is a month of "%s"', (title, month, months, period) => {
  for (const change of ['tăng 4% so với tháng trước', 'hơn tháng trước 4%'])
    expect(
      datedIn(title, month, `Doanh thu du lịch đạt 90 tỷ đồng, ${change}; lũy kế ${months} đạt 410 tỷ đồng.`),
    ).toEqual([`2026-0${month} 90`, `${period} 410`]);
});

test.each([
  ['Cùng tháng, doanh thu du lịch đạt 90 tỷ đồng. Cộng dồn 7 tháng đạt 410 tỷ đồng.'],
  ['Doanh thu du lịch đạt 90 tỷ đồng, lũy kế 7 tháng đạt 410 tỷ đồng.'],
])('the month goes on in "%s"', (passage) =>
  expect(
    datedIn(
      'tháng 7 và 7 tháng',
      7,
      `Tháng 7, xuất khẩu đạt 20 triệu USD; cộng dồn 7 tháng đạt 130 triệu USD.\n${passage}`,
    ).slice(2),
  ).toEqual(['2026-07 90', '2026-7M 410']),
);

test.each([
  'Tính chung 7 tháng, doanh thu du lịch đạt 410 tỷ đồng, tăng 20% so với tháng trước.',
  'Dư nợ tín dụng đạt 410 tỷ đồng, tăng 1% so với tháng trước.',
  'Doanh thu du lịch đạt 410 tỷ đồng, tăng 9% so với cùng kỳ.',
])('the sum keeps its months in "%s"', (passage) =>
  expect(datedIn('tháng 7 và 7 tháng', 7, passage)).toEqual(['2026-7M 410']),
);

const comparedIn = (...report: Parameters<typeof measuresIn>) =>
  measuresIn(...report).flatMap(({ relations }) =>
    relations.map(({ type, value, basis }) => [type, value, basis].filter(Boolean).join(' ')),
  );

test.each([
  ['bằng 94% kế hoạch 6 tháng', ['pct_of_other 94 kế hoạch 6 tháng']],
  ['vượt 3% kế hoạch 6 tháng đầu năm', ['vs_other_pct 3 kế hoạch 6 tháng đầu năm']],
  ['tăng 3% so với kế hoạch quý II', ['vs_other_pct 3 kế hoạch quý II']],
  ['vượt 12 tỷ đồng so với kế hoạch 6 tháng', ['vs_other_abs 12 kế hoạch 6 tháng']],
  ['bằng 94% dự toán 6 tháng HĐND tỉnh giao', ['pct_of_other 94 dự toán 6 tháng']],
  ['đạt 102% kịch bản', ['pct_of_other 102 kịch bản']],
  ['đạt 102% kịch bản tăng trưởng 6 tháng', ['pct_of_other 102 kịch bản tăng trưởng 6 tháng']],
  ['đạt 102% kế hoạch 6 tháng và 48% kế hoạch năm', ['pct_of_other 102 kế hoạch 6 tháng', 'pct_of_plan 48']],
  ['đạt 48% kế hoạch sau 6 tháng', ['pct_of_plan 48']],
  ['đạt 48% kế hoạch năm trong 6 tháng', ['pct_of_plan 48']],
  ['đạt 48% kịch bản cả năm', ['pct_of_plan 48 kịch bản']],
])('only the plan of the year is the plan in "%s"', (words, expected) =>
  expect(comparedIn('6 tháng đầu', 6, `Doanh thu du lịch đạt 410 tỷ đồng, ${words}.`)).toEqual(expected),
);

test.each([
  ['Doanh thu du lịch quý III đạt 410 tỷ đồng, hơn quý II 11% và hơn cùng kỳ 6%.', '11', '6'],
  ['Doanh thu du lịch quý III đạt 410 tỷ đồng, kém quý II 11% và hơn cùng kỳ 6%.', '-11', '6'],
  ['Doanh thu du lịch tháng 9 đạt 410 tỷ đồng, hơn tháng 8 là 11% và hơn cùng kỳ 6%.', '11', '6'],
  ['Chỉ số sản xuất công nghiệp tháng 9 cao hơn tháng 8 là 11% và cao hơn cùng kỳ 12%.', '11', '12'],
  ['Chỉ số sản xuất công nghiệp quý III tăng 11% so với quý II, thấp hơn cùng kỳ 12%.', '11', '-12'],
])('reads a growth on the period before and one on last year in "%s"', (passage, before, lastYear) =>
  expect(comparedIn('quý III', 9, passage)).toEqual([`prior_period_pct ${before}`, `yoy_pct ${lastYear}`]),
);

test.each([
  ['tăng 11%, cao hơn cùng kỳ 9%', 'yoy_pct 11'],
  ['tăng 11% so với quý II, cao hơn mức tăng 9% của cùng kỳ', 'prior_period_pct 11'],
])('keeps the growth of last year in "%s"', (words, growth) =>
  expect(comparedIn('quý III', 9, `Chỉ số sản xuất công nghiệp quý III ${words}.`)).toEqual([
    growth,
    'prior_value 9',
  ]),
);

test('a figure that is compared with the quarter before is that of the last quarter', () =>
  expect(datedIn('9 tháng', 9, 'Doanh thu du lịch đạt 410 tỷ đồng, tăng 11% so với quý trước.')).toEqual([
    '2026-Q3 410',
  ]));
