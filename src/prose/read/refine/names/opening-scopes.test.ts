import { expect, test } from 'vitest';
import { readFacts } from '../../index.ts';

const names = (text: string) => readFacts(`Kết quả năm 2026\n${text}`).measures.map((one) => one.indicator);

test.each([
  ['Ở các xã bãi ngang, tỷ lệ hộ nghèo là 4,6%.', 'tỷ lệ hộ nghèo ở các xã bãi ngang'],
  ['Riêng trong đồng bào Mông, tỷ lệ hộ nghèo còn 17%.', 'tỷ lệ hộ nghèo trong đồng bào Mông'],
  ['Bậc mầm non có 76% trường đạt chuẩn.', 'trường đạt chuẩn (riêng bậc mầm non)'],
  ['Khối FDI xuất khẩu 31 tỷ USD.', 'xuất khẩu (riêng khối FDI)'],
  ['Loại trừ thủy điện, GRDP tăng 8,6%.', 'GRDP (trừ thủy điện)'],
  ['Tại các xã trong huyện, tỷ lệ hộ nghèo là 4,6%.', 'tỷ lệ hộ nghèo'],
])('the opening of “%s” gives the name “%s”', (text, name) => expect(names(text)).toEqual([name]));

test('a scope ends with its clause', () => {
  expect(
    names('Tại nông thôn, tỷ lệ hộ nghèo là 4%, tỷ lệ thất nghiệp là 2%; độ che phủ rừng đạt 40%.'),
  ).toEqual(['tỷ lệ hộ nghèo tại nông thôn', 'tỷ lệ thất nghiệp tại nông thôn', 'độ che phủ rừng']);
});
