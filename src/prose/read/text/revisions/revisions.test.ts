import { describe, expect, it } from 'vitest';
import { readFacts } from '../../index.ts';

const letter = (subject: string, reported: string, body: string) => `ỦY BAN NHÂN DÂN
TỈNH AN SƠN
Số: 214/UBND-TH
An Sơn, ngày 08 tháng 12 năm 2031
V/v ${subject}
Kính gửi: Thường trực Tỉnh ủy.
UBND tỉnh đã ban hành Báo cáo số 61/BC-UBND về kết quả kinh tế - xã hội ${reported}, nay có ý kiến như sau:
${body.replaceAll('|', '\t')}
Các nội dung khác không thay đổi.`;

const read = (body: string, { subject = 'đính chính số liệu', reported = 'năm 2031' } = {}): string[] =>
  readFacts(letter(subject, reported, body)).measures.map(({ indicator, value, period, place }) =>
    [indicator.toLowerCase(), value, period, place].filter(Boolean).join(' '),
  );

describe('a letter of correction', () => {
  it.each([
    '1. Tại khoản 1 mục I đã ghi: “Sản lượng lúa đạt 246.380 tấn”. Nay sửa lại là: “Sản lượng lúa đạt 264.380 tấn”.',
    '2. Tại khoản 2 mục I, sản lượng lúa đính chính từ 246.380 tấn thành 264.380 tấn.',
    'Tại dòng thứ 5 từ trên xuống, trang 3 đã ghi: "Sản lượng lúa đạt 246.380 tấn".\nNay đính chính lại như sau: "Sản lượng lúa đạt 264.380 tấn".',
    '- Nội dung đã ghi: Sản lượng lúa đạt 246.380 tấn.\n- Nội dung đính chính: Sản lượng lúa đạt 264.380 tấn.',
    'Sửa cụm từ “sản lượng lúa đạt 246.380 tấn” thành “sản lượng lúa đạt 264.380 tấn”.',
    'Tại điểm a khoản 3 Mục II phần thứ nhất: Đính chính sản lượng lúa từ 246.380 tấn thành 264.380 tấn.',
    'Tại Phụ lục 1, số thứ tự 7: Sản lượng lúa đã ghi là 246.380 tấn, nay sửa là 264.380 tấn.',
    'Tại mục 2.1 trang 2 ghi sản lượng lúa 246.380 tấn; số đúng là 264.380 tấn.',
    'Tại Mục I Báo cáo ghi: “… sản lượng lúa đạt 246.380 tấn …”, nay đính chính thành: “… sản lượng lúa đạt 264.380 tấn …”.',
    'Tại trang 3 ghi nhầm sản lượng lúa đạt 246.380 tấn.\nSố đúng: 264.380 tấn.',
    'Tại mục I, sản lượng lúa đã ghi “246.380 tấn”, nay sửa thành “264.380 tấn”.',
    'Tại mục I đã ghi: “Sản lượng lúa đạt 246.380 tấn”. Nay sửa lại là: “264.380 tấn”.',
    'TT|Nội dung đã báo cáo|ĐVT|Số cũ|Số đúng\n1|Sản lượng lúa|tấn|246.380|264.380',
    'TT|Vị trí|Nội dung đã ghi|Nội dung đính chính\n1|Trang 2|Sản lượng lúa đạt 246.380 tấn|Sản lượng lúa đạt 264.380 tấn',
    'TT|Chỉ tiêu|Đơn vị|Số đã báo cáo|Số đính chính\n1|Sản lượng lúa|tấn|246.380|264.380',
  ])('gives only the right figure: %s', (body) => {
    expect(read(body)).toEqual(['sản lượng lúa 264380 2031']);
  });

  it('dates it like the report that it corrects', () => {
    const body = 'Tại trang 2, thu ngân sách đính chính từ 3.210 tỷ đồng thành 3.120 tỷ đồng.';
    expect(read(body, { reported: '9 tháng năm 2031' })).toEqual(['thu ngân sách 3120 2031-9M']);
  });

  it('keeps a change that corrects nothing', () => {
    const text = letter('đính chính', 'năm 2031', 'Toàn tỉnh đã sắp xếp từ 120 xã thành 48 xã.');
    expect(readFacts(text).measures).toMatchObject([{ value: '48', relations: [{ value: '120' }] }]);
  });

  it('keeps a corrected plan a plan', () => {
    const text = letter(
      'đính chính',
      'năm 2031',
      'Chỉ tiêu|ĐVT|Dự toán đã ghi|Đính chính\nThu ngân sách|tỷ đồng|820|835',
    );
    expect(readFacts(text).measures).toMatchObject([{ value: '835', kind: 'target' }]);
  });

  it('links it to the words of the letter', () => {
    const text = letter('đính chính', 'năm 2031', 'Sửa “đàn bò 7.640 con” thành “đàn bò 7.460 con”.');
    expect(readFacts(text).measures.map(({ start, end }) => text.slice(start, end))).toEqual([
      expect.stringMatching(/^đàn bò 7\.460 con/),
    ]);
  });
});

describe('a letter that updates a figure', () => {
  const subject = 'cập nhật số liệu năm 2031';

  it.each([
    'Thu ngân sách đã báo cáo là 340 tỷ đồng. Do xã Tân Lập đấu giá đất từ tháng 10 nên sau khi tính lại đạt 362,5 tỷ đồng.',
    'Thu ngân sách trước đây ước 340 tỷ đồng, nay là 362,5 tỷ đồng do xã Tân Lập đấu giá đất.',
    '+ Thu ngân sách: 340 tỷ đồng sửa thành 362,5 tỷ đồng.',
    '1. Thu ngân sách: ước 340 tỷ đồng, thực thu 362,5 tỷ đồng.',
    '1. Thu ngân sách\n- Số đã báo cáo: 340 tỷ đồng.\n- Số sau rà soát: 362,5 tỷ đồng.',
    'Thứ hai, về thu ngân sách. Ý kiến của đại biểu là xác đáng; Sở xin sửa từ 340 tỷ đồng thành 362,5 tỷ đồng.',
    'Thu ngân sách được nâng từ 340 tỷ đồng lên 362,5 tỷ đồng.',
    '- Thu ngân sách: 362,5 tỷ đồng (số cũ: 340 tỷ đồng).',
    'Báo cáo gửi ngày 05/12. Vì xã Tân Lập gửi muộn, nay xin điều chỉnh thu ngân sách thành 362,5 tỷ đồng (đã báo cáo 340 tỷ đồng).',
    'Có ý kiến cho rằng thu ngân sách 340 tỷ đồng là thấp.\nThu ngân sách đạt 362,5 tỷ đồng.',
    'Sau khi trừ khoản này, thu ngân sách đạt 362,5 tỷ đồng.',
    'Biểu cũ chưa tính số thu trong tháng 12. Sở gửi lại:\nChỉ tiêu|ĐVT|Báo cáo lần 1|Báo cáo lần 2\nThu ngân sách|tỷ đồng|340|362,5',
    'Nội dung|Đã in|Xin đọc là\nThu ngân sách|340 tỷ đồng|362,5 tỷ đồng',
    'Hết hạn kế hoạch năm 2031, Sở cập nhật:\nNội dung|ĐVT|Kế hoạch|Tạm tính|Số chốt\nThu ngân sách|tỷ đồng|350|340|362,5',
    'Chỉ tiêu|ĐVT|Số liệu mới|Số liệu cũ\nThu ngân sách|tỷ đồng|362,5|340',
    'Chỉ tiêu|ĐVT|Số đã báo cáo HĐND|Tăng, giảm|Số đánh giá lại\nThu ngân sách|tỷ đồng|340|+22,5|362,5',
  ])("gives only the new one, as the year's and the locality's: %s", (body) => {
    expect(read(body, { subject })).toEqual(['thu ngân sách 362.5 2031']);
  });

  it.each([
    'Thu ngân sách đạt 340 tỷ đồng. Chi ngân sách sau rà soát là 362,5 tỷ đồng.',
    'Diện tích lúa ước đạt 1.200 ha; rừng trồng mới 900 ha.',
    'Xã Tân Lập báo cáo 120 hộ nghèo, xã An Bình sau rà soát còn 95 hộ nghèo.',
    'Tỷ lệ hộ nghèo năm 2030 là 5,2%, nay còn 4,1%.',
    'Thu ngân sách 9 tháng ước đạt 600 tỷ đồng, cả năm ước thực hiện 820 tỷ đồng.',
    'Thiệt hại 12 tỷ đồng do bão số 3 và 8 tỷ đồng do hạn hán.',
    'Thu ngân sách đạt 340 tỷ đồng, do tiền sử dụng đất đạt 162,5 tỷ đồng.',
  ])('keeps both figures of two subjects or times: %s', (body) => {
    expect(read(body, { subject })).toHaveLength(2);
  });

  it.each([
    ['Các chỉ tiêu đến năm 2035:\n- Tỷ lệ đô thị hóa đạt 45%.', subject, { kind: 'target', period: '2035' }],
    ['Các chỉ tiêu năm 2031 được HĐND tỉnh giao:\n- Trồng rừng 1.200 ha.', subject, { kind: 'target' }],
    ['Thu ngân sách đạt 85 tỷ đồng.', 'đính chính báo cáo tháng 11 năm 2031', { period: '2031-11' }],
    ['Chỉ tiêu|ĐVT|Thực hiện tháng 11\nSản lượng lúa|tấn|9.000', subject, { period: '2031-11' }],
    [
      'Chỉ tiêu|ĐVT|Kế hoạch ban đầu|Thực hiện\nThu ngân sách|tỷ đồng|820|765',
      subject,
      { kind: 'actual', relations: [{ value: '820' }] },
    ],
    ['Tỷ lệ hộ nghèo giảm từ 5,2% xuống còn 4,1%.', subject, { relations: [{ value: '5.2' }] }],
  ])('keeps the frame of "%s"', (body, about, measure) => {
    expect(readFacts(letter(about, about.replace(/^.*?(?=tháng|năm)/u, ''), body)).measures).toMatchObject([
      measure,
    ]);
  });

  it('takes no year of a comparison for the one that it revises', () => {
    const text = letter('cập nhật số liệu', 'của tỉnh', 'Tỷ lệ hộ nghèo còn 4,31% (cuối năm 2030 là 6,84%).');
    expect(readFacts(text).measures[0]).toMatchObject({ value: '4.31', period: '2031' });
  });

  it("keeps a month's figure and next year's target", () => {
    const body = 'Tháng 12 thu ngân sách đạt 41 tỷ đồng.\nNăm 2032, phấn đấu thu ngân sách đạt 380 tỷ đồng.';
    expect(read(body, { subject })).toEqual(['thu ngân sách 41 2031-12', 'thu ngân sách 380 2032']);
  });
});

describe('another letter', () => {
  const subject = 'cung cấp số liệu';

  it('gives the updated column of a table', () => {
    const rows =
      'Chỉ tiêu|ĐVT|Số đã báo cáo tháng 11|Số cập nhật|Chênh lệch\nThu ngân sách|Tỷ đồng|82,4|87,15|+4,75';
    expect(read(rows, { subject })).toEqual(['thu ngân sách 87.15 2031']);
  });

  it.each(['', 'Không đổi'])('keeps a reported figure whose update is "%s"', (update) => {
    const rows = `Chỉ tiêu|ĐVT|Số đã báo cáo|Số cập nhật\nThu ngân sách|tỷ đồng|82,4|87,1\nChi ngân sách|tỷ đồng|75,2|${update}`;
    expect(read(rows, { subject })).toEqual([
      'thu ngân sách 87.1 2031',
      expect.stringMatching(/chi ngân sách.* 75.2 2031/),
    ]);
  });

  it.each(['Số đã báo cáo 6 tháng|Số cập nhật 9 tháng', 'Ước đã báo cáo năm 2030|Chính thức năm 2031'])(
    'keeps both periods of "%s"',
    (heads) =>
      expect(read(`Chỉ tiêu|ĐVT|${heads}\nThu ngân sách|tỷ đồng|42,4|67,1`, { subject })).toHaveLength(2),
  );

  it('keeps a column of what was reported, where none revises it', () => {
    const rows = 'Chỉ tiêu|ĐVT|Số đã báo cáo\nThu ngân sách|Tỷ đồng|82,4';
    expect(read(rows, { subject })).toEqual([expect.stringContaining('82.4')]);
  });
});
