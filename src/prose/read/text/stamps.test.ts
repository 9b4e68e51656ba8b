import { describe, expect, test } from 'vitest';
import { readFacts } from '../index.ts';
import { findStamps } from './stamps.ts';

const HEAD = `ỦY BAN NHÂN DÂN
HUYỆN TÂN PHÚ
Số: 12/BC-UBND
CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM
Độc lập - Tự do - Hạnh phúc
Tân Phú, ngày 20 tháng 6 năm 2030
`;
const REPORT = 'BÁO CÁO\nTình hình kinh tế - xã hội\nThu ngân sách ước đạt 435 tỷ đồng.\n';
const ARTICLE = 'Tân Phú thu ngân sách khá sau nửa năm 2030\nThu ngân sách đạt 435 tỷ đồng.\n';

const read = (text: string) => {
  const { header, measures } = readFacts(text);
  return {
    header: [header.date?.iso, header.number?.text, header.issuer?.text, header.title?.text],
    measures: measures.map(({ indicator, value, period, place }) => [indicator, value, period, place]),
  };
};

describe.each([
  'Ký bởi: Ủy ban nhân dân tỉnh An Bình\nEmail: vp@example.gov.vn\nThời gian ký: 05.01.2031 10:22:31 +07:00',
  'Người ký: Cổng Thông tin điện tử\ntỉnh An Bình\nCơ quan: Văn phòng\nThời gian ký: 05/01/2031 10:22:31 +07:00',
  'Ký bởi: Sở Tài chính Ngày ký: 05-01-2031 10:22:31 +07:00',
  "Digitally signed by Nguyễn Văn An\nDate: 2031.01.05 10:22:31 +07'00'",
  'Ký bởi: Lê Văn Nam\nLý do: Tôi đã duyệt văn bản này.\nThời gian ký: 05/01/2031 10:22',
  'SAO Y; Văn phòng UBND tỉnh An Bình; 05/01/2031 10:22:31 +07:00',
  'VĂN PHÒNG TỈNH ỦY AN BÌNH\nCÔNG VĂN ĐẾN\nSố: 4512\nNgày: 05/01/2031\nChuyển: Phòng Tổng hợp',
])('the stamp %j', (stamp) => {
  test.each([
    ['above a letterhead', '', HEAD + REPORT],
    ['below a letterhead', HEAD, REPORT],
    ['at the end', HEAD + REPORT, ''],
    ['above a text without a letterhead', '', ARTICLE],
  ])('changes nothing %s', (_, before, after) => {
    const plain = read(before + after);
    expect(plain.measures).toHaveLength(1);
    expect(read(`${before}${stamp}\n${after}`)).toEqual(plain);
  });
});

test('a field of a form is no stamp', () => {
  expect(findStamps('Người ký: Trần Văn Ba\nThu ngân sách đến 05/01/2031 đạt 435 tỷ đồng.')).toEqual([]);
});

test.each([
  'Người ký: Trần Văn Ba\nThu ngân sách đạt 435 tỷ đồng\nCập nhật 05/01/2031 09:15',
  'Người ký: Trần Văn Ba\nKinh tế của huyện tiếp tục phục hồi.\nCập nhật 05/01/2031 09:15',
  'SAO Y; Phòng Tài chính\nGiải ngân 91% (số liệu lúc 05/01/2031 17:00).',
])('a signature does not reach over the text to a later time: %j', (text) =>
  expect(findStamps(text)).toEqual([]),
);

test.each([
  ['Người ký: Trần Văn Ba\nThu ngân sách đạt 435 tỷ đồng.\n', ''],
  ['', 'Lý do: hụt thu 12 tỷ đồng tiền đất'],
])('a signature leaves the text beside it: %j, %j', (before, after) => {
  const stamp =
    'Ký bởi: UBND Phường 12 quận Tân Phú\nThời gian ký: 05/01/2031 10:22\nEmail: p12@example.vn\n';
  const text = before + stamp + after;
  expect(findStamps(text).map(({ start, end }) => text.slice(start, end))).toEqual([stamp]);
});
