import { expect, test } from 'vitest';
import { readFacts } from '../index.ts';

const read = (
  day: string,
  question: string,
  answer = 'Thu ngân sách 5.100 tỷ đồng, xuất khẩu 640 triệu USD.',
) =>
  readFacts(`Vững bước đi lên\n${day}
PV: Đồng chí đánh giá thế nào về kết quả năm 2026?
- Sản lượng lúa đạt 410.000 tấn.
PV: ${question}
- ${answer}
PV: Trở lại năm 2026, du lịch ra sao?
- Tỉnh đón 2,1 triệu lượt khách.`).measures.map(({ kind, period }) => `${kind} ${period}`);

const [RESULT, AIM] = ['actual 2026', 'target 2027'];

test.each([
  ['02/01/2027', 'Vậy mục tiêu của năm 2027 là gì, thưa đồng chí?'],
  ['29/12/2026', 'Đồng chí kỳ vọng gì ở năm mới?'],
  ['29/12/2026', 'Từ những kết quả đó, chỉ tiêu năm tới ra sao?'],
])('on %s, the answer to "%s" states aims', (day, question) => {
  expect(read(day, question)).toEqual([RESULT, AIM, AIM, RESULT]);
});

test('an answer on the targets of the past year states results', () => {
  expect(read('02/01/2027', 'Các chỉ tiêu năm 2026 đạt đến đâu?')).toEqual([RESULT, RESULT, RESULT, RESULT]);
});

test('an answer on aims can look back', () => {
  const answer = 'Năm 2026, thu ngân sách đạt 4.800 tỷ đồng.';
  expect(read('02/01/2027', 'Vậy mục tiêu của năm 2027 là gì?', answer)).toEqual([RESULT, RESULT, RESULT]);
});
