// A comparison that is read and written again must say what its document said.
import { describe, expect, test } from 'vitest';
import { readFacts } from '../../src/prose/read/index.ts';
import { writeMeasure } from '../../src/prose/write/index.ts';

const rewrite = (sentence: string): string =>
  readFacts(`Kết quả năm 2026\n${sentence}.`)
    .measures.map((measure) => writeMeasure({ id: 'one', ...measure }, { period: '2026' }).text)
    .join(' ');

const REVENUE = 'Thu ngân sách đạt 900 tỷ đồng';

const FORMS = [
  `${REVENUE}, tăng 12% so với @`,
  `${REVENUE}, bằng 112% so với @`,
  `${REVENUE}, bằng 112% @`,
  `${REVENUE}, vượt 12% so với @`,
  `${REVENUE}, tăng 50 tỷ đồng so với @`,
  `${REVENUE}, gấp 2 lần @`,
  `${REVENUE}, gấp đôi so với @`,
  `${REVENUE}, cao hơn @ 50 tỷ đồng`,
  `${REVENUE}, so với @ tăng 12%`,
  'Tỷ lệ che phủ rừng đạt 45%, tăng 2 điểm phần trăm so với @',
  'Tỷ lệ che phủ rừng đạt 45%, tăng 2% so với @',
  'So với @, thu ngân sách cao hơn 12%',
  'Thu ngân sách tăng 12% so với @',
];

test.each([
  'năm 2024',
  'cùng kỳ năm 2019',
  'cuối năm 2020',
  'đầu năm 2025',
  'đầu nhiệm kỳ',
  'nhiệm kỳ trước',
  '5 năm trước',
  'cách đây 5 năm',
  'trước sáp nhập',
  'bình quân cả nước',
  'dự toán',
  'dự toán HĐND tỉnh giao',
  'kế hoạch tỉnh giao',
  'kế hoạch Thủ tướng giao',
  'kế hoạch 5 năm',
  'Nghị quyết Đại hội',
  'kịch bản',
])('every form of a comparison keeps the base "%s"', (base) => {
  const written = FORMS.map((form) => rewrite(form.replace('@', base)));
  expect(written.filter((text) => !text.endsWith(` ${base}.`) || text.includes('. '))).toEqual([]);
});

test.each([
  'kỳ gốc 2019',
  'kỳ họp trước',
  'quý III',
  '9 tháng',
  'tháng 6',
  'đầu tháng',
  'ước tính',
  'ngày 30/9',
])('a growth on "%s" is none on last year', (base) =>
  expect(rewrite(`${REVENUE}, tăng 3% so với ${base.replace('ngày ', '')}`)).toBe(
    `${REVENUE}, tăng 3% so với ${base}.`,
  ),
);

test('the year before is the same period', () => {
  expect(rewrite(`${REVENUE}, tăng 12% so với năm 2025`)).toBe(`${REVENUE}, tăng 12% so với cùng kỳ.`);
});

test.each([
  ['So với năm 2025 (%)', 'bằng 140% so với cùng kỳ'],
  ['So với năm 2020 (%)', 'bằng 140% năm 2020'],
  ['2026/2019 (%)', 'bằng 140% năm 2019'],
  ['2026/2025 theo giá 2010 (%)', 'bằng 140% so với cùng kỳ'],
  ['So với KH (%)', 'bằng 140% kế hoạch'],
  ['So với KH điều chỉnh (%)', 'bằng 140% kế hoạch điều chỉnh'],
  ['So với KH 2026-2030 (%)', 'bằng 140% kế hoạch 2026-2030'],
])('the column "%s" is written as "%s"', (head, written) => {
  const table = `Chỉ tiêu\tĐơn vị\tThực hiện 2026\t${head}\nThu ngân sách\ttỷ đồng\t900\t140\nSản lượng lúa\ttấn\t500\t120\nHết`;
  expect(rewrite(table)).toContain(`${REVENUE}, ${written}.`);
});

test('a column of what was not done is no result', () => {
  const table = 'Chỉ tiêu\tĐơn vị\tKế hoạch\tChưa thực hiện\nTrồng rừng\tha\t900\t740\nLàm đường\tkm\t50\t42';
  expect(readFacts(`Kết quả năm 2026\n${table}`).measures.map(({ value }) => value)).toEqual(['900', '50']);
});

test.each([
  'So với mục tiêu 8%, GRDP chỉ tăng 6,5%',
  'So với các tỉnh trong vùng, GRDP tăng 6,5%',
  'So với năm 2020, quy mô kinh tế gấp 1,6 lần; riêng năm 2026 GRDP tăng 6,5%',
  'GRDP tăng 6,5%, khách du lịch tăng 12% so với năm 2019',
])('the base of another figure does not take over the growth of the year: %s', (sentence) =>
  expect(rewrite(sentence)).toContain('GRDP tăng 6,5%.'),
);

test.each([
  ['Ngành du lịch vượt khó đón 3,2 triệu lượt khách', '3.2'],
  ['Đã hoàn thành cam kết xây 500 căn nhà', '500'],
  ['Một số nơi bị hạn song sản lượng lúa toàn tỉnh vẫn đạt 450 tấn', '450'],
  ['Tỷ lệ học sinh đi học chuyên cần đạt 96%', '96'],
])('"%s" is a result of the locality', (sentence, value) => {
  const { measures } = readFacts(`Kết quả năm 2026\n${sentence}.`);
  expect(measures.map((one) => [one.value, one.kind, one.place])).toEqual([[value, 'actual', undefined]]);
});

describe('a change that names no base', () => {
  test.each([
    ['tăng 50 tỷ đồng, tăng 5,9% so với dự toán', 'vượt 50 tỷ đồng so với dự toán, vượt 5,9% dự toán'],
    ['tăng 200 tỷ đồng, tăng 5,9% so với dự toán', 'vượt 5,9% dự toán, tăng 200 tỷ đồng so với cùng kỳ'],
    ['tăng 40% sau 5 năm', 'tăng 40% so với 5 năm trước'],
    ['tăng 4% sau một năm', 'tăng 4% so với cùng kỳ'],
  ])('"%s"', (stated, written) => expect(rewrite(`${REVENUE}, ${stated}`)).toBe(`${REVENUE}, ${written}.`));

  test.each([
    'Đến nay, so với năm 2020, thu ngân sách tăng 40%; xuất khẩu tăng 50%',
    'So với năm 2020, thu ngân sách tăng 40%, xuất khẩu tăng 50%',
    'Thu ngân sách tăng 40% và xuất khẩu tăng 50% so với năm 2020',
  ])('has that of its list: %s', (sentence) =>
    expect(rewrite(sentence)).toBe(
      'Thu ngân sách tăng 40% so với năm 2020. Xuất khẩu tăng 50% so với năm 2020.',
    ),
  );
});

test.each([
  [`${REVENUE}, tăng chưa tới 2%`, `${REVENUE}, tăng dưới 2% so với cùng kỳ.`],
  [`${REVENUE}, tăng ít nhất 2%`, `${REVENUE}, tăng ít nhất 2% so với cùng kỳ.`],
  [`${REVENUE}, không đạt 90% dự toán`, `${REVENUE}, bằng dưới 90% dự toán.`],
  [`${REVENUE}, bằng 98% so với tháng trước`, `${REVENUE}, bằng 98% so với tháng trước.`],
  [`${REVENUE}, giảm 2 lần so với năm trước`, `${REVENUE}, giảm 2 lần so với cùng kỳ.`],
  [
    'Sản lượng lúa đạt 900 tấn, chiếm 70% tổng sản lượng, tăng 5%',
    'Sản lượng lúa đạt 900 tấn, tăng 5% so với cùng kỳ, chiếm 70% tổng sản lượng.',
  ],
  [
    'Giải ngân vốn so với số Thủ tướng giao đạt 120% kế hoạch',
    'Giải ngân vốn đạt 120% kế hoạch Thủ tướng giao.',
  ],
  ['So với dự toán, thu nội địa tăng 12%', 'Thu nội địa vượt 12% dự toán.'],
  [`${REVENUE}, vượt dự toán Trung ương giao 15%`, `${REVENUE}, vượt 15% dự toán Trung ương giao.`],
  ['Tỷ lệ che phủ rừng tăng 2% so với năm 2020', 'Tỷ lệ che phủ rừng tăng 2 điểm phần trăm so với năm 2020.'],
  ['Xuất khẩu tăng gần 40% so với năm 2020', 'Xuất khẩu tăng gần 40% so với năm 2020.'],
  ['Thu ngân sách chưa đạt mốc 900 tỷ đồng', ''],
  [`${REVENUE} (không kể tiền đất)`, 'Thu ngân sách (trừ tiền đất) đạt 900 tỷ đồng.'],
  [
    `${REVENUE} (không kể tiền đất), bằng 90% dự toán`,
    'Thu ngân sách (trừ tiền đất) đạt 900 tỷ đồng, bằng 90% dự toán.',
  ],
  ['Tỷ lệ dùng nước sạch đạt 60% ở nông thôn', 'Tỷ lệ dùng nước sạch nông thôn đạt 60%.'],
])('keeps the bound, sign and scope of "%s"', (stated, written) => expect(rewrite(stated)).toBe(written));

test('a dash after the base of a comparison is no part of it', () => {
  const [growth] = readFacts(
    'Năm 2026, GRDP tăng 13,8% (gần gấp 2 lần mức chung cả nước - ước gần 7%).',
  ).measures;
  expect(growth?.relations.flatMap(({ basis }) => basis ?? [])).toEqual(['cả nước']);
});
