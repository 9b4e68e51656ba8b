// Text that was copied from a PDF has the numbers and footnotes of its pages between its lines.
import { describe, expect, test } from 'vitest';
import { readFacts } from '../index.ts';
import { reflow } from './normalise.ts';

const WRAPPED = `Báo cáo kết quả năm 2030
Trong năm, các xã đã mở rộng vùng trồng rau an toàn, ký thêm hợp đồng với bếp ăn
của trường học và đưa sản lượng lên mức cao nhất từ trước đến nay, dù giá phân bón
còn tăng và thời tiết không thuận lợi trong những tuần cuối vụ; nhờ đó đời sống của
nhân dân tiếp tục được cải thiện rõ rệt. Thu nhập bình quân đầu người đạt 61,4`;
const factsIn = (text: string): string[] =>
  readFacts(text).measures.map(({ indicator, value, unit }) => `${indicator}: ${value} ${unit}`);

describe('a page number', () => {
  test.each(['2', '\n2\n', '- 2 -', 'Trang 2/5'])('does not break a sentence: %j', (number) => {
    const text = `${WRAPPED}\n${number}\ntriệu đồng.`;
    expect(factsIn(text)).toEqual(['Thu nhập bình quân đầu người: 61.4 triệu đồng']);
    expect(text.slice(0, readFacts(text).measures[0]?.end)).toMatch(/triệu đồng$/u);
  });

  test('is removed before a short last page', () =>
    expect(reflow(`${WRAPPED}\n1\ntriệu đồng.\n2`).text).toContain('61,4 triệu đồng'));

  test('is removed between paragraphs', () =>
    expect(reflow(`${WRAPPED}\ntriệu đồng.\n2\nHộ nghèo còn 90 hộ.`).text).toMatch(/đồng\.\nHộ nghèo/u));

  test('is no cell of a table with one cell on each line', () => {
    const cells =
      'Số trường đạt chuẩn quốc gia ở các cấp mầm non, tiểu học và trung học cơ sở\n12\nSố chợ\n4\nHết.';
    expect(reflow(`${WRAPPED}\ntriệu đồng.\n${cells}`).text).toMatch(/12\nSố chợ\n4\n/u);
  });
});

describe('the mark of a footnote', () => {
  const NOTES = '1 Theo số liệu của ngành thuế.\n2 Theo báo cáo của hải quan.\n3 Theo sổ đăng ký kinh doanh.';
  const BODY =
    'Năm 2030, thu ngân sách đạt 318 tỷ đồng§. Xuất khẩu đạt 64 triệu USD§, tăng 5%. Thành lập mới 85 doanh nghiệp§.';

  test('is no part of a unit or name', () => {
    let count = 0;
    const text = `${BODY.replaceAll('§', () => String(++count))}\n${NOTES}`;
    expect(factsIn(text)).toEqual(factsIn(BODY.replaceAll('§', '')));
  });

  test('is the last one before its note, on each page', () => {
    const page = 'Mẫu ab1 và nguồn thu1 đều tăng.\n1 Theo số liệu của ngành thuế.\n';
    expect(
      reflow(page.repeat(2))
        .text.match(/[a-z]*\[?1\]?/g)
        ?.join(' '),
    ).toBe('ab1 thu[1] [1] ab1 thu[1] [1]');
  });

  test.each([
    `Xây mới 900 m2 nhà ở, cấp 4.000 m3 nước và giảm 20 tấn CO2 trên tuyến QL1.\n${NOTES}`,
    'Xuất khẩu đạt 64 triệu USD2, tăng 5%.\nKhông có chú thích.',
    'Huyện có thêm2 làng nghề.\n2 Chương trình khuyến công được triển khai.',
    'Huyện xây dựng2 trường mầm non.\n2 Chương trình giáo dục được triển khai.',
  ])('is not seen in %j', (text) => expect(reflow(text).text).toBe(text));
});
