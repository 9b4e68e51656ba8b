import { expect, it } from 'vitest';
import { readFacts } from '../../index.ts';

const RESULTS = 'Kinh tế An Bình năm 2025 khởi sắc\n24/12/2025\nNăm 2025, tỉnh đón 2,4 triệu lượt khách.\n';
const AIMS = 'An Bình đặt đích cao cho năm 2026\n14/01/2026\n';

const readLast = (text: string) => {
  const { kind, period } = readFacts(text).measures.at(-1) ?? {};
  return `${kind} ${period}`;
};

it.each([
  ['Kim ngạch xuất khẩu đạt 182 triệu USD năm ngoái.', '2024'],
  ['Thu ngân sách đạt 500 tỷ đồng cùng kỳ năm trước.', '2024'],
  ['Thu ngân sách đạt 500 tỷ đồng (năm trước).', '2024'],
  ['Tỷ lệ hộ nghèo là 4,6% năm ngoái.', '2024'],
  ['Nhà vườn khó lặp lại sản lượng 45.000 tấn quả của năm ngoái.', '2024'],
  ['GRDP tăng 7,2% trong năm ngoái.', '2024'],
  ['Mức tăng GRDP 9,02% của năm 2023 là cao nhất vùng.', '2023'],
  ['Thu ngân sách đạt 300 tỷ đồng cách đây 5 năm.', '2020'],
  ['Kim ngạch xuất khẩu đạt 150 triệu USD năm kia.', '2023'],
])('dates a result by the time behind it: %s', (sentence, year) =>
  expect(readLast(RESULTS + sentence)).toBe(`actual ${year}`),
);

it.each([
  'GRDP tăng 7,2% cùng kỳ năm trước.',
  'Thu ngân sách đạt 500 tỷ đồng, bằng 112% của năm trước.',
  'Thu ngân sách đạt 500 tỷ đồng, so với 430 tỷ đồng của năm trước.',
  'Thu ngân sách đạt 500 tỷ đồng (năm trước 430 tỷ đồng).',
  'Thu ngân sách đạt 500 tỷ đồng cao hơn năm trước.',
  'Số hộ nghèo giảm 210 hộ cùng kỳ năm trước.',
])('keeps the year of a result that is compared with that time: %s', (sentence) =>
  expect(readLast(RESULTS + sentence)).toBe('actual 2025'),
);

it.each([
  ['Mức tăng GRDP 9,02% của năm 2025 đưa An Bình lên đầu vùng.', 'actual 2025'],
  ['Số thu ngân sách 4.099 tỷ đồng năm qua là cao nhất vùng.', 'actual 2025'],
  ['Thu ngân sách 4.500 tỷ đồng, cao hơn năm qua.', 'target 2026'],
])('tells such a result from the targets of the headline: %s', (sentence, read) =>
  expect(readLast(AIMS + sentence)).toBe(read),
);
