import { expect, test } from 'vitest';
import { readFacts } from '../index.ts';

const read = (text: string) =>
  readFacts(`Xã An Hòa: kinh tế khởi sắc\n${text}`, { home: 'Xã An Hòa' }).measures;

test('the days of a session do not date its figures', () => {
  const measures = read(`Trong 2 ngày 19 và 20.12, HĐND xã An Hòa họp kỳ cuối năm.
Năm 2026, giá trị sản xuất ước đạt 712 tỷ đồng.
Đại biểu lo ngại về môi trường, khi mới có 71% rác thải được thu gom.`);
  expect(measures.map(({ period }) => period)).toEqual(['2026', '2026']);
});

test('a sentence returns from the city to the commune', () => {
  const measures = read(
    'Trong bối cảnh GRDP của Thành phố tăng 8,1%, giá trị sản xuất trên địa bàn xã năm 2026 tăng 9,4%.',
  );
  expect(measures.map(({ place }) => place)).toEqual(['toàn thành phố', undefined]);
});
