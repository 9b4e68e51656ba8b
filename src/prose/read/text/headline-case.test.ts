import { expect, test } from 'vitest';
import { readFacts } from '../index.ts';
import { restoreHeadlineCase } from './headline-case.ts';

const BODY =
  'Theo UBND huyện Krông Pắk, lượng khách đến khu du lịch Suối Mơ tăng nhanh. Tỉnh Hòa Bình cũng vậy.';

test.each([
  'Vốn FDI vào Bình Dương vượt 2 tỷ USD trong quý I',
  'Krông Pắk: Khách về Suối Mơ đông nhất quý III',
  'Kinh tế thị xã Nghi Sơn năm 2026 diễn biến thuận lợi',
  'Bà Rịa - Vũng Tàu đón 16 triệu lượt khách',
  'Khách đến Hòa Bình tăng 12% sau 9 tháng',
])('a headline in capitals becomes %j', (headline) =>
  expect(restoreHeadlineCase(`${headline.toUpperCase()}\n${BODY}`)).toBe(`${headline}\n${BODY}`),
);

test.each(['Huyện An Sơn', 'Thành phố An Sơn'])('the name of %s is known without the text', (home) =>
  expect(restoreHeadlineCase(`AN SƠN VỀ ĐÍCH SỚM MỘT THÁNG\n${BODY}`, home)).toMatch(/^An Sơn về đích/u),
);

test('a headline below a date gets its case too', () =>
  expect(restoreHeadlineCase(`05/07/2026 08:10\nKHÁCH VỀ SUỐI MƠ TĂNG MẠNH\n${BODY}`)).toContain(
    'Khách về Suối Mơ tăng mạnh',
  ));

test.each([
  `ỦY BAN NHÂN DÂN HUYỆN AN SƠN\n${BODY}`,
  `KẾT QUẢ PHÁT TRIỂN KINH TẾ NĂM 2026\n${BODY}`,
  `I. LĨNH VỰC VĂN HÓA VÀ XÃ HỘI\n${BODY}`,
  `THU NGÂN SÁCH THEO XÃ NĂM 2026\nĐơn vị\tSố thu`,
  `AN SƠN VỀ ĐÍCH SỚM MỘT THÁNG\nNHỜ NÔNG NGHIỆP VÀ DU LỊCH\n${BODY}`,
  `HỘI NÔNG DÂN HUYỆN AN SƠN\n${BODY}`,
  `VIỆN KIỂM SÁT NHÂN DÂN AN SƠN\nSố: 15/BC-VKS\n${BODY}`,
])('the capitals of an office or a title stay: %j', (text) => expect(restoreHeadlineCase(text)).toBe(text));

test.each([
  'Hơn 2 tỷ USD vốn FDI chảy vào Bình Dương sau 5 tháng',
  'Nửa đầu năm, tỉnh đón trên 1,1 triệu lượt khách du lịch',
  'Ngành gỗ Bình Định nhắm mốc 1,2 tỷ USD',
])('an article reads the same below %j in capitals', (headline) => {
  const read = (line: string) =>
    readFacts(`${line}\n05/07/2026\nKim ngạch xuất khẩu đạt 410 triệu USD, tăng 8%.`).measures.map(
      ({ indicator, value, period, place }) => [indicator, value, period, place],
    );
  expect(read(headline)).not.toEqual([]);
  expect(read(headline.toUpperCase())).toEqual(read(headline));
});
