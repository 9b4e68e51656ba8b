// Documents of a province or commune that a merger formed, with figures of the former units beside its own.
import { describe, expect, it } from 'vitest';
import { unitOfFigure } from '../../src/features/readings/rules.ts';
import { readFacts } from '../../src/prose/read/index.ts';

const PROVINCE = 'Tỉnh Ninh Bình';
const COMMUNE = 'Xã Sơn Hà';

const read = (home: string, lines: readonly string[]) =>
  readFacts(lines.join('\n').replaceAll('|', '\t'), { home }).measures;
const listOwn = (home: string, lines: readonly string[]) =>
  read(home, lines).filter(({ place }) => unitOfFigure(place ?? null, { id: 'own', name: home }, []).unitId);
const ownValues = (home: string, lines: readonly string[]) => listOwn(home, lines).map(({ value }) => value);

const table = (columns: string, year = 2025) => [
  `Kết quả thực hiện các chỉ tiêu năm ${year}`,
  `Chỉ tiêu|ĐVT|${columns}`,
  `Thu ngân sách|Tỷ đồng|${['210', '340', '550'].slice(0, columns.split('|').length).join('|')}`,
];

describe('columns of former units', () => {
  it.each([
    [PROVINCE, 'Ninh Bình (cũ)|Hà Nam (cũ)|Toàn tỉnh'],
    [PROVINCE, 'Ninh Bình cũ|Hà Nam cũ|Tổng cộng'],
    [PROVINCE, 'Ninh Bình|Hà Nam|Sau hợp nhất'],
    [PROVINCE, 'Ninh Bình|Hà Nam|Tổng 2 tỉnh'],
    [PROVINCE, 'Ninh Bình|Hà Nam|Toàn tỉnh'],
    [PROVINCE, 'Ninh Bình|Hà Nam|Ninh Bình (mới)'],
    [PROVINCE, 'Tỉnh Ninh Bình (trước sáp nhập)|Tỉnh Hà Nam|Tỉnh Ninh Bình (sau sáp nhập)'],
    [PROVINCE, 'Ninh Bình (cũ)|Hà Nam (cũ)|Tỉnh mới'],
    [PROVINCE, 'Ninh Bình (cũ)|Hà Nam (cũ)|Ninh Bình'],
    [COMMUNE, 'Xã Sơn Hà (cũ)|Xã Yên Lộc (cũ)|Xã Sơn Hà (mới)'],
    [COMMUNE, 'Xã Sơn Hà|Xã Yên Lộc|Xã Sơn Hà sau sắp xếp'],
    [COMMUNE, 'Sơn Hà|Yên Lộc|Sau sáp nhập'],
    [COMMUNE, 'XÃ SƠN HÀ (CŨ)|XÃ YÊN LỘC (CŨ)|TOÀN XÃ'],
  ])('gives %s only the last figure of “%s”', (home, columns) => {
    const own = listOwn(home, table(columns));
    expect(own.map(({ value }) => value)).toEqual(['550']);
    expect(own[0]?.indicator).toBe(
      columns.endsWith('|Ninh Bình') ? 'Thu ngân sách: Ninh Bình' : 'Thu ngân sách',
    );
  });

  it('keeps the own column beside a neighbour', () =>
    expect(ownValues(PROVINCE, table('Ninh Bình|Hà Nam|Cả nước'))).toEqual(['210']));

  it('keeps the own column of a commune in a table of its province', () =>
    expect(read(COMMUNE, table('Xã Sơn Hà|Xã Yên Lộc|Toàn tỉnh'))[0]?.place).toBe('Xã Sơn Hà'));

  it('calls no unit former before the year of the mergers', () =>
    expect(read(PROVINCE, table('Ninh Bình|Hà Nam|Tổng 2 tỉnh', 2023))[0]?.place).toBe('Ninh Bình'));

  it('keeps the new communes of a province apart', () =>
    expect(ownValues(PROVINCE, table('Xã Sơn Hà (mới)|Xã Yên Lộc (mới)|Toàn tỉnh'))).toEqual(['550']));

  it.each([
    'Trước sáp nhập|Sau sáp nhập|Cả năm',
    'Thực hiện trước sáp nhập|Thực hiện sau sáp nhập|Ước cả năm',
  ])('takes only the last of “%s” for the year', (columns) => {
    const measures = read(COMMUNE, table(columns));
    expect(measures.filter(({ indicator }) => indicator === 'Thu ngân sách')).toMatchObject([
      { value: '550' },
    ]);
  });

  it.each([
    '(tỉnh Ninh Bình cũ)',
    '(Ninh Bình cũ)',
    'của tỉnh Ninh Bình (cũ)',
    '(tỉnh cũ)',
    '(trước sáp nhập)',
  ])('does not take last year “%s” for that of the merged province', (mark) => {
    const lines = table(`Thực hiện năm 2024 ${mark}|Ước thực hiện năm 2025`);
    expect(read(PROVINCE, lines)[0]).toMatchObject({ value: '210', period: '2024', kind: 'actual' });
    expect(ownValues(PROVINCE, lines)).toEqual(['340']);
  });

  it.each(['(3 tỉnh cũ)', '(gộp Ninh Bình cũ và Hà Nam cũ)', '(sau sáp nhập)', '(chuẩn cũ)'])(
    'keeps last year “%s”',
    (mark) =>
      expect(ownValues(PROVINCE, table(`Thực hiện năm 2024 ${mark}|Ước thực hiện năm 2025`))).toEqual([
        '210',
        '340',
      ]),
  );
});

describe('a former unit in a sentence', () => {
  const report = (text: string) => [
    'ỦY BAN NHÂN DÂN TỈNH NINH BÌNH',
    'Số: 15/BC-UBND',
    'Ninh Bình, ngày 10 tháng 12 năm 2025',
    'BÁO CÁO',
    'Tình hình kinh tế - xã hội năm 2025',
    text,
  ];
  const article = (text: string) => ['Ninh Bình nhìn lại năm 2025', '20/12/2025', text];

  describe.each([report, article])('%#', (write) => {
    it.each([
      'Tỉnh Ninh Bình (cũ) thu ngân sách đạt 210 tỷ đồng.',
      'Tại tỉnh Ninh Bình (cũ), thu ngân sách đạt 210 tỷ đồng.',
      'Thu ngân sách của tỉnh Ninh Bình cũ đạt 210 tỷ đồng.',
      'Thu ngân sách của Ninh Bình (trước sáp nhập) đạt 210 tỷ đồng.',
      'Trước sáp nhập, thu ngân sách của tỉnh đạt 210 tỷ đồng.',
    ])('is not the body in “%s”', (text) =>
      expect(ownValues(PROVINCE, write(`Kim ngạch xuất khẩu đạt 90 triệu USD.\n${text}`))).toEqual(['90']),
    );

    it.each([
      'Tỉnh Ninh Bình (mới) thu ngân sách đạt 550 tỷ đồng.',
      'Trước sáp nhập, đời sống còn khó khăn. Thu ngân sách đạt 550 tỷ đồng.',
      'Trước sáp nhập, tỉnh thu ngân sách 210 tỷ đồng; sau sáp nhập, thu ngân sách của tỉnh đạt 550 tỷ đồng.',
      'Đã sửa xong trụ sở tỉnh Ninh Bình (cũ), giải ngân vốn đầu tư công đạt 550 tỷ đồng.',
      'Tỉnh Ninh Bình cũng thu ngân sách đạt 550 tỷ đồng.',
      'Thu ngân sách đạt 550 tỷ đồng, trong đó tỉnh Ninh Bình (cũ) 210 tỷ đồng, tỉnh Hà Nam (cũ) 340 tỷ đồng.',
      'Hợp nhất từ tỉnh Hà Nam (cũ) và tỉnh Ninh Bình (cũ), tỉnh thu ngân sách đạt 550 tỷ đồng.',
    ])('leaves the body its figure in “%s”', (text) =>
      expect(ownValues(PROVINCE, write(text))).toEqual(['550']),
    );
  });
});

describe('a former unit in the title of a table', () => {
  const sheet = (above: string[], value: number) => [
    ...above,
    'Chỉ tiêu|ĐVT|Ước thực hiện năm 2025',
    `Thu ngân sách|Tỷ đồng|${value}`,
    '',
  ];
  const TITLE = 'KẾT QUẢ THỰC HIỆN CÁC CHỈ TIÊU NĂM 2025';

  it.each([
    [`${TITLE} CỦA XÃ YÊN LỘC (CŨ)`, 'xã Yên Lộc (cũ)'],
    [`${TITLE} CỦA XÃ YÊN LỘC`, 'xã Yên Lộc'],
    ['Kết quả năm 2025 của xã Sơn Hà (trước sáp nhập)', 'xã Sơn Hà (cũ)'],
    ['Thu ngân sách xã Sơn Hà cũ năm 2025', 'xã Sơn Hà (cũ)'],
    [`${TITLE}\nXã Sơn Hà (cũ)`, 'xã Sơn Hà (cũ)'],
    [`Sơn Hà (cũ)\n${TITLE}`, 'Sơn Hà (cũ)'],
  ])('owns the figures below “%s”', (title, place) => {
    const lines = [...sheet([title], 210), ...sheet([`${TITLE} CỦA XÃ SƠN HÀ (SAU SÁP NHẬP)`], 550)];
    expect(read(COMMUNE, lines)[0]?.place).toBe(place);
    expect(ownValues(COMMUNE, lines)).toEqual(['550']);
  });

  it.each([
    'CỦA XÃ SAU SÁP NHẬP',
    'CỦA XÃ SƠN HÀ MỚI',
    'CỦA XÃ ĐỀ RA',
    'CỦA HUYỆN ỦY GIAO',
    'CỦA XÃ THEO NGHỊ QUYẾT',
    'CỦA XÃ SƠN HÀ (CŨ) VÀ XÃ YÊN LỘC (CŨ)',
    'GỒM CẢ XÃ YÊN LỘC (CŨ)',
    'SO VỚI XÃ SƠN HÀ (CŨ)',
  ])('leaves the body the figures below “%s”', (ending) =>
    expect(ownValues(COMMUNE, sheet([`${TITLE} ${ending}`], 550))).toEqual(['550']),
  );

  it.each([
    `${TITLE} CỦA XÃ YÊN LỘC (CŨ)`,
    'Kết quả năm 2025 của xã Yên Lộc (cũ)',
    'Xã Yên Lộc (cũ)\nKết quả năm 2025',
  ])('does not own the next sheet after “%s”', (title) => {
    const text = [...sheet([title], 210), ...sheet([TITLE], 550)].join('\n').replaceAll('|', '\t');
    const { place, measures } = readFacts(text, { home: COMMUNE });
    expect(measures[1]?.place ?? place ?? 'xã Sơn Hà').toMatch(/Sơn Hà$/u);
  });
});
