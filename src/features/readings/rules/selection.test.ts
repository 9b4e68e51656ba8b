import { expect, it } from 'vitest';
import type { MeasureFact } from '../contract.ts';
import { factOfSelection, withWordsBefore } from '../rules.ts';

const spanOf = (text: string, words: string) => ({
  start: text.indexOf(words),
  end: text.indexOf(words) + words.length,
});

const select = (text: string, words: string, read: Record<string, Partial<MeasureFact>> = {}) => {
  const facts = Object.entries(read).map(
    ([quote, fields]): MeasureFact => ({
      ...{ id: 'm', text: quote, indicator: quote, confidence: 1, marks: [], relations: [] },
      kind: 'measure',
      measureKind: 'actual',
      ...spanOf(text, quote),
      ...fields,
    }),
  );
  return factOfSelection(text, spanOf(text, words), { id: 'n-1', period: '2023', facts });
};

it('takes place, period and kind from its sentence, although another figure is nearer', () => {
  const text = 'Tỉnh ước thu 1.900 tỷ đồng. Không còn hộ nghèo ở thị xã An Phú, cận nghèo còn 0,4%.';
  expect(
    select(text, 'Không còn hộ nghèo', {
      '1.900 tỷ đồng': { measureKind: 'estimate' },
      '0,4%': { place: 'thị xã An Phú', period: '2023-9M' },
    }),
  ).toMatchObject({ place: 'thị xã An Phú', period: '2023-9M', measureKind: 'actual' });
});

it('is a target in a list of targets', () => {
  const text = '(1) Trồng 750 ha rừng;\n(2) Không để xảy ra cháy rừng.';
  expect(
    select(text, '(2) Không để xảy ra cháy rừng.', { '750 ha': { measureKind: 'target', period: '2024' } }),
  ).toMatchObject({
    indicator: 'Không để xảy ra cháy rừng',
    value: null,
    measureKind: 'target',
    period: '2024',
  });
});

it('takes no place and no estimate from the paragraph before', () => {
  const text = 'Cả nước ước tăng 5%.\nCấp nước cho 400 hộ.';
  expect(
    select(text, 'Cấp nước cho 400 hộ', { '5%': { place: 'cả nước', measureKind: 'estimate' } }),
  ).toMatchObject({ place: null, measureKind: 'actual' });
});

it.each([
  ['Năm 2022 trồng 750 ha', '2022'],
  ['9 tháng năm 2023 trồng 750 ha', '2023-9M'],
  ['Trồng 750 ha, cao hơn năm 2022', '2023-9M'],
  ['So với năm 2022 trồng thêm 750 ha', '2023-9M'],
])('reads "%s" as 750 ha of %s', (words, period) => {
  expect(select(`Thu 5 tỷ. ${words}`, words, { '5 tỷ': { period: '2023-9M' } })).toMatchObject({
    value: '750',
    unit: 'ha',
    period,
  });
});

it.each([
  ['Giải quyết việc làm cho 34.500 lao động trong năm', 'lao động'],
  ['Công nghiệp góp 3,14 điểm phần trăm', 'điểm phần trăm'],
  ['Thu nhập đạt 52 triệu đồng/người/năm', 'triệu đồng/người/năm'],
  ['Có 11 bác sĩ/vạn dân', 'bác sĩ/vạn dân'],
  ['Nuôi 2.100 ha tôm', 'ha'],
])('keeps the whole unit of "%s"', (text, unit) => {
  expect(select(text, text)?.unit).toBe(unit);
});

it.each([
  ['Ngoài ra, 36 dự án FDI tăng vốn 383,45 triệu USD.', '383,45 triệu USD', 'dự án FDI tăng vốn', '383.45'],
  ['Theo báo cáo, GRDP năm 2022 ước đạt 8,84%.', '8,84%', 'GRDP', '8.84'],
  ['Đã xong.\nSố hộ thoát nghèo: 5.349 hộ', '5.349 hộ', 'Số hộ thoát nghèo', '5349'],
  ['Đạt 12%; 4,5% còn lại', '4,5%', '', '4.5'],
])('proposes the words before one of the numbers of "%s" as its name', (text, figure, indicator, value) => {
  const span = withWordsBefore(text, spanOf(text, figure));
  expect(factOfSelection(text, span, { id: 'n-1', period: '2023' })).toMatchObject({ indicator, value });
});
