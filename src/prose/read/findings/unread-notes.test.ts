import { expect, test } from 'vitest';
import { readFacts } from '../index.ts';

const PLACES = {
  'in brackets': (note: string) => `Sản lượng lúa đạt 21.480 tấn (${note}).`,
  'in a footnote': (note: string) => `Sản lượng lúa đạt 21.480 tấn[1].\n[1] ${note}.`,
  'in a table': (note: string) => `Chỉ tiêu\tĐVT\tThực hiện\tGhi chú\nSản lượng lúa\ttấn\t21.480\t${note}`,
};

function read(text: string) {
  const { measures, findings } = readFacts(`Kết quả năm 2031\n${text}`);
  return {
    isSure: (measures.find(({ value }) => value === '21480')?.confidence ?? 0) >= 0.8,
    notes: findings.flatMap(({ note }) => note ?? []),
  };
}

test.each([
  'mới tính vụ đông xuân, vụ mùa đang thu hoạch',
  'còn 4 xã chưa báo cáo',
  'vụ mùa chưa thu hoạch xong nên chưa đưa vào',
  'tạm lấy theo số của năm ngoái',
  'phần do các hợp tác xã sản xuất',
  'số lũy kế từ khi có đề án',
])('the note “%s” makes its figure doubtful', (note) => {
  for (const [place, write] of Object.entries(PLACES))
    expect(read(write(note)), place).toEqual({ isSure: false, notes: [note] });
});

test.each([
  'Phòng Nông nghiệp chủ trì',
  'gồm cả vụ đông xuân và vụ mùa',
  'chưa đạt do mưa lũ trong quý III',
  'kết quả điều tra tại 17/17 xã',
  'tổng hợp từ 17/17 xã',
  'theo Quyết định của tỉnh năm 2029',
  'chỉ đứng sau thành phố',
])('the note “%s” leaves its figure sure', (note) => {
  for (const [place, write] of Object.entries(PLACES))
    expect(read(write(note)), place).toEqual({ isSure: true, notes: [] });
});

test.each([
  ['. Đó là kết quả của năm ngoái.', false],
  [', là số cộng dồn của 3 năm.', false],
  ['. Đây là năm thứ ba liên tiếp vượt kế hoạch.', true],
  ['; con số này của năm ngoái là 20.115 tấn.', true],
])('after the comment “%s” a figure is sure: %s', (comment, isSure) =>
  expect(read(`Sản lượng lúa đạt 21.480 tấn${comment}`).isSure).toBe(isSure),
);

test.each([
  'Sản lượng lúa đạt 21.480 tấn (không tính lúa nương).',
  'Sản lượng lúa (không tính lúa nương) đạt 21.480 tấn.',
])('a note that is in the name raises no question: “%s”', (text) =>
  expect(read(text)).toEqual({ isSure: true, notes: [] }),
);
