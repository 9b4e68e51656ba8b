// The reports that offices send to a committee, with their letterhead and sections.
import { expect, test } from 'vitest';
import { readFacts } from '../index.ts';

type Head = { office?: string; day?: string; title?: string };

const report = (
  body: string,
  {
    office = 'ĐẢNG ỦY XÃ TÂN LẬP',
    day = '14 tháng 12',
    title = 'Kết quả năm 2026, nhiệm vụ năm 2027',
  }: Head = {},
) =>
  readFacts(
    `${office}\nĐẢNG CỘNG SẢN VIỆT NAM\nSố 41-BC/ĐU\nTân Lập, ngày ${day} năm 2026\nBÁO CÁO\n${title}\n-----\n${body}`,
    { home: 'Xã Tân Lập' },
  );
const last = (body: string, head?: Head) => report(body, head).measures.at(-1);

test.each([
  [
    'I- LÃNH ĐẠO THỰC HIỆN NHIỆM VỤ CHÍNH TRỊ\nKinh tế ổn định.\nII- XÂY DỰNG ĐẢNG\nKết nạp 14 đảng viên.',
    'actual',
    '2026',
  ],
  ['I. KẾT QUẢ\nĐảng ủy đã giao chỉ tiêu cho từng chi bộ, mở 4 lớp bồi dưỡng.', 'actual', '2026'],
  ['I. KẾT QUẢ\n1. Rà soát (chuẩn nghèo giai đoạn 2026 - 2030)\nToàn xã còn 41 hộ nghèo.', 'actual', '2026'],
  [
    'I. KẾT QUẢ\nKết nạp 14 đảng viên, tăng 2 người so với năm 2025(1), nâng tổng số lên 410 đảng viên.',
    'actual',
    '2026',
  ],
  ['I. KẾT QUẢ\nNếu như hết tháng 6 mới trồng 14 ha rừng thì đến nay đã trồng 41 ha rừng.', 'actual', '2026'],
  [
    'I. THU\nThu ngân sách đạt 7.400 triệu đồng, cao hơn số ước đầu tháng 11 là 310 triệu đồng. Chia ra:\n1. Phí, lệ phí: 410 triệu đồng.\nII. CHI\n1. Chi thường xuyên 4.100 triệu đồng.',
    'actual',
    '2026',
  ],
  ['Nhiệm vụ 1: Tuyên truyền, vận động hội viên\nKết nạp 14 hội viên.', 'actual', '2026'],
  ['I. KẾT QUẢ\nĐảng bộ xã đầu năm có 410 đảng viên.', 'actual', '2025'],
  ['I. KẾT QUẢ\nKinh tế ổn định.\nII. KẾ HOẠCH 2027\nGiá trị sản xuất 410 tỷ đồng.', 'target', '2027'],
  [
    'II. NHIỆM VỤ NĂM 2027\nThực hiện các chỉ tiêu HĐND đã thông qua, trong đó thu nhập 74 triệu đồng.',
    'target',
    '2027',
  ],
  ['I. KẾT QUẢ\nSau khi cập nhật số nộp trong tháng 12, thu ngân sách đạt 410 tỷ đồng.', 'actual', '2026'],
  ['I. KẾT QUẢ\nTổng thu ngân sách: 11.400 triệu đồng / DT 9.300 triệu đồng.', 'plan', '2026'],
  ['I. KẾT QUẢ\nTừ ngày 01/7/2026 đến nay, xã tiếp nhận 1.400 hồ sơ.', 'actual', '2026-H2'],
  ['I. KẾT QUẢ\nTừ ngày 01/01/2026 đến nay, xã tiếp nhận 1.400 hồ sơ.', 'actual', '2026'],
  ['II. NHIỆM VỤ NĂM 2027\nSơ kết giữa nhiệm kỳ; kết nạp 14 đảng viên.', 'target', '2027'],
  [
    'II. NHIỆM VỤ NĂM 2027\nThu ngân sách đạt và vượt dự toán; giải quyết việc làm cho 410 lao động.',
    'target',
    '2027',
  ],
  ['II. CHƯƠNG TRÌNH CÔNG TÁC NĂM 2027.\n1. Giải quyết việc làm cho 410 lao động.', 'target', '2027'],
])('the last figure of %j is a %s of %s', (body, kind, period) =>
  expect(last(body)).toMatchObject({ kind, period }),
);

test('a title names its months before a semicolon, and the year after it', () =>
  expect(
    last('Số liệu 6 tháng đầu năm được cộng từ ba xã cũ.\nI. KẾT QUẢ\nThu ngân sách đạt 41 tỷ đồng.', {
      day: '26 tháng 9',
      title: 'Tình hình kinh tế - xã hội 9 tháng; nhiệm vụ quý IV năm 2026',
    })?.period,
  ).toBe('2026-9M'));

test.each([
  ['ĐẢNG BỘ XÃ TÂN LẬP\nCHI BỘ THÔN ĐÔNG SƠN', 'thôn Đông Sơn'],
  ['UBND XÃ TÂN LẬP\nTHÔN 5', 'thôn 5'],
  ['CỤC THUẾ TỈNH AN SƠN\nCHI CỤC THUẾ KHU VỰC BẮC AN SƠN', 'vùng Bắc An Sơn'],
  ['UBND XÃ TÂN LẬP\nBAN TỰ QUẢN BUÔN JUN', 'buôn Jun'],
  ['HỘI NÔNG DÂN HUYỆN BÌNH HÀ\nBCH HỘI NÔNG DÂN XÃ TÂN LẬP', 'xã Tân Lập'],
  ['TTYT THÀNH PHỐ AN SƠN\nTRẠM Y TẾ P. TÂN LẬP', 'phường Tân Lập'],
  ['CỤC THUẾ TỈNH AN SƠN\nCHI CỤC THUẾ KHU VỰC BÌNH HÀ - RẠCH SẬY', 'vùng Bình Hà - Rạch Sậy'],
  ['ỦY BAN MTTQ XÃ TÂN LẬP\nBAN CÔNG TÁC MẶT TRẬN KHU 6', 'khu 6'],
  ['ỦY BAN NHÂN DÂN\nXÃ BẢN LẦU', 'xã Bản Lầu'],
  ['PHÒNG VĂN HÓA - XÃ HỘI HUYỆN BUÔN ĐÔN', 'huyện Buôn Đôn'],
])('a report of %j is about %s', (office, place) =>
  expect(report('Giới thiệu việc làm cho 41 lao động.', { office }).place).toBe(place),
);

test('the growth that a commune contributes to is not its own', () =>
  expect(last('Kinh tế ổn định, góp phần cùng huyện đạt tốc độ tăng trưởng 9,4%.')?.place).toBe(
    'toàn huyện',
  ));

test.each(['2. Các cuộc vận động:', '2. Công an xã:'])(
  'the list below %j has results and no tasks',
  (heading) => {
    const { measures, tasks } = report(`I. KẾT QUẢ\n${heading}\n- Xây dựng 14 nhà đại đoàn kết.`);
    expect(measures).toMatchObject([{ value: '14', kind: 'actual' }]);
    expect(tasks).toEqual([]);
  },
);

test('a body below the heading on next year has tasks', () =>
  expect(report('II. NHIỆM VỤ NĂM 2027\n2. Công an xã:\n- Tăng cường tuần tra ban đêm.').tasks).toHaveLength(
    1,
  ));

test.each([
  ['Vốn đầu tư đạt 410 tỷ đồng, trong đó ngân sách chiếm 64%.', 'tỷ trọng ngân sách trong vốn đầu tư'],
  ['Kết nạp 14 đảng viên mới, trong đó nữ chiếm 50%.', 'tỷ lệ nữ trong số đảng viên mới'],
  ['Xảy ra 4 vụ tai nạn giao thông, chết 2 người.', 'tai nạn giao thông làm chết người'],
  ['TNGT 4 vụ.', 'TNGT'],
  ['Thu hút 14 dự án, tổng vốn đăng ký 4.100 tỷ đồng và 74 triệu USD.', 'tổng vốn đăng ký dự án nước ngoài'],
  ['Phạm pháp hình sự 14 vụ.', 'vụ phạm pháp hình sự'],
  ['Trồng rừng mới 140 ha (thông 100 ha, keo 40 ha).', 'trồng mới keo'],
  ['Xuất khẩu đạt 41 triệu USD; hàng may mặc chiếm 74%.', 'tỷ trọng hàng may mặc trong xuất khẩu'],
  ['Tỷ lệ hộ có đất ở đạt 97%.', 'Tỷ lệ hộ có đất ở'],
  ['Đã làm lễ kết nạp cho 14 quần chúng ưu tú vào Đảng.', 'kết nạp đảng viên'],
  ['II. VỐN ĐẦU TƯ CÔNG\nƯớc giải ngân cả năm đạt 94% kế hoạch.', 'giải ngân vốn đầu tư công'],
  ['2. BHXH: Có 4.100 người tham gia.', 'người tham gia BHXH'],
  [
    'Giải quyết việc làm mới cho 410 lao động; đưa 14/20 lao động đi làm việc ở nước ngoài.',
    'đưa lao động đi làm việc ở nước ngoài',
  ],
  ['Số chỗ việc làm mới là 4.100/4.000 chỗ.', 'Số chỗ việc làm mới'],
  [
    'Chỉ số sản xuất (IIP) trừ dầu thô tháng 12 tăng 3%; tính chung cả năm tăng 9%.',
    'Chỉ số sản xuất (IIP) trừ dầu thô',
  ],
])('the last figure of %j measures %s', (sentence, name) =>
  expect(last(`I. KẾT QUẢ\n${sentence}`)?.indicator).toBe(name),
);

test('badges that were only proposed are no result', () =>
  expect(report('I. KẾT QUẢ\nĐề nghị trao Huy hiệu Đảng cho 41 đồng chí.').measures).toEqual([]));

test('the growth of the whole year after that of a month is on last year', () =>
  expect(
    last(
      'I. KẾT QUẢ\nXuất khẩu tháng 12 ước 4 triệu USD, tăng 2% so với tháng trước; cả năm ước 41 triệu USD, tăng 8%.',
    )?.relations,
  ).toMatchObject([{ type: 'yoy_pct', value: '8' }]));

test('those who are to be disciplined after one inspection are not all who were', () =>
  expect(last('Kết luận 14 đảng viên vi phạm, phải thi hành kỷ luật 7 đảng viên.')?.value).not.toBe('7'));

test('a border post that helped is no place of the results', () =>
  expect(
    report('Được sự phối hợp của Đồn Biên phòng, xã trồng mới 41 ha rừng.').measures[0],
  ).not.toHaveProperty('place'));

test('the GRDP of the province is not that of the commune', () =>
  expect(last('Cùng đà phục hồi chung của tỉnh (GRDP tăng 9,4%), sản xuất ổn định.')?.place).toBe(
    'toàn tỉnh',
  ));

test('the day on which herds are counted is no ratio', () =>
  expect(report('I. KẾT QUẢ\nTheo thống kê 01/10 đàn bò có 410 con.').measures).toMatchObject([
    { value: '410' },
  ]));

test('December is that of the year before in a report of January', () =>
  expect(
    readFacts(
      'SỞ TÀI CHÍNH\nAn Sơn, ngày 04 tháng 01 năm 2027\nBÁO CÁO NHANH\nV/v thu ngân sách năm 2026\nRiêng tháng 12 thu 410 tỷ đồng.',
    ).measures,
  ).toMatchObject([{ kind: 'actual', period: '2026-12' }]));

test.each([
  ['Điều tra, khám phá 41 vụ, 74 đối tượng (đạt tỷ lệ 87%).', ['41 share_pct']],
  [
    'Kỷ luật 14 đảng viên, gồm: khiển trách 10, khai trừ 4; giảm 7 đảng viên so với năm 2025.',
    ['14 yoy_abs'],
  ],
  [
    'Kiểm tra 410 đảng viên; kỷ luật 4 tổ chức và 14 đảng viên, giảm 7% số đảng viên so với cùng kỳ.',
    ['14 yoy_pct'],
  ],
  ['Giảm 14 hộ nghèo; tính từ đầu nhiệm kỳ đã giảm 41 hộ nghèo.', ['14 vs_other_abs']],
  ['Tai nạn giao thông giảm 14% về số vụ, 9% về số người chết.', ['-14 yoy_pct']],
])('the comparisons of %j belong to %j', (sentence, expected) =>
  expect(
    report(`I. KẾT QUẢ\n${sentence}`).measures.flatMap(({ value, relations }) =>
      relations.map(({ type }) => `${value} ${type}`),
    ),
  ).toEqual(expected),
);

test.each([
  ['a) Hộ nghèo đầu năm: 800 hộ, tỷ lệ 18,6%.', '18.6', '2025'],
  ['Đầu năm có 93% số hộ đăng ký; kết quả tỷ lệ gia đình văn hóa đạt 85,2%.', '85.2', '2026'],
])('only the opening figures of "%s" are last year\'s', (text, value, period) => {
  expect(last(`I. KẾT QUẢ\n${text}`)).toMatchObject({ value, period });
});

test('a figure with its share of the plan is a result, after words of assigning it', () => {
  const text =
    'Sau khi Ban Thường vụ giao chỉ tiêu đến từng chi bộ, tiến độ nhanh hơn; cả năm kết nạp 91 đảng viên, đạt 107,1% Nghị quyết.';
  expect(last(`I. KẾT QUẢ\n${text}`)).toMatchObject({ value: '91', kind: 'actual' });
});

test('a growth that was reported before is no change of the growth', () => {
  const { relations } = last('Chỉ số sản xuất công nghiệp tăng 12,14% (đã báo cáo tăng 12,85%).') ?? {};
  expect(relations?.map(({ type }) => type)).toEqual(['yoy_pct', 'other_value']);
});

test.each([
  ['Toàn xã tiếp 218 lượt công dân.', 'tiếp lượt công dân'],
  ['Cuộc bầu cử diễn ra dân chủ, đúng luật, cử tri đi bầu đạt 99,86%.', 'cử tri đi bầu'],
  ['Người dân hiến đất, góp công cứng hóa 4,5 km đường trục thôn.', 'cứng hóa đường trục thôn'],
])('"%s" is named "%s"', (text, indicator) => {
  expect(last(`I. KẾT QUẢ\n${text}`)).toMatchObject({ indicator });
});

test('what an office announces in a list are results, and no tasks', () => {
  const { measures, tasks } = readFacts(
    'THÔNG BÁO\nKết quả năm 2026\nBan Thường trực Ủy ban MTTQ xã trân trọng thông báo tới kỳ họp:\n1. Nhân dân đã hiến 1.850 m2 đất.\n2. Hỗ trợ xây mới 12 nhà.',
  );
  expect({ tasks, values: measures.map(({ value }) => value) }).toEqual({
    tasks: [],
    values: ['1850', '12'],
  });
});

test('a workbook of a local branch is about its locality, and not the province above it', () => {
  const text =
    'BHXH TỈNH AN SƠN\t\tCỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM\nBHXH HUYỆN BÌNH HÀ\t\tĐộc lập - Tự do - Hạnh phúc\nKẾT QUẢ NĂM 2026\nTT\tNội dung\tThực hiện\n1\tSố người tham gia BHYT\t93.668';
  expect(readFacts(text).place).toBe('huyện Bình Hà');
});

test('the month of a flood does not date the results of the year in an article', () => {
  const text =
    'Rừng bù cho ruộng\n26/12/2026 - 14:24\nLũ tháng 10 lấy đi một phần vụ mùa, song lâm nghiệp đã giúp ngành giữ nhịp trong năm 2026.\nSản lượng lương thực có hạt đạt 291.300 tấn.';
  expect(readFacts(text).measures).toMatchObject([{ period: '2026' }]);
});
