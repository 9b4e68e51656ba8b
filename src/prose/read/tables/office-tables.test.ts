// The tables of departments, whose headers leave much to their neighbours, their title and their cells.
import { describe, expect, it } from 'vitest';
import { readFacts } from '../index.ts';

const read = (title: string, rows: string): string[] =>
  readFacts(`${title} năm 2031\n${rows.trim().replaceAll('|', '\t')}`).measures.map(
    ({ indicator, value, unit, period, kind, place, relations }) =>
      [
        [
          indicator,
          '=',
          value,
          unit,
          period !== '2031' && period,
          kind === 'target' && kind,
          place && `@${place}`,
        ]
          .filter(Boolean)
          .join(' '),
        ...relations.map((one) => `${one.type} ${one.value}`),
      ].join(', '),
  );

describe('the season of a crop', () => {
  it.each(['Lúa', ''])('is read from a column of its own, where the next row is named "%s"', (name) => {
    const rows = `Cây trồng|Vụ|Sản lượng (tấn)\nLúa|Đông Xuân|5.100\n${name}|Cả năm|9.300\nNgô|Đông|800`;
    expect(read('Kết quả trồng trọt', rows)).toEqual([
      'Sản lượng: Lúa vụ Đông Xuân = 5100 tấn',
      'Sản lượng: Lúa = 9300 tấn',
      'Sản lượng: Ngô vụ Đông = 800 tấn',
    ]);
  });

  it('is read from the header', () => {
    const rows = 'Chỉ tiêu|ĐVT|Đông Xuân|Cả năm\nSản lượng lúa|tấn|5.100|9.300';
    expect(read('Kết quả trồng trọt', rows)).toEqual([
      'Sản lượng lúa vụ Đông Xuân = 5100 tấn',
      'Sản lượng lúa = 9300 tấn',
    ]);
  });
});

describe('a second column of words', () => {
  it('tells rows of one name apart', () => {
    const rows = 'Chỉ tiêu|Bậc|Thực hiện\nSố học sinh|Tiểu học|4.200\nSố học sinh|THCS|2.900';
    expect(read('Kết quả giáo dục', rows)).toEqual([
      'Số học sinh: Tiểu học = 4200 học sinh',
      'Số học sinh: THCS = 2900 học sinh',
    ]);
  });

  it('adds nothing to names that differ', () => {
    const rows = 'Chỉ tiêu|Phương pháp|Thực hiện\nSố học sinh|Điều tra|4.200\nSố giáo viên|Báo cáo|290';
    expect(read('Kết quả giáo dục', rows)).toEqual([
      'Số học sinh = 4200 học sinh',
      'Số giáo viên = 290 giáo viên',
    ]);
  });
});

describe('the levels of a header', () => {
  it.each(['DT (ha)|NS (tạ/ha)|SL (tấn)', 'Diện tích (ha)|Năng suất (tạ/ha)|Sản lượng (tấn)'])(
    'make one name of a crop and "%s"',
    (heads) => {
      expect(read('Kết quả sản xuất', `Đơn vị|Lúa||\n|${heads}\nToàn huyện|2.000|55|11.000`)).toEqual([
        'Diện tích lúa = 2000 ha',
        'Năng suất lúa = 55 tạ/ha',
        'Sản lượng lúa = 11000 tấn',
      ]);
    },
  );

  it('keep "DT" as the budget where no crop is measured', () => {
    expect(read('Kết quả thu', 'Nội dung|ĐVT|DT|TH\nThu nội địa|tỷ đồng|400|420')).toEqual([
      'Thu nội địa = 420 tỷ đồng, plan_value 400',
    ]);
  });

  it.each(['Tỷ lệ (%)', 'Tỷ lệ %'])('name a count and its "%s"', (rate) => {
    const rows = `Khu vực/Địa bàn|Tổng số hộ nghèo|\n|Số hộ|${rate}\nAn Hòa|90|4,5\nTổng cộng (I + II)|310|3,1`;
    expect(read('Kết quả rà soát', rows)).toEqual([
      'Tổng số hộ nghèo: An Hòa = 90 hộ @An Hòa',
      'Tỷ lệ hộ nghèo: An Hòa = 4.5 % @An Hòa',
      'Tổng số hộ nghèo = 310 hộ',
      'Tỷ lệ hộ nghèo = 3.1 %',
    ]);
  });

  it('read the causes of fewer poor households as counts', () => {
    const rows = 'Xã|Diễn biến giảm||Diễn biến tăng\n|Thoát nghèo|Khác|Tái nghèo\nToàn huyện|140|9|4';
    expect(read('Tổng hợp diễn biến hộ nghèo', rows)).toEqual(
      expect.arrayContaining(['Số hộ thoát nghèo = 140 hộ', 'Số hộ tái nghèo = 4 hộ']),
    );
  });

  it.each(['Chia theo địa bàn', 'Trong đó', 'Phân loại'])('take no noun below "%s" for a unit', (upper) => {
    const rows = `Nội dung|Tổng số|${upper}|\n||Thôn|Trường học\nSố đảng viên|900|700|200`;
    expect(read('Kết quả xây dựng Đảng', rows)).toEqual([
      'Số đảng viên = 900 đảng viên',
      'Số đảng viên: Thôn = 700 đảng viên',
      'Số đảng viên: Trường học = 200 đảng viên',
    ]);
  });

  it('give the columns below "Trong đó" the name of their whole', () => {
    const rows = 'Xã|Số học sinh|Trong đó|\n||Nữ|Bán trú\nTổng cộng|4.000|1.900|600';
    expect(read('Kết quả giáo dục', rows)).toContain('Số học sinh: Nữ = 1900 học sinh');
  });

  it('tell the total of all years from that of the year', () => {
    const rows = 'Xã|Trong năm 2031|Lũy kế đến 31/12/2031\n|Số giấy|Số giấy\nToàn huyện|700|31.000';
    expect(read('Kết quả', rows)).toEqual(['Số giấy = 700 giấy', 'Số giấy lũy kế = 31000 giấy']);
  });
});

describe('a header', () => {
  it('can be days alone', () => {
    const rows = 'Chỉ tiêu|31/12/2030|30/6/2031|Ước 31/12/2031\nTổng dư nợ (tỷ đồng)|2.600|2.750|2.900';
    expect(read('Hoạt động tín dụng', rows)).toEqual([
      'Tổng dư nợ = 2600 tỷ đồng 2030',
      'Tổng dư nợ = 2750 tỷ đồng 2031-H1',
      'Tổng dư nợ = 2900 tỷ đồng',
    ]);
  });

  it('above the names can state their quantity and unit', () => {
    const rows = 'Tỷ lệ huy động (%)|Kế hoạch|Thực hiện\nTrẻ mẫu giáo ra lớp|88|89,4';
    expect(read('Kết quả giáo dục', rows)).toEqual([
      'Tỷ lệ huy động: Trẻ mẫu giáo ra lớp = 89.4 %, plan_value 88',
    ]);
  });

  it('"Giao quân" is a result', () => {
    expect(read('Kết quả', 'Xã|Giao quân (người)\nToàn huyện|75')).toEqual(['Giao quân = 75 người']);
  });

  it('"Số vụ" takes the subject of the title where the rows add up', () => {
    const rows = 'Tuyến|Số vụ|So với 2030\nQuốc lộ|11|-3\nTỉnh lộ|7|+1\nTổng|18|-2';
    expect(read('Thống kê tai nạn giao thông', rows).at(-1)).toBe('Số vụ tai nạn giao thông = 18 vụ');
    expect(read('Thống kê tai nạn giao thông', 'Nội dung|Số vụ\nCháy|4\nTrộm cắp|9')).toEqual([
      'Số vụ: Cháy = 4 vụ',
      'Số vụ: Trộm cắp = 9 vụ',
    ]);
  });
});

describe('the subject of a figure', () => {
  it('comes from the column on the left of bare names', () => {
    const rows =
      'Loại cây|Chỉ tiêu|ĐVT|Thực hiện\nNgô|Diện tích|ha|1.400\n|Sản lượng|tấn|6.930\nLạc|Diện tích|ha|420';
    expect(read('Kết quả', rows)).toEqual([
      'Diện tích ngô = 1400 ha',
      'Sản lượng ngô = 6930 tấn',
      'Diện tích lạc = 420 ha',
    ]);
  });

  it('comes from the title of a table of one crop', () => {
    const rows = 'Đơn vị|Vụ Mùa||Sản lượng cả năm (tấn)\n|DT (ha)|SL (tấn)|\nToàn huyện|2.100|11.180|24.710';
    expect(read('Diện tích, năng suất, sản lượng lúa', rows).map((one) => one.split(' = ')[0])).toEqual([
      'Diện tích lúa vụ Mùa',
      'Sản lượng lúa vụ Mùa',
      'Sản lượng lúa',
    ]);
  });

  it('comes from the title, without its place, where the last row is the total', () => {
    const rows = 'Khu vực|Thực hiện (%)\nNông - lâm - thủy sản|30,9\nTổng|100';
    expect(read('Kết quả cơ cấu kinh tế huyện Bình Hà', rows)[0]).toBe(
      'cơ cấu kinh tế: Nông - lâm - thủy sản = 30.9 %',
    );
  });

  it('is in the columns where the rows are periods', () => {
    const rows = 'Thời gian|Doanh thu du lịch (tỷ đồng)\nQuý I|37,4\nCả năm|116,8';
    expect(read('Kết quả', rows)).toEqual([
      'Doanh thu du lịch = 37.4 tỷ đồng 2031-Q1',
      'Doanh thu du lịch = 116.8 tỷ đồng',
    ]);
  });
});

describe('tables that resemble those', () => {
  it.each([
    [
      'Chỉ tiêu|ĐVT|Năm 2030|Năm 2031|So với cùng kỳ\nĐàn bò|con|2.000|1.900|-5\nĐàn lợn|con|1.000|1.100|10\nĐàn dê|con|500|515|3',
      'Đàn bò = 1900 con, yoy_pct -5',
    ],
    ['Chỉ tiêu|ĐVT|Thực hiện\nTỷ lệ hộ nghèo|%|120 (3,5%)', 'Tỷ lệ hộ nghèo = 3.5 %'],
    ['Xã|Tỷ lệ bác sĩ trên vạn dân\nToàn huyện|9,5', 'Tỷ lệ bác sĩ trên vạn dân = 9.5'],
    ['Sản lượng (tấn)|Thực hiện\nSố hộ nuôi|90', 'Số hộ nuôi = 90 hộ'],
    [
      'Chỉ tiêu|Số lượng|ĐVT|Giá trị (triệu đồng)\nVốn vay||tỷ đồng|2,5\nBò giống|9|con|135',
      'Vốn vay = 2.5 tỷ đồng',
    ],
    [
      'Dự án|Kế hoạch trong năm|Lũy kế giải ngân đến 31/12/2031\nĐường trục xã|5.000|4.500',
      'Đường trục xã = 4500, plan_value 5000',
    ],
    ['Khu vực|Doanh thu (tỷ đồng)\nDịch Vụ|400\nThương Mại|300', 'Doanh thu: Dịch Vụ = 400 tỷ đồng'],
  ])('keep their meaning: %s', (rows, measure) => {
    expect(read('Kết quả', rows)).toContain(measure);
  });
});

describe('a unit', () => {
  it('comes from the list in the title', () => {
    const rows = 'Đơn vị tính: Tiền (triệu đồng); đất (m2)\nLĩnh vực|Thu hồi|\n|Tiền|Đất\nTổng|800|1.200';
    expect(read('Kết quả thanh tra', rows).map((one) => one.split(' = ')[1])).toEqual([
      '800 triệu đồng',
      '1200 m2',
    ]);
  });

  it('of a row is not that of its value in money', () => {
    const rows = 'Hoạt động|Số lượng|ĐVT|Trị giá (đồng)\nHỗ trợ bò giống|15|Con|225.000.000';
    expect(read('Kết quả', rows)).toEqual([
      'Hỗ trợ bò giống = 15 Con',
      'Trị giá: Hỗ trợ bò giống = 225000000 đồng',
    ]);
  });

  it('is the noun of a header above whole numbers only', () => {
    expect(read('Kết quả', 'Xã|Hộ nghèo\nToàn huyện|310')).toEqual(['Hộ nghèo = 310 hộ']);
    expect(read('Kết quả', 'Xã|Hộ nghèo\nToàn huyện|3,1')).toEqual(['Hộ nghèo = 3.1']);
  });
});

describe('a plan', () => {
  it('belongs to the rate or to the count beside it', () => {
    const rows = `Chỉ tiêu|Kế hoạch|Kết quả|
||Số lượng|Tỷ lệ (%)
Gia đình văn hóa|93%|6.400|94,2
Giải quyết việc làm (người)|400|436|109`;
    expect(read('Kết quả', rows)).toEqual([
      'Gia đình văn hóa = 6400',
      'Gia đình văn hóa = 94.2 %, plan_value 93',
      'Giải quyết việc làm = 436 người, plan_value 400, pct_of_plan 109',
    ]);
  });

  it('can share a cell with its result', () => {
    const rows = 'Hoạt động|Đơn vị tính|Thực hiện/Kế hoạch|Đạt\nSách bổ sung|cuốn|1.260/1.200|105%';
    expect(read('Kết quả', rows)).toEqual(['Sách bổ sung = 1260 cuốn, plan_value 1200, pct_of_plan 105']);
  });

  it('is what "% hoàn thành" compares with', () => {
    const rows = 'ĐVT: triệu đồng\nĐơn vị|Dự toán|Thực hiện|% hoàn thành\nUBND xã An Hòa|500|565|113';
    expect(read('Kết quả thu ngân sách', rows)).toEqual([
      'thu ngân sách: UBND xã An Hòa = 565 triệu đồng @xã An Hòa, plan_value 500, pct_of_plan 113',
    ]);
  });
});

describe('a row', () => {
  it('is a part of the row above, also where the title has the unit', () => {
    const rows = 'ĐVT: Tấn\nChỉ tiêu|Thực hiện\nI. Nuôi trồng|1.800\nTôm|300\nII. Khai thác|700';
    expect(read('Sản lượng thủy sản', rows)).toContain('Sản lượng thủy sản: Nuôi trồng: Tôm = 300 Tấn');
  });

  it('is a part of a heading that has a unit', () => {
    const rows = 'TT|Nội dung|TH\n1|Trẻ em suy dinh dưỡng (%)|\n|- Thể thấp còi|24,6';
    expect(read('Kết quả y tế', rows)).toEqual(['Trẻ em suy dinh dưỡng: Thể thấp còi = 24.6 %']);
  });

  it.each(['Khu vực', 'Đơn vị', ''])('with a bare name is a place below "%s"', (head) => {
    const rows = `TT|${head}|Dân số (người)|Xếp loại\n1|Tân Lập|14.900|Tốt\n2|Phú Long|13.500|Khá`;
    expect(read('Kết quả', rows)).toEqual([
      'Dân số: Tân Lập = 14900 người @Tân Lập',
      'Dân số: Phú Long = 13500 người @Phú Long',
    ]);
  });

  it('keeps a count whose cell adds its share', () => {
    expect(read('Kết quả', 'Nội dung|Thực hiện\nSố kiến nghị đã giải quyết|82 (65,6%)')).toEqual([
      'Số kiến nghị đã giải quyết = 82 kiến nghị',
    ]);
  });
});
