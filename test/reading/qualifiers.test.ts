// What limits a figure counts wherever the sentence puts it: before the verb, behind the figure, in brackets or in a footnote.
import { describe, expect, test } from 'vitest';
import { readFacts } from '../../src/prose/read/index.ts';

const HEAD = 'ỦY BAN NHÂN DÂN HUYỆN AN SƠN\nAn Sơn, ngày 20 tháng 12 năm 2030\nBÁO CÁO\nKết quả năm 2030\n';
const read = (text: string) => readFacts(HEAD + text, { home: 'Huyện An Sơn' }).measures;

const inNotes = (name: string, figure: string, words: string): string[] => [
  `${name} (${words}) ${figure}.`,
  `${name} ${figure} (${words}).`,
  ...[`${name}[1] ${figure}.`, `${name} ${figure}[1].`, `${name} ${figure}.[1]`].map(
    (sentence) => `${sentence}\n[1] ${words.charAt(0).toUpperCase()}${words.slice(1)}.`,
  ),
];
const everywhere = (name: string, figure: string, words: string): string[] => [
  ...inNotes(name, figure, words),
  `${name}, ${words}, ${figure}.`,
  `${name} ${figure} ${words}.`,
  `${name} ${figure} ${words}, đạt kế hoạch.`,
];

describe('names', () => {
  test.each([
    ['Tỷ lệ thu gom rác', 'đạt 98%', 'ở các xã ven biển', 'ven biển'],
    ['Tỷ lệ thu gom rác', 'đạt 98%', 'nếu tính cả rác tự xử lý', 'rác tự xử lý'],
    ['Tỷ lệ hộ nghèo', 'còn 4,1%', 'theo chuẩn của tỉnh', 'chuẩn của tỉnh'],
    ['Tỷ lệ hộ nghèo', 'còn 4,1%', 'không tính hộ bảo trợ xã hội', 'hộ bảo trợ xã hội'],
    ['Tỷ lệ thất nghiệp', 'là 7,4%', 'trong thanh niên', 'thanh niên'],
    ['Thu ngân sách', 'đạt 430 tỷ đồng', 'đối với khối doanh nghiệp nhà nước', 'doanh nghiệp nhà nước'],
    ['Năng suất lúa', 'đạt 74 tạ/ha', 'trên các cánh đồng lớn', 'cánh đồng lớn'],
    ['GRDP', 'tăng 10,4%', 'nếu không tính thủy điện', 'thủy điện'],
  ])('“%s %s” keeps “%s”', (name, figure, words, kept) => {
    for (const text of everywhere(name, figure, words))
      expect(read(text)[0]?.indicator, text).toContain(kept);
  });

  test.each([
    ['Tỷ lệ thu gom rác đạt 98% (khu vực đô thị).', 'Tỷ lệ thu gom rác khu vực đô thị'],
    ['Tỷ lệ có thẻ đạt 100% trong học sinh, sinh viên.', 'Tỷ lệ có thẻ trong học sinh, sinh viên'],
    ['Tỷ lệ tiêm chủng đạt 97% đối với trẻ dưới 1 tuổi.', 'Tỷ lệ tiêm chủng đối với trẻ dưới 1 tuổi'],
    ['Theo chuẩn của tỉnh, tỷ lệ hộ nghèo còn 4,1%.', 'tỷ lệ hộ nghèo theo chuẩn của tỉnh'],
    ['Có 900 hộ nghèo (theo chuẩn của tỉnh), chiếm 3,1%.', 'hộ nghèo theo chuẩn của tỉnh'],
    ['Thu ngân sách đạt 430 tỷ đồng, chưa kể xổ số.', 'Thu ngân sách (trừ xổ số)'],
  ])('“%s” is named “%s”', (text, name) => expect(read(text)[0]?.indicator).toBe(name));

  test.each([
    ' ở cả ba cấp học',
    ' ở các cấp học',
    ' tại các xã, thị trấn',
    ' trên toàn huyện',
    ' trong điều kiện còn khó khăn',
    ' theo kết quả đánh giá',
    ' (ngành giáo dục chủ trì)',
    ' (kể cả trường tư thục)',
    ', ở vùng cao thấp hơn',
    ' (ở vùng cao thấp hơn)',
    ' (bậc tiểu học đã hoàn thành)',
  ])('“%s” limits nothing', (words) =>
    expect(read(`Tỷ lệ trường đạt chuẩn đạt 72%${words}.`)).toMatchObject([
      { indicator: 'Tỷ lệ trường đạt chuẩn', period: '2030' },
    ]),
  );

  test('the parts of a list share the name of the first', () =>
    expect(
      read('Tỷ lệ hồ sơ trực tuyến đạt 78% ở cấp huyện, 85% ở cấp xã.').map((one) => one.indicator),
    ).toEqual(['Tỷ lệ hồ sơ trực tuyến ở cấp huyện', 'Tỷ lệ hồ sơ trực tuyến ở cấp xã']));
});

describe('periods', () => {
  test.each([
    ['số liệu năm 2029', '2029'],
    ['theo kết quả rà soát năm 2029', '2029'],
    ['tính đến 30/9', '2030-9M'],
    ['số liệu 9 tháng', '2030-9M'],
    ['trong 6 tháng đầu năm', '2030-H1'],
    ['riêng tháng 11', '2030-11'],
    ['bình quân giai đoạn 2026-2030', '2026/2030'],
  ])('the note “(%s)” dates its figure', (words, period) => {
    for (const text of inNotes('Thu ngân sách', 'đạt 430 tỷ đồng', words))
      expect(read(text), text).toMatchObject([{ value: '430', period }]);
  });

  test.each([
    ['Thu ngân sách đạt 430 tỷ đồng, bằng 80% dự toán (số liệu đến 30/9).', ['2030-9M']],
    ['Thu ngân sách đạt 430 tỷ đồng. (Số liệu tính đến 30/9/2030).', ['2030-9M']],
    [
      'Thu ngân sách (tính đến 31/10) đạt 300 tỷ đồng, trong đó thu tiền đất 90 tỷ đồng.',
      ['2030-10M', '2030-10M'],
    ],
    ['Thu ngân sách đạt 430 tỷ đồng; tỷ lệ hộ nghèo còn 3% (số liệu năm 2029).', ['2030', '2029']],
    ['Thu ngân sách đạt 196 tỷ đồng chỉ sau ba quý.', ['2030-9M']],
    ['Tổng vốn đầu tư đạt 4.300 tỷ đồng trong cả nhiệm kỳ.', ['2026/2030']],
    ['Giá trị sản xuất tăng 10,4% bình quân 3 năm.', ['2028/2030']],
    ['Tỷ lệ hộ nghèo năm ngoái còn 4,1%.', ['2029']],
    ['Thu ngân sách đạt 430 tỷ đồng, tăng 5% so với cùng kỳ (năm 2029).', ['2030']],
    ['Thu ngân sách đạt 430 tỷ đồng, tăng 5% so với cùng kỳ (số liệu năm 2029).', ['2030']],
    ['Thu ngân sách tăng từ 300 tỷ đồng (năm 2025) lên 430 tỷ đồng.', ['2030', '2025']],
    ['Tỷ lệ hộ nghèo (giai đoạn 2026-2030) còn 4,1%.', ['2030']],
    ['Giá trị sản xuất theo giá so sánh (năm 2020) đạt 900 tỷ đồng.', ['2030']],
  ])('“%s” is of %j', (text, periods) => expect(read(text).map(({ period }) => period)).toEqual(periods));

  test('a note behind a comparison gives the day up to which a result was counted', () =>
    expect(read('Thu ngân sách đạt 430 tỷ đồng, bằng 98% dự toán (tính đến 15/12).')).toMatchObject([
      { period: '2030', countedTo: '2030-12-15' },
    ]));

  test.each(['Giá trị sản xuất tăng 32% trong 5 năm.', 'Giá trị sản xuất trong 5 năm tăng 32%.'])(
    '“%s” is no growth on last year',
    (text) => expect(read(text)[0]?.relations).toMatchObject([{ type: 'vs_other_pct', value: '32' }]),
  );
});

test.each([
  ['Tỷ lệ bao phủ bảo hiểm y tế đạt 96% (số liệu toàn tỉnh).', ['toàn tỉnh']],
  ['Tỷ lệ bao phủ bảo hiểm y tế đạt 96% (cả nước).', ['cả nước']],
  ['Tỷ lệ hộ nghèo còn 9% ở xã Tân Lập và 7% ở xã Phú Long.', ['xã Tân Lập', 'xã Phú Long']],
  ['Tỷ lệ bao phủ bảo hiểm y tế đạt 96% (toàn huyện).', [undefined]],
  ['Số xã đạt chuẩn nông thôn mới là 1 xã (xã Tân Lập).', [undefined]],
])('the places of “%s” are %j', (text, places) =>
  expect(read(text).map(({ place }) => place)).toEqual(places),
);

test.each([
  ['Thu ngân sách 430 tỷ đồng (ước).', 'estimate 2030'],
  ['Thu ngân sách đạt 430 tỷ đồng, bằng 98% dự toán (số tạm tính).', 'estimate 2030'],
  ['Tỷ lệ hộ nghèo còn 4,1%[1].\n[1] Số liệu sơ bộ.', 'estimate 2030'],
  ['Thu ngân sách (theo dự toán) là 430 tỷ đồng.', 'target 2030'],
  ['Tỷ lệ hộ nghèo (kế hoạch năm 2031) còn 4,1%.', 'target 2031'],
  ['Trồng rừng đạt 430 ha (theo kế hoạch).', 'actual 2030'],
])('the note in “%s” gives the kind %s', (text, frame) =>
  expect(read(text).map(({ kind, period }) => `${kind} ${period}`)).toEqual([frame]),
);

test('a figure with a condition behind it is no result', () => {
  expect(read('Thu ngân sách đạt 430 tỷ đồng nếu đấu giá đất thành công.')).toEqual([]);
  expect(read('Thu ngân sách tăng 12% nếu so với năm 2029.')).toHaveLength(1);
});

test.each([
  ['400', 'Thu ngân sách'],
  ['130', 'thu tiền đất'],
])('a year’s estimate of %s after a total of 300 and its part is that of “%s”', (value, name) => {
  const text = `Thu ngân sách 11 tháng đạt 300 tỷ đồng, trong đó thu tiền đất 100 tỷ đồng; ước cả năm đạt ${value} tỷ đồng.`;
  expect(read(text).at(-1)).toMatchObject({ indicator: name, value, period: '2030' });
});

test.each(['Tiêm chủng đầy đủ cho 1.230 trẻ, đạt 96,4%.', 'Có 2.300 học sinh tốt nghiệp THPT, đạt 96,4%.'])(
  'the percentage in “%s” is a share of all',
  (text) => expect(read(text)[0]?.relations).toMatchObject([{ type: 'share_pct', value: '96.4' }]),
);
