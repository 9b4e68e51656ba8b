// A page reads the same whatever its site prints above, beside and instead of its headline.
import { describe, expect, test } from 'vitest';
import { readFacts } from '../../src/prose/read/index.ts';

const HOME = { home: 'Tỉnh Hưng Yên' };
const HEADLINE = 'Hải Dương tăng trưởng khá, chưa chạm mục tiêu';
const TEXT = `Không phải tỉnh nào cũng giữ được đà tăng hai con số như Hưng Yên. Cục Thống kê Hải Dương vừa cho biết GRDP năm 2026 ước tăng 7,42%.
Công nghiệp và xây dựng tăng 8,31%; dịch vụ tăng 6,47%; nông, lâm nghiệp và thủy sản tăng 3,12%.
Chỉ số sản xuất công nghiệp nhích 2,9%; vốn đầu tư phát triển toàn xã hội ước 52.640,5 tỷ đồng, tăng 7%; cả năm có 1.720 doanh nghiệp đăng ký thành lập mới; tổng mức bán lẻ hàng hóa ước 96.310,2 tỷ đồng, tăng 9%.
Bất ngờ nằm ở xuất khẩu, ước đạt 9.698,3 triệu USD. Cơ quan thống kê dự báo năm 2027 vẫn nhiều thách thức.`;

const placesIn = (text: string): string[] => {
  const { place, measures } = readFacts(text, HOME);
  return [...new Set(measures.map((one) => (one.place ?? place ?? '').replace(/^tỉnh /u, '')))];
};

describe('the article on a neighbour', () => {
  test.each([
    '04/12/2026 16:40',
    'Cập nhật lúc 07:50, Thứ Sáu, 04/12/2026 (GMT+7)',
    'Trang chủ > Kinh tế\nNgày đăng: 04-12-2026 | Lượt xem: 214',
  ])('stays its own below %j', (top) =>
    expect(placesIn(`${top}\n${HEADLINE}\n${TEXT}`)).toEqual(['Hải Dương']),
  );

  test('stays its own where its lead calls it the province beside the locality', () =>
    expect(
      placesIn(
        'Hải Dương hoàn thành 18/19 chỉ tiêu\nTỉnh giáp phía đông Hưng Yên khép lại năm 2026 với GRDP tăng 7,61%.\nXuất khẩu đạt 1,6 tỷ USD.',
      ),
    ).toEqual(['Hải Dương']));

  test('stays its own below a headline in capitals', () =>
    expect(placesIn(`MỘT NĂM KHÓ KHĂN NHÌN TỪ HẢI DƯƠNG\n04/12/2026\n${TEXT}`)).toEqual(['Hải Dương']));

  test('stays its own where the headline names only the locality', () =>
    expect(
      placesIn(`Tỉnh láng giềng của Hưng Yên vượt hầu hết chỉ tiêu năm 2026
18/12/2026
Kết thúc năm 2026, Hải Dương hoàn thành 15/15 chỉ tiêu chủ yếu.
Tổng sản phẩm trên địa bàn tăng 8,52%, trong khi kế hoạch là 7,6%. Công nghiệp - xây dựng tăng 10,5%; dịch vụ tăng 9,5%.
Quy mô kinh tế ước 98,9 nghìn tỷ đồng, GRDP bình quân đầu người 96 triệu đồng.
Giới phân tích cho rằng hai tỉnh bổ sung cho nhau: Hải Dương dựa vào nông sản, Hưng Yên dựa vào công nghiệp.`),
    ).toEqual(['Hải Dương']));

  test('counts the targets of that neighbour', () => {
    const { targetCounts } = readFacts(
      `Chợ Lách gượng dậy sau hạn mặn
04/12/2026
Lần đầu Chợ Lách bị mặn bao vây nhiều tháng. Dù vậy, huyện vẫn hoàn thành 13/18 chỉ tiêu của năm 2026.
Theo báo cáo tại hội nghị Huyện ủy, sản lượng trái cây cả năm còn 84.200 tấn.
Thu nhập bình quân đầu người đạt 54,1 triệu đồng. Thu ngân sách 73,6 tỷ đồng.
Một chủ cơ sở kể ông vừa xuống Ba Tri học cách trữ nước.`,
      { home: 'Huyện Ba Tri' },
    );
    expect(targetCounts.map(({ place }) => place)).toEqual([expect.stringContaining('Chợ Lách')]);
  });
});

test('a date above the headline is still that of the page', () =>
  expect(
    readFacts('06/01/2027 08:15\nMột năm nhìn lại\nNăm qua, thu ngân sách đạt 612 tỷ đồng.').measures,
  ).toMatchObject([{ period: '2026' }]));

test('the name of the site is no part of the headline', () =>
  expect(
    readFacts(`Chỉ tiêu phát triển kinh tế - xã hội năm 2027 - Báo điện tử
Tốc độ tăng trưởng GRDP: 7,75%. Thu nội địa: 5.700 tỷ đồng.`).measures.map(({ kind }) => kind),
  ).toEqual(['target', 'target']));

test('the verb after a level in capitals is no name', () =>
  expect(
    readFacts('HĐND TỈNH ĐÁNH GIÁ NĂM 2026\n10/12/2026\nThu ngân sách ước đạt 5.710 tỷ đồng.', HOME).place ??
      '',
  ).not.toContain('Đánh Giá'));
