// The standard forms of a statistics office: no header above the names, one line of a header in each cell, and indices.
import { describe, expect, it } from 'vitest';
import { readFacts } from '../index.ts';

const read = (title: string, rows: string) =>
  readFacts(`${title}\n${rows.trim().replace(/^>/gm, '').replaceAll('|', '\t')}`);
const measures = (title: string, rows: string): string[] =>
  read(title, rows).measures.map(({ indicator, value, unit, period, relations }) =>
    [
      [indicator, '=', value, unit, period].filter(Boolean).join(' '),
      ...relations.map((one) => `${one.type} ${one.value}`),
    ].join(', '),
  );
const ofYear = (title: string, rows: string) =>
  measures(title, rows).filter((one) => / 2031(?:,|$)/.test(one));

describe('a header', () => {
  it('is put together from the cells of its column', () => {
    const rows = `
>|Đơn vị|Thực hiện|Ước tính|Ước tính|So với cùng kỳ năm trước (%)|
|tính|9 tháng|quý IV|năm|Quý IV|Năm
||năm 2031|năm 2031|2031|năm 2031|2031
Sản lượng gỗ|m3|8.420|3.100|11.520|102,1|104,5`;
    expect(measures('4. Kết quả sản xuất lâm nghiệp năm 2031', rows)).toEqual([
      'Sản lượng gỗ = 8420 m3 2031-9M',
      'Sản lượng gỗ = 3100 m3 2031-Q4, pct_of_prior 102.1',
      'Sản lượng gỗ = 11520 m3 2031, pct_of_prior 104.5',
    ]);
  });

  it('gives the unit of its lower level, and shares in the total of the title', () => {
    const rows = `
>|Theo giá hiện hành||Theo giá so sánh|
|Tổng số (Tỷ đồng)|Cơ cấu (%)|Tổng số (Tỷ đồng)|So với năm 2030 (%)
TỔNG SỐ|50.000|100|30.400|107,2
Dịch vụ|21.000|42|12.100|108,3`;
    expect(measures('1. Tổng sản phẩm trên địa bàn tỉnh An Sơn năm 2031', rows)).toEqual(
      expect.arrayContaining([
        'Tổng sản phẩm trên địa bàn = 50000 Tỷ đồng 2031',
        'Tổng sản phẩm trên địa bàn = 30400 Tỷ đồng 2031, pct_of_prior 107.2',
        'Tỷ trọng dịch vụ trong GRDP = 42 % 2031',
      ]),
    );
  });
});

describe('an index', () => {
  it('is a change on the month before, or on the year before', () => {
    const rows = `
>|Tháng 12/2031|Tháng 12/2031|Năm 2031
|so với|so với|so với
|tháng 11/2031|tháng 12/2030|năm 2030
Toàn ngành công nghiệp|95,8|104,6|115,3
Sản xuất và phân phối điện|101,2|103,1|109,4`;
    const found = measures('6. Chỉ số sản xuất công nghiệp tháng 12 và năm 2031', rows);
    expect(found.filter((one) => one.startsWith('Chỉ số sản xuất công nghiệp ='))).toEqual([
      'Chỉ số sản xuất công nghiệp = -4.2 % 2031-12, prior_period_pct -4.2',
      'Chỉ số sản xuất công nghiệp = 2031-12, pct_of_prior 104.6',
      'Chỉ số sản xuất công nghiệp = 2031, pct_of_prior 115.3',
    ]);
    expect(found).toContain(
      'Chỉ số sản xuất công nghiệp: Sản xuất và phân phối điện = 2031, pct_of_prior 109.4',
    );
  });

  it('of prices is that of the year only as its average, and never that on the base year', () => {
    const rows = `
>|Tháng 12 năm 2031 so với:||Bình quân
|Kỳ gốc|Tháng 12|năm 2031 so với
|(2029)|năm 2030|năm 2030
Chỉ số giá tiêu dùng|113,4|103,2|102,6`;
    expect(measures('Chỉ số giá tiêu dùng, chỉ số giá vàng tháng 12 năm 2031', rows)).toEqual([
      'Chỉ số giá tiêu dùng = 2031-12, pct_of_prior 103.2',
      'Chỉ số giá tiêu dùng = 2031, pct_of_prior 102.6',
    ]);
  });
});

describe('a row', () => {
  it('is read where its name is indented into the next column', () => {
    const rows = `
>||Năm 2030|Năm 2031
Lúa cả năm|||
|Diện tích (Ha)|4.300|4.280
|Lúa mùa||
|Diện tích (Ha)|2.400|2.350`;
    expect(ofYear('Một số cây trồng chủ yếu', rows)).toEqual([
      'Diện tích lúa = 4280 Ha 2031',
      'Diện tích lúa mùa = 2350 Ha 2031',
    ]);
  });

  it('without a unit is a part of the last one that has it in its name', () => {
    const rows = `
>|Năm 2030|Năm 2031
Diện tích rừng trồng mới (Ha)|420|412
Rừng phòng hộ|90|86`;
    expect(ofYear('Lâm nghiệp', rows).at(-1)).toBe('Diện tích rừng trồng mới: Rừng phòng hộ = 86 Ha 2031');
  });

  it('that is repeated takes the name of the row above its list', () => {
    const rows = `
>|Năm 2030|Năm 2031
Nuôi trồng|880|900
Cá|590|600
Khai thác|410|400
Cá|360|350`;
    expect(ofYear('Sản lượng thủy sản (tấn)', rows).filter((one) => one.includes('Cá'))).toEqual([
      'Sản lượng thủy sản: Nuôi trồng: Cá = 600 tấn 2031',
      'Sản lượng thủy sản: Khai thác: Cá = 350 tấn 2031',
    ]);
  });

  it('"Tổng thu" is the total that the title names', () => {
    const rows = '>|Năm 2030|Năm 2031\nTổng thu|4.100|5.160';
    expect(ofYear('THU NGÂN SÁCH TRÊN ĐỊA BÀN\nĐVT: tỷ đồng', rows)).toEqual([
      'Thu ngân sách trên địa bàn = 5160 tỷ đồng 2031',
    ]);
  });
});

it('a comparison of next year’s estimate is no share of this year’s plan, and puts no figure in doubt', () => {
  const rows = `
Nội dung|Dự toán năm 2031|Ước thực hiện năm 2031|Dự toán năm 2032|So sánh (%)
Thu nội địa|5.064|4.762|5.190|108,99
Thu bổ sung|4.780|4.780|4.876|102,01`;
  const title = 'Cân đối ngân sách địa phương năm 2032\nĐơn vị: tỷ đồng';
  expect(ofYear(title, rows)[0]).toBe('Thu nội địa = 4762 tỷ đồng 2031, plan_value 5064');
  const { measures: figures, findings } = read(title, rows);
  expect(findings.map(({ code }) => code)).toEqual(['table_left_out']);
  expect(findings[0]?.spans[0]?.[1]).toBeLessThan(figures[0]?.start ?? 0);
});

describe('what only resembles these forms', () => {
  it('is no new header where a row of words has the unit "xã"', () => {
    const rows =
      'Chỉ tiêu|ĐVT|Kết quả|Đánh giá\nĐàn trâu|con|310|Đạt\nĐạt chuẩn y tế|xã|Duy trì|Đạt\nĐàn bò|con|634|Đạt';
    expect(ofYear('Kết quả năm 2031', rows)).toEqual(['Đàn trâu = 310 con 2031', 'Đàn bò = 634 con 2031']);
  });

  it.each([
    ['Thực hiện quý II so với kế hoạch quý II (%)', '95', 'pct_of_plan 95'],
    ['Tăng, giảm so với tháng trước (%)', '80', 'prior_period_pct 80'],
    ['Tăng bình quân năm so với năm 2026 (%)', '10', 'avg_annual_pct 10'],
  ])('keeps the meaning of "%s"', (head, cell, relation) => {
    const rows = `Chỉ tiêu|Thực hiện quý II|${head}\nSản lượng tôm (tấn)|190|${cell}`;
    expect(measures('Kết quả quý II năm 2031', rows)).toEqual([
      `Sản lượng tôm = 190 tấn 2031-Q2, ${relation}`,
    ]);
  });

  it.each([
    ['Kết quả', 'Diện tích ngô (ha)|90\nTrường đạt chuẩn|4', 'Trường đạt chuẩn = 4 2031'],
    ['Thu nhập của hợp tác xã', 'Tổng thu|1.100', 'Tổng thu = 1100 2031'],
    ['Một số sản phẩm công nghiệp tồn kho', 'Xi măng|500', 'Xi măng = 500 2031'],
  ])('keeps the name of its row below "%s"', (title, rows, last) => {
    expect(ofYear(title, `Chỉ tiêu|Thực hiện năm 2031\n${rows}`).at(-1)).toBe(last);
  });
});

describe('the forms of other offices', () => {
  it('have their header below the letterhead and the title', () => {
    const rows = `
SỞ KẾ HOẠCH VÀ ĐẦU TƯ||An Sơn, ngày 20 tháng 11 năm 2031
CÁC CHỈ TIÊU KINH TẾ||
TT|Chỉ tiêu|Đơn vị|Kế hoạch 2031|Ước thực hiện 2031|Kế hoạch 2032|KH 2032 so với ước TH 2031 (%)
1|Sản lượng lúa|Tấn|385.000|394.262|390.000|98,9`;
    expect(ofYear('Biểu 1', rows)).toEqual(['Sản lượng lúa = 394262 Tấn 2031, plan_value 385000']);
  });

  it('give the capital paid with its share of the plan', () => {
    const rows = `
Nguồn vốn|Kế hoạch vốn năm 2031|Giải ngân cả năm (đến 31/12/2031)||Kế hoạch còn lại
Nguồn vốn|Kế hoạch vốn năm 2031|Số vốn|Tỷ lệ (%)|Kế hoạch còn lại
TỔNG SỐ|4.721|4.187|88,7|534`;
    expect(
      ofYear(
        'GIẢI NGÂN VỐN ĐẦU TƯ CÔNG KẾ HOẠCH NĂM 2031 THEO NGUỒN VỐN\nTừ ngày 01/01/2031 đến ngày 31/12/2031\nĐVT: tỷ đồng',
        rows,
      ),
    ).toEqual(['Giải ngân vốn đầu tư công = 4187 tỷ đồng 2031, plan_value 4721, pct_of_plan 88.7']);
  });

  it('are not about the country because its title heads them', () => {
    const rows =
      'KHO BẠC NHÀ NƯỚC||CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM\nChỉ tiêu|Đơn vị|Năm 2031\nGiải ngân|tỷ đồng|4.187';
    expect(read('', rows).place).toBeUndefined();
  });

  it('keep a total that is merged into the column of numbers', () => {
    const rows =
      'Stt|Đơn vị thu|Dự toán|Thực hiện\n1|Phường 1|7.200|7.914\nTổng thu ngân sách||72.000|80.920';
    expect(ofYear('Kết quả thu năm 2031\nĐvt: triệu đồng', rows).at(-1)).toBe(
      'Tổng thu ngân sách = 80920 triệu đồng 2031, plan_value 72000',
    );
  });

  it('keep the upper level of a header whose words name no period', () => {
    const rows = 'STT|Thôn, buôn|Hộ nghèo||Hộ cận nghèo|\nSTT|Thôn, buôn|SL|%|SL|%\n|Toàn xã|297|6,1|352|7,3';
    expect(ofYear('Bảng tổng hợp năm 2031', rows)).toEqual([
      'Hộ nghèo = 297 hộ 2031',
      'Hộ nghèo = 6.1 % 2031',
      'Hộ cận nghèo = 352 hộ 2031',
      'Hộ cận nghèo = 7.3 % 2031',
    ]);
  });

  it.each([
    ['UBND THỊ XÃ BÌNH HÀ PHÒNG TÀI CHÍNH - KẾ HOẠCH', 'thị xã Bình Hà'],
    ['UBND THÀNH PHỐ HẢI PHÒNG SỞ TÀI CHÍNH', 'thành phố Hải Phòng'],
  ])('have the place of the letterhead "%s"', (office, place) => {
    expect(read(office, 'Chỉ tiêu|Đơn vị|Năm 2031\nGiải ngân|tỷ đồng|4.187').place).toBe(place);
  });

  it('name a count after the heading above it', () => {
    const rows = 'Khu vực|Hộ nghèo năm 2031|\nKhu vực|Số hộ|Tỷ lệ (%)\nToàn huyện|1.605|7,26';
    expect(ofYear('Kết quả rà soát', rows)[0]).toBe('Số hộ nghèo = 1605 hộ 2031');
  });

  it('name new members and the change of a rate in full', () => {
    const rows = `
TT|Chỉ tiêu|Đơn vị|Năm 2030|Năm 2031|Tăng (+), giảm (-)
I|Tăng trong kỳ|đ/c|13|15|+2
1|Kết nạp|nt|7|11|+4
II|Tỷ lệ hoàn thành tốt|%|84|89|+5`;
    expect(ofYear('Thống kê đảng viên', rows).slice(1)).toEqual([
      'Kết nạp đảng viên = 11 đồng chí 2031, yoy_abs 4',
      'Tỷ lệ hoàn thành tốt = 89 % 2031, yoy_pp 5',
    ]);
  });
});
