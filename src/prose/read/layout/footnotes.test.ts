import { expect, test } from 'vitest';
import { readFacts } from '../index.ts';

const EXPORTS = 'Năm 2030, kim ngạch xuất khẩu đạt 64 triệu USD';
const FIRMS = 'Thành lập mới 85 doanh nghiệp.';
const NOTE = '[2] Năm 2029 đạt 58 triệu USD.';
const namesOf = (text: string, value: string): string[] =>
  readFacts(text, { keepsRepeats: true }).measures.flatMap((one) =>
    one.value === value ? one.indicator : [],
  );

test.each([
  `${EXPORTS}[2]. ${FIRMS}\n${NOTE}`,
  `${EXPORTS}.[2] ${FIRMS}\n${NOTE}`,
  `${EXPORTS}[2]. ${FIRMS}\n[1] Có 12 hợp tác xã giải thể.\n${NOTE}`,
  `${FIRMS}\n${EXPORTS}.\n${NOTE}`,
])('a footnote without a subject takes the name of the figure that refers to it: %j', (text) =>
  expect(namesOf(text, '58')).toEqual(['kim ngạch xuất khẩu']),
);

test.each([`${EXPORTS}. ${FIRMS}\n${NOTE}`, `${FIRMS} Ngoại thương khởi sắc[2].\n${NOTE}`])(
  'it takes none where that figure is unknown: %j',
  (text) => expect(namesOf(text, '58')).toEqual([]),
);

test('the text after a footnote takes no name from it', () =>
  expect(namesOf(`${EXPORTS}.\n[1] Nhập khẩu đạt 20 triệu USD.\nNăm 2029 đạt 58 triệu USD.`, '58')).toEqual([
    'kim ngạch xuất khẩu',
  ]));

test('a place in a footnote gets the measure that refers to it', () => {
  const text = `${EXPORTS}. Tỷ lệ hộ nghèo còn 2,4%[1]. Tỷ lệ che phủ rừng đạt 41%.\n[1] Xã Tân Lập còn 6,5%.`;
  expect(namesOf(text, '6.5')).toEqual([expect.stringContaining('hộ nghèo')]);
});
