// An article reads the same with and without the page that it was copied from.
import { describe, expect, test } from 'vitest';
import { readFacts, readRemarks } from '../../index.ts';
import { reflow } from '../normalise.ts';

const HEADLINE = 'Kinh tế An Hòa giữ nhịp tăng';
const LEAD = 'Năm 2030, giá trị sản xuất của huyện An Hòa ước tăng 9,1%, cao nhất trong các năm gần đây.';
const BODY = 'Thu ngân sách 318 tỷ đồng. Tổng mức bán lẻ hàng hóa 1.240 tỷ đồng; tỷ lệ hộ nghèo 2,4%.';
const ARTICLE = [HEADLINE, LEAD, BODY].join('\n');

const inserted = (at: number, line: string): string =>
  [HEADLINE, LEAD, BODY].toSpliced(at, 0, line).join('\n');
const wordsOf = (text: string): string => reflow(text).text.trim();

describe('is removed', () => {
  test.each([
    'https://baoanhoa.vn/kinh-te/bai-2019-1852.html',
    'Trang chủ > Kinh tế',
    'Chia sẻ\nIn bài viết',
    'Thứ Ba, 06/01/2032 | Đường dây nóng: 0900.000.111',
    'Hotline 0900 000 111 - Email: toasoan@baoanhoa.vn',
    'Thứ Ba, 06/01/2032\nTiếng nói của Đảng bộ và nhân dân\nTrang chủ Thời sự Kinh tế Giáo dục Thể thao',
  ])('above the headline: %j', (line) => expect(wordsOf(inserted(0, line))).toBe(ARTICLE));

  test.each([
    'Thanh Hòa',
    'Tin, ảnh: Bình Minh',
    'Nghe đọc bài\n0:00 / 4:12\nGiọng nữ miền Bắc',
    'Cỡ chữ: A- A A+',
    'Quang cảnh hội nghị triển khai nhiệm vụ năm 2031',
  ])('below the headline: %j', (line) => expect(wordsOf(inserted(1, line))).toBe(ARTICLE));

  test.each([
    'Toàn cảnh kỳ họp thứ 9, HĐND huyện khóa XI.',
    'Các đại biểu biểu quyết thông qua kế hoạch năm 2031.',
    'Đồng chí Lê Văn Nam, Chủ tịch UBND huyện quán triệt nhiệm vụ 6 tháng cuối năm',
    'Công nhân Công ty May Tân Lập trong giờ làm việc.\nMột góc xã Tân Lập.',
    'Xã Tân Lập đang phấn đấu về đích nông thôn mới. Ảnh: T.V',
    'Đường vào khu công nghiệp (ảnh chụp tháng 3/2029).',
    'Xem thêm: Cả nước đặt mục tiêu tăng trưởng 8% năm 2031',
    'Tin liên quan\nTỉnh Bình Hà thu ngân sách 900 tỷ đồng sau 9 tháng',
    '>> Huyện Tân Sơn sơ kết 6 tháng đầu năm 2029',
    'Quảng cáo',
    'Theo dõi Báo An Hòa trên Google News',
    'Thích 12 Chia sẻ\nBình luận (0)',
  ])('between paragraphs: %j', (line) => expect(wordsOf(inserted(2, line))).toBe(ARTICLE));

  test.each([
    'Từ khóa: Hà Nội, mục tiêu, năm 2031',
    '© 2032 Báo An Hòa\nGiấy phép số 12/GP-BTTTT cấp ngày 15/3/2021\nĐịa chỉ: Số 12, đường Lê Lợi, TP Bình Hà',
  ])('below the text: %j', (line) => expect(wordsOf(inserted(3, line))).toBe(ARTICLE));
});

describe('stays', () => {
  test.each([
    'Các đại biểu đã thảo luận các chỉ tiêu năm 2031.',
    'Đồng chí Lê Văn Nam phát biểu, đề nghị các xã chuẩn bị kế hoạch năm 2031.',
    'Toàn cảnh kinh tế năm 2030',
    'Đoàn công tác kiểm tra 12 dự án.',
    'Xuất khẩu ước đạt 82 triệu USD. Ảnh: Bình Minh',
    'Du khách tham quan các di tích trong năm đạt 2000 người.',
    'Di tích đón 2000 lượt khách. Ảnh: Bình Minh',
    'Lãnh đạo huyện trao quà cho tổng số 45 hộ nghèo.',
    'Di tích đón mỗi ngày 300 lượt khách. Ảnh: Bình Minh',
    'Xem thêm\nCác chỉ tiêu chủ yếu của năm 2031',
    'Theo dõi diễn biến mặn trên sông Hàm Luông, độ mặn cao nhất là 4‰.',
    'Quảng cáo 120',
    'Ảnh hưởng của bão số 3',
    'Chia sẻ khó khăn với doanh nghiệp',
    'Quảng cáo\n12',
    'Chỉ tiêu |',
    'Bản quyền thuộc về UBND huyện An Hòa',
  ])('between paragraphs: %j', (line) => expect(wordsOf(inserted(2, line))).toBe(inserted(2, line)));

  test.each(['An Hòa', 'Hải Phòng', 'Chủ tịch UBND huyện chủ trì hội nghị tổng kết năm 2030.'])(
    'below the headline: %j',
    (line) => expect(wordsOf(inserted(1, line))).toBe(inserted(1, line)),
  );

  test('above the menu: the office behind the portal', () =>
    expect(
      wordsOf(inserted(0, 'Cổng thông tin điện tử huyện An Hòa\nTrang chủ Tin tức Kinh tế Xã hội')),
    ).toContain('Cổng thông tin điện tử huyện An Hòa'));

  test('a headline on a hotline', () => {
    const headline = 'Đường dây nóng 1900.1022 nhận 4.200 phản ánh trong năm 2030';
    expect(wordsOf(`${headline}\n${LEAD}`)).toContain(headline);
  });

  test('below the label of a column: the headline', () =>
    expect(wordsOf(inserted(0, 'Tin mới'))).toContain(HEADLINE));

  test('in an official document: an assignment that reads like a caption', () => {
    const text = `THÔNG BÁO\nKết luận cuộc họp\n${LEAD}\nĐồng chí Lê Văn Nam chủ trì kiểm tra tiến độ các dự án.`;
    expect(wordsOf(text)).toBe(text);
  });
});

test('a caption on next year makes no targets of the results below it, which keep their positions', () => {
  const text = inserted(2, 'Các đại biểu biểu quyết thông qua các chỉ tiêu năm 2031.');
  const revenue = readFacts(text).measures.find(({ value }) => value === '318');
  expect(revenue).toMatchObject({ kind: 'actual', period: '2030' });
  expect(text.slice(revenue?.start, revenue?.end)).toBe('Thu ngân sách 318 tỷ đồng');
});

test('a caption is no remark on the year', () => {
  const remark = 'Tuy nhiên, tiến độ giải phóng mặt bằng một số dự án còn chậm, chưa đáp ứng yêu cầu.';
  const remarksIn = (line: string) => readRemarks(inserted(3, line), 2030).map(({ kind }) => kind);
  expect(remarksIn(remark)).toContain('shortcoming');
  expect(remarksIn(`${remark} Ảnh: Bình Minh`)).not.toContain('shortcoming');
});

test('a headline above the date of publication loses its full stop, and a first sentence keeps it', () => {
  expect(wordsOf(`${HEADLINE}.\nThứ Hai, 06/01/2031 08:15\n${LEAD}`)).toMatch(/^Kinh tế .* tăng\nThứ Hai/u);
  expect(wordsOf(`${LEAD}\n${BODY}`)).toBe(`${LEAD}\n${BODY}`);
});

describe('a finding', () => {
  const listed = (text: string): string[] =>
    readFacts(text)
      .findings.filter(({ message }) => message.includes('bài khác trên trang web'))
      .flatMap(({ spans }) => spans.map(([start, end]) => text.slice(start, end).normalize()));

  test.each(['NFC', 'NFD'])('names the figures of removed lines, in %s', (form) => {
    const text = `${inserted(2, 'Xem thêm: Xuất khẩu 9 tháng năm 2029 đạt 82 triệu USD')}\nTin khác\nLúa hè thu tăng 4,5%`;
    expect(listed(text.normalize(form))).toEqual(['82 triệu USD', '4,5%']);
  });

  test('names no date, address or counter of a page', () => {
    const footer =
      'Thích 120\nhttps://baoanhoa.vn/bai-2019-1852.html\n© 2032 Báo An Hòa\nGiấy phép số 412/GP-BTTTT cấp ngày 15/3/2021';
    expect(listed(inserted(3, footer))).toEqual([]);
  });
});

describe('a list of other articles', () => {
  const LINKS = 'Cầu Tân Lập thông xe trước Tết Nguyên đán\nHuyện An Hòa xuất khẩu 64 triệu USD';
  const SUMMARY = 'Chợ phiên vùng cao thu hút khách gần xa\nNăm 2030, chợ đón 41.000 lượt khách.';

  test.each([
    `Tin liên quan\n${LINKS}\n© 2032 Báo An Hòa.`,
    `Đọc nhiều\n${LINKS}`,
    `XEM NHIỀU NHẤT\n${LINKS}`,
    `Cùng chuyên mục\n${SUMMARY}`,
    `Tin liên quan\n${LINKS}\nCùng chuyên mục\n${SUMMARY}\n© 2032 Báo An Hòa.`,
    `Tin liên quan\n${SUMMARY}\nVụ cam năm nay được mùa, được giá\n02/01/2031\nSản lượng cam đạt 900 tấn.`,
  ])('is removed below the text: %j', (list) => expect(wordsOf(inserted(3, list))).toBe(ARTICLE));

  test.each([
    `Tin liên quan\n${LINKS}`,
    `Đọc nhiều\n${LINKS}`,
    'Có thể bạn quan tâm\nHuyện An Hòa xuất khẩu 64 triệu USD',
  ])('ends where the article goes on: %j', (list) => expect(wordsOf(inserted(2, list))).toBe(ARTICLE));

  describe.each(['Tin liên quan', 'Đọc nhiều'])('below %j', (heading) => {
    test.each([
      BODY,
      `Sản lượng lúa đạt 52.000 tấn; cam đạt 900 tấn…\n${BODY}`,
      `Sản lượng lúa đạt 52.000 tấn, cam đạt 900 tấn...\n${BODY}`,
      `Vài số liệu chính\n- Sản lượng lúa đạt 52.000 tấn\n- Cam đạt 900 tấn\n${BODY}`,
      `${BODY}\nSản xuất nông nghiệp tiếp tục là trụ đỡ\nSản lượng lúa đạt 52.000 tấn.`,
    ])('leaves the rest of the article: %j', (rest) => {
      const box = `${heading}\nCầu Tân Lập thông xe trước Tết Nguyên đán`;
      expect(wordsOf([HEADLINE, LEAD, box, rest].join('\n'))).toBe(
        wordsOf([HEADLINE, LEAD, rest].join('\n')),
      );
    });

    test('includes a headline that is cut short', () =>
      expect(wordsOf(inserted(2, `${heading}\n${LINKS} nhờ…`))).toBe(ARTICLE));

    test.each([
      ['are cut short', '', '…'],
      ['follow the author', 'Thanh Hòa\n', '.'],
    ])('includes summaries that %s', (_, author, end) => {
      const list = `${SUMMARY.slice(0, -1)}${end}\nVụ cam năm nay được mùa, được giá\nSản lượng cam đạt 900 tấn${end}`;
      expect(wordsOf(inserted(3, `${author}${heading}\n${list}\n© 2032 Báo An Hòa.`))).not.toMatch(
        /41\.000|900/,
      );
    });
  });

  test('leaves the subheading after it', () =>
    expect(wordsOf(inserted(2, `Tin liên quan\n${LINKS}\nMục tiêu năm 2031`))).toBe(
      inserted(2, 'Mục tiêu năm 2031'),
    ));

  test('leaves the short sections after it', () => {
    const rest = `${ARTICLE}\nNông nghiệp\nSản lượng lúa đạt 52.000 tấn.`;
    expect(wordsOf(rest.replace(BODY, `Tin liên quan\nHuyện An Hòa xuất khẩu 64 triệu USD\n${BODY}`))).toBe(
      rest,
    );
  });

  test('identifies a link between the paragraphs, but spares the headline', () =>
    expect(
      wordsOf(`${inserted(2, 'Huyện An Hòa xuất khẩu 64 triệu USD')}\nĐọc nhiều\n- ${HEADLINE}\n${LINKS}`),
    ).toBe(ARTICLE));
});
