import { expect, test } from 'vitest';
import { readFacts } from '../index.ts';

const lastPlace = (text: string, issuer = 'SỞ XÂY DỰNG', home = 'Tỉnh An Sơn') => {
  const head = `UBND TỈNH AN SƠN\n${issuer}\nSố: 41/BC-S\nCỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM\nAn Sơn, ngày 18 tháng 12 năm 2026`;
  const { measures } = readFacts(`${head}\n\nBÁO CÁO\nKết quả công tác năm 2026\n\n${text}`, { home });
  expect(measures).not.toEqual([]);
  return measures.at(-1)?.place;
};

const PAID = 'Tỷ lệ giải ngân vốn đầu tư công đạt 91,5%.';
const ON_TIME = 'Tỷ lệ hồ sơ giải quyết đúng hạn đạt 99%.';

test.each([
  `I. CÔNG TÁC CỦA SỞ\n1. Đầu tư\n${PAID}`,
  `1. Công tác nội bộ\nKết nạp 6 đảng viên mới.`,
  `1. Cải cách hành chính của cơ quan\n${ON_TIME}`,
  `Năm 2026, Sở được giao 310 tỷ đồng vốn đầu tư công. ${PAID}`,
  `Sở đã tiếp nhận 1.820 hồ sơ. ${ON_TIME}`,
  'Tỷ lệ giải ngân vốn đầu tư công của Sở đạt 91,5%.',
  'Thanh tra Sở đã tiến hành 12 cuộc thanh tra.',
  'Sở hiện có 64 công chức.',
  'Sở đã tiếp nhận và giải quyết hơn 1.820 hồ sơ.',
  'Sở đã tiếp 85 lượt công dân.',
  'Sở được giao 310 tỷ đồng, đã giải ngân 280 tỷ đồng.',
  'Sở đã giải ngân vốn đầu tư công đạt 280 tỷ đồng.',
  'Tỷ lệ người dân hài lòng với dịch vụ công của Sở đạt 97%.',
  'I. CÔNG TÁC CỦA SỞ\nChỉ tiêu\tĐơn vị tính\tThực hiện năm 2026\nTỷ lệ giải ngân\t%\t91,5\nSố hồ sơ tiếp nhận\tHồ sơ\t1.820',
])("%j is the agency's", (text) => expect(lastPlace(text)).toBe('Sở xây dựng'));

test.each([
  PAID,
  'I. CÔNG TÁC CỦA SỞ\nSở đã cấp phép 25 dự án.',
  'I. CÔNG TÁC CỦA SỞ\nTỷ lệ đô thị hóa đạt 34%.',
  'I. CÔNG TÁC CỦA SỞ\nToàn ngành có 1.200 viên chức.',
  `I. CÔNG TÁC CỦA SỞ\n${ON_TIME}\nII. ĐẦU TƯ\n${PAID}`,
  `I. CÔNG TÁC CỦA SỞ\n1. Kết quả chung của tỉnh\n${PAID}`,
  `Sở đã tham mưu phân bổ 5.200 tỷ đồng vốn đầu tư công. ${PAID}`,
  `Sở đã tiếp nhận 1.820 hồ sơ. Toàn tỉnh tiếp nhận 412.000 hồ sơ. ${ON_TIME}`,
  `Sở đã tiếp nhận 1.820 hồ sơ.\n${PAID}`,
  'Theo báo cáo của Sở, tỷ lệ giải ngân vốn đầu tư công đạt 91,5%.',
  `1. Cải cách hành chính của cơ quan nhà nước\n${ON_TIME}`,
  'Sở đã tiếp tục bám sát các công trình, giải ngân vốn đầu tư công đạt 3.200 tỷ đồng.',
  'Sở có nhiều cách làm mới, nhờ đó tỷ lệ giải ngân vốn đầu tư công đạt 91,5%.',
  'Sở đã giải quyết các vướng mắc nên tỷ lệ giải ngân vốn đầu tư công đạt 91,5%.',
  'Sở đã tổ chức 4 hội nghị, nhờ đó tỷ lệ giải ngân vốn đầu tư công đạt 91,5%.',
  'Sở được giao theo dõi tiến độ, tỷ lệ giải ngân vốn đầu tư công đạt 91,5%.',
  'Sở đã tiếp nhận 1.820 hồ sơ. Tỷ lệ dân số có tài khoản dịch vụ công đạt 61%.',
  'Sở đã tiếp nhận 1.820 hồ sơ, chỉ số SIPAS về mức hài lòng đạt 84%.',
  'I. CÔNG TÁC CỦA SỞ\nTỷ lệ lập hồ sơ sức khỏe điện tử đạt 88%.',
])("%j is the locality's", (text) => expect(lastPlace(text)).toBeUndefined());

test('an agency in charge of a topic reports it for the locality, unless the sentence names the agency', () => {
  const read = (text: string) => lastPlace(`I. KẾT QUẢ CÔNG TÁC CỦA SỞ\n${text}`, 'SỞ TÀI CHÍNH');
  expect([PAID, ON_TIME, 'Sở Tài chính báo cáo như sau. Sở đã giải ngân 12 tỷ đồng.'].map(read)).toEqual([
    undefined,
    'Sở tài chính',
    'Sở Tài chính',
  ]);
});

test('an agency that reads its own report keeps its figures', () =>
  expect(lastPlace(`I. CÔNG TÁC CỦA SỞ\n${PAID}`, 'SỞ XÂY DỰNG', 'Sở Xây dựng')).toBeUndefined());

test('the files of an agency do not make the topic that it is in charge of its own', () =>
  expect(lastPlace('Sở đã tiếp nhận 1.820 hồ sơ. Tinh giản 95 biên chế.', 'SỞ NỘI VỤ')).toBeUndefined());
