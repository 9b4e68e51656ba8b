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
])('the recipients give no fact, and the annex after them is read: %j', (block) =>
  expect(quotesIn(`${REPORT}\n${block}\n${ANNEX}`)).toEqual(quotesIn(`${REPORT}\n${ANNEX}`)),
);

test('a list without a file copy does not reach into the annex', () =>
  expect(
    quotesIn(
      `${REPORT}\nNơi nhận:\n- Như trên.\n${ANNEX}\n- Lưu trữ 900 hồ sơ.\nNơi nhận:\n- Lưu: VT.`,
    ).join(),
  ).toContain('52.000 tấn'));
