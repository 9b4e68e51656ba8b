import { expect, test } from 'vitest';
import { readFacts } from '../index.ts';

const measuresOf = (text: string) => readFacts(`Kết quả năm 2026\n${text}`).measures;
const read = (text: string): string[] =>
  measuresOf(text).map(({ indicator, value }) => `${indicator.toLowerCase()} = ${value}`);

test.each([
  'Thu nội địa nhờ bán đất đã đạt #.',
  '# là thu nội địa nhờ bán đất.',
  'Thu nội địa vì bão đã hụt #.',
  'Thu nội địa vẫn còn cách đích #.',
  'Thu nội địa vẫn dựa vào đất với #.',
  'Thu nội địa phục hồi, dẫn đầu là xổ số với #.',
  'Thu nội địa gặp khó khi nợ đọng đã lên tới #.',
  'Thu nội địa đã hụt khá lớn. Con số này lên tới #.',
  'Về thu nội địa, xổ số xếp thứ hai với #.',
  'Về thu nội địa, tỉnh xếp thứ hai sau Bình Hà với #.',
  'Thu nội địa đạt 9 tỷ đồng. Du lịch còn khó. Chỉ tiêu này đạt #.',
  'Thu nội địa đạt 9 tỷ đồng. Về du lịch, chỉ tiêu này đạt #.',
])('the figure of "%s" is not the whole indicator', (frame) =>
  expect(read(frame.replace('#', '50 tỷ đồng'))).not.toContain('thu nội địa = 50'),
);

test.each([
  'Thu nội địa nhờ sức mua tốt đã đạt #.',
  'Thu nội địa vẫn dựa vào đất nên chỉ đạt #.',
  'Thu nội địa tăng mạnh nhờ xổ số, đạt #.',
  'Thu nội địa gặp khó do thiên tai ước đạt #.',
  'Về thu nội địa, tỉnh xếp thứ hai với #.',
  'Xét thu nội địa, tỉnh đứng thứ 3 cả nước với #.',
  'Thu nội địa là điểm sáng. Chỉ tiêu này đạt #.',
  'Về thu nội địa, chỉ tiêu này mới đạt #.',
  'Có thêm 2 nhà máy đi vào hoạt động nên thu nội địa đạt #.',
])('the figure of "%s" is the whole indicator', (frame) =>
  expect(read(frame.replace('#', '50 tỷ đồng'))).toContain('thu nội địa = 50'),
);

test.each([
  ['Xã có 30 ha lúa nên sản lượng đạt 200 tấn.', 'diện tích lúa = 30'],
  ['Kế hoạch là 2 triệu lượt khách nhưng năm 2026 tỉnh đã đón 3 triệu lượt khách.', 'đón lượt khách = 3'],
  ['Có thêm 2 xã về đích, nâng số xã nông thôn mới lên 15.', 'số xã nông thôn mới = 15'],
  ['Có 2 xã đạt chuẩn nông thôn mới nâng cao.', 'xã đạt chuẩn nông thôn mới nâng cao = 2'],
  ['Hộ nghèo đầu năm 60 hộ; thoát nghèo 22 hộ, phát sinh 2 hộ; cuối năm còn 40 hộ.', 'hộ nghèo = 40'],
  ['Hộ nghèo 60 hộ; hộ cận nghèo đầu năm 50 hộ, cuối năm còn 40 hộ.', 'hộ cận nghèo = 40'],
  ['Hộ nghèo 60 hộ; hộ cận nghèo 50 hộ, phát sinh 2 hộ; cuối năm còn 52 hộ.', 'hộ cận nghèo = 52'],
  ['Vốn FDI vào Bình Hà mới là 9 triệu USD.', 'vốn fdi vào bình hà = 9'],
])('each clause of "%s" keeps its subject', (text, expected) => expect(read(text)).toContain(expected));

test.each([
  ['Xã còn 40 hộ nghèo = 2,5%.', 'share_pct'],
  ['Xã có 40 hộ thoát nghèo = 105%.', 'pct_of_plan'],
  ['Thu nội địa đạt 50 tỷ đồng. Chỉ tiêu này đạt 105% kế hoạch.', 'pct_of_plan'],
])('the percentage of "%s" is a %s', (text, type) =>
  expect(measuresOf(text)[0]?.relations).toMatchObject([{ type }]),
);

test('a rank keeps the growth that follows it', () => {
  const [growth] = measuresOf('Tăng trưởng kinh tế xếp thứ 6/34 tỉnh, thành phố, với mức tăng 10,2%.');
  expect(growth?.relations).toContainEqual(expect.objectContaining({ type: 'yoy_pct', value: '10.2' }));
});
