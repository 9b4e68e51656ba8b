// Results that are counted from a day within the year, such as that of a merger, are not those of the year.
import { describe, expect, it } from 'vitest';
import { readFacts } from '../../src/prose/read/index.ts';

describe('a table', () => {
  const read = (title: string, header: string) =>
    readFacts(`${title}\nChỉ tiêu\tĐVT\t${header}\nThu ngân sách\tTỷ đồng\t48`).measures;

  it.each([
    ['Thực hiện từ 01/7 đến 31/12/2025', '2025-H2'],
    ['Từ ngày 1/7/2025 đến hết ngày 31/12/2025', '2025-H2'],
    ['Thực hiện (01/7 - 31/12)', '2025-H2'],
    ['Lũy kế từ tháng 7 đến tháng 12', '2025-H2'],
    ['Thực hiện từ 01/7/2025 đến nay', '2025-H2'],
    ['Thực hiện từ 01/7 đến 30/9', '2025-Q3'],
    ['Thực hiện từ 01/7 đến 30/11', '2025-11'],
    ['Thực hiện từ 01/9 đến 30/9', '2025-09'],
    ['Thực hiện từ 01/01 đến 30/11', '2025-11M'],
    ['Thực hiện từ 16/12 đến 15/12', '2025'],
    ['Thực hiện từ đầu năm đến nay', '2025'],
  ])('dates the column “%s”', (header, period) =>
    expect(read('Kết quả năm 2025', header)).toMatchObject([{ indicator: 'Thu ngân sách', period }]),
  );

  it('ends a column “đến nay” with the months of the title', () =>
    expect(read('Kết quả 9 tháng năm 2025', 'Thực hiện từ 01/7 đến nay')[0]?.period).toBe('2025-Q3'));

  it.each([
    ['Kết quả năm 2025\n(Số liệu từ ngày 01/7/2025 đến ngày 31/12/2025)', '2025-H2'],
    ['Kết quả từ 01/7/2025 đến 30/11/2025', '2025-11'],
    ['Kết quả năm 2025 (từ 01/7/2025 đến nay)', '2025-H2'],
    ['Kết quả năm 2025 (từ 01/01/2025 đến 30/6/2025 và từ 01/7/2025 đến 31/12/2025)', '2025'],
    ['Từ 01/7/2025 đến nay, bộ máy hoạt động ổn định.\nKết quả năm 2025', '2025'],
  ])('takes its period from “%s”', (title, period) =>
    expect(read(title, 'Thực hiện')[0]?.period).toBe(period),
  );
});

describe('a sentence', () => {
  const isAsked = (text: string, year = 2025) => {
    const { measures, findings } = readFacts(
      `Ngày 12 tháng 12 năm ${year}\nBÁO CÁO\nTình hình kinh tế - xã hội năm ${year}\n${text}`,
    );
    expect(measures).not.toEqual([]);
    return findings.some(({ code }) => code === 'unread_note');
  };

  it.each([
    'Sau sáp nhập, xã đã tạo việc làm cho 130 lao động.',
    'Sau khi hợp nhất, thu ngân sách đạt 48 tỷ đồng.',
    'Từ khi vận hành chính quyền địa phương 2 cấp, Đảng bộ đã kết nạp 14 đảng viên.',
    'Từ khi thực hiện mô hình chính quyền địa phương hai cấp, xã đã tiếp nhận 3.100 hồ sơ.',
  ])('is in doubt: “%s”', (text) => expect(isAsked(text)).toBe(true));

  it.each([
    'Sau sáp nhập, tỷ lệ hộ nghèo còn 2,1%.',
    'Sau sáp nhập, xã có 21 thôn.',
    'Sau sáp nhập, xã đã có 5 trường đạt chuẩn quốc gia.',
    'Sau sáp nhập, thu nhập bình quân đầu người đạt 61 triệu đồng.',
    'Sau sáp nhập, thu ngân sách cả năm đạt 48 tỷ đồng.',
    'Sau sáp nhập, thu ngân sách đạt 48 tỷ đồng, bằng 104% dự toán.',
  ])('is not in doubt: “%s”', (text) => expect(isAsked(text)).toBe(false));

  it('is not in doubt in a later year', () =>
    expect(isAsked('Sau sáp nhập, xã đã tạo việc làm cho 130 lao động.', 2026)).toBe(false));
});
