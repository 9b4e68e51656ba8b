import { expect, test } from 'vitest';
import { readFacts } from '../index.ts';

const REPORT = 'BÁO CÁO\nKết quả năm 2030\nThu ngân sách đạt 318 tỷ đồng.';
const ANNEX = 'PHỤ LỤC\n- Sản lượng lúa đạt 52.000 tấn.';
const quotesIn = (text: string): string[] =>
  readFacts(text).measures.map(({ start, end }) => text.slice(start, end));

test.each([
  'Nơi nhận:\n- Thường trực Huyện ủy (2 bản);\n- Lưu: VT, KT (14 bản).\nCHỦ TỊCH\nLê Văn Nam',
  'Nơi nhận: TM. ỦY BAN NHÂN DÂN\n- UBND 12 xã; CHỦ TỊCH\nCác phòng (9 bản);\nLưu VT (3 bản).',
  'Nơi nhận:\tCHỦ TỊCH\n- Như trên (4 bản);\t\n- Lưu: VT (3 bản).\tLê Văn Nam',
  'Nơi nhận: - Như trên; - Lưu: VT, KT (14 bản).',
  'Nơi nhận:\n\n- Văn phòng (6 bản);\n\n- Các xã (12 bản).',
  'Nơi nhận:\n- Ban Chỉ đạo 389 tỉnh.\n- Ban Chỉ đạo giảm nghèo huyện.\n- Các cơ quan có liên quan.\n- Lưu: VT (14 bản).',
  'Nơi nhận:\n- 35 đại biểu HĐND huyện;\n- 12 xã, thị trấn (để thực hiện);\n- Lưu: VT (50 bản).',
])('the recipients give no fact, and the annex after them is read: %j', (block) =>
  expect(quotesIn(`${REPORT}\n${block}\n${ANNEX}`)).toEqual(quotesIn(`${REPORT}\n${ANNEX}`)),
);

test('a list without a file copy does not reach into the annex', () =>
  expect(
    quotesIn(
      `${REPORT}\nNơi nhận:\n- Như trên.\n${ANNEX}\n- Lưu trữ 900 hồ sơ.\nNơi nhận:\n- Lưu: VT.`,
    ).join(),
  ).toContain('52.000 tấn'));

test.each([
  'Nơi nhận: Thường trực Huyện ủy',
  'Nơi nhận:\n- Như trên (4 bản);',
  'Nơi nhận:\n- Như trên (4 bản);\n- Lưu.\n',
])('the results after %j are read', (block) => {
  for (const results of [
    '- Sản lượng lúa đạt 52.000 tấn;\n- Trồng 90 ha rừng.',
    '- Có 9 xã đạt chuẩn nông thôn mới',
  ])
    expect(quotesIn(`${REPORT}\n${block}\n${results}`)).toEqual(quotesIn(`${REPORT}\n${results}`));
});

test.each(['- Lưu văn bản điện tử đạt 98%.', 'Lưu: VT.'])(
  'an annex keeps its heading and results above %j',
  (last) => {
    const annex = `CHỦ TỊCH\nCÁC CHỈ TIÊU KẾ HOẠCH NĂM 2031\n- Sản lượng lúa 52.000 tấn.\n${last}`;
    const { measures } = readFacts(`${REPORT}\nNơi nhận:\n- Như trên;\n${annex}`);
    expect(measures.find(({ value }) => value === '52000')).toMatchObject({ period: '2031' });
  },
);
