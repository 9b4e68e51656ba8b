import { describe, expect, test } from 'vitest';
import { money, result } from '../../../../test/harness/year-results.ts';
import type { YearResult } from '../../../kernel/stated.ts';
import { listSideDetails } from '../selection/side-details.ts';
import { withoutMisplacedComparisons } from './misplaced-comparisons.ts';
import { listOtherResults } from './other-results.ts';
import { withoutOwnPlace } from './own-place.ts';
import { listRepeats, listWithdrawn } from './repeats.ts';
import { findSector } from './sectors.ts';
import { resultMeasure } from './stated.ts';

const composed = (...results: YearResult[]): (string | null)[] =>
  listOtherResults([], results, listWithdrawn(results))
    .filter(({ isComposed }) => isComposed)
    .map(({ result: { value } }) => value);

describe('a result that waits for the editor', () => {
  const needsCheck = (one: YearResult, withdrawn: string[] = []) =>
    listOtherResults([], [one], new Set(withdrawn))[0]?.needsCheck;
  const credit = money('Tổng dư nợ tín dụng', '42');

  test('needs a check where its name is unclear', () =>
    expect(needsCheck(result('May ra', '5', '%'))).toBe(true));

  test('needs a check where a later document replaces it', () => {
    expect(needsCheck({ ...credit, isOutdated: true })).toBe(true);
    expect(needsCheck(credit, [credit.subjectId])).toBe(true);
  });

  test('needs no check where it only repeats another', () => {
    const listed = listOtherResults([], [credit, money('Dư nợ tín dụng', '42', 2)], new Set());
    expect(listed.filter(({ isComposed }) => !isComposed)).toMatchObject([{ needsCheck: false }]);
  });
});

describe('the first draft', () => {
  test.each([
    ['Tổng dư nợ tín dụng', 'tỷ đồng'],
    ['Vốn đầu tư phát triển trên địa bàn Thành phố', 'tỷ đồng'],
    ['Tỷ lệ thu ngân sách so với GRDP', '%'],
    ['thương mại - dịch vụ', 'tỷ đồng'],
    ['kiên cố hóa kênh mương', 'km'],
    ['Điện thương phẩm', 'triệu kWh'],
    ['chế biến mực', 'tấn'],
    ['nhựa hoá đường khóm, ấp', 'km'],
    ['hộ toàn xã đã thoát cận nghèo', 'hộ'],
    ['sản phẩm OCOP được công nhận', 'sản phẩm'],
    ['sản lượng lúa Đông Xuân', 'tấn'],
    ['Kim ngạch xuất khẩu của Hải Phòng', 'triệu USD'],
    ['Quỹ “Vì người nghèo” vận động', 'tỷ đồng'],
    ['chấp thuận chủ trương đầu tư dự án', 'dự án'],
  ])('states "%s" in %s', (name, unit) => expect(composed(result(name, '42', unit))).toEqual(['42']));

  test.each([
    ['a clause', 'số thu chính thức vào nhóm dẫn đầu', 'tỷ đồng'],
    ['half a bracket', 'du lịch, lữ hành)', '%'],
    ['money without what it measures', 'khu vực doanh nghiệp nhà nước', 'tỷ đồng'],
    ['a percentage of a sector without its meaning', 'công nghiệp và xây dựng', '%'],
    ['a contribution to a growth', 'công nghiệp', 'điểm phần trăm'],
    ['a count without what is counted', 'số xã', 'xã'],
    ['a count under the name of a sum of money', 'Số vốn đăng ký kinh doanh', 'doanh nghiệp'],
    ['a herd without its animal', 'Tổng đàn', 'con'],
    ['one project', 'vốn đầu tư nhà máy Tân Lập', 'tỷ đồng'],
    ['one crop', 'Sản lượng lúa vụ hè thu', 'tấn'],
    ['one area', 'Sản lượng sầu riêng vùng Tân Lập', 'tấn'],
    ['one firm', 'Thu ngân sách từ Công ty Tân Lập', 'tỷ đồng'],
    ['a plan', 'Dự toán thu ngân sách nhà nước', 'tỷ đồng'],
    ['the country', 'Kim ngạch xuất khẩu cả nước', 'tỷ USD'],
    ['a change of money without its amount', 'Mức tăng kim ngạch nhập khẩu', 'triệu USD'],
    ['a revenue in per cent of nothing', 'Thu tiền sử dụng đất', '%'],
    ['an event', 'khách dự lễ hội', 'lượt'],
    ['the yield of one pond', 'năng suất cá', 'tấn/ao'],
    ['holidays', 'khách du lịch dịp Tết', 'lượt'],
    ['words that begin no indicator', 'bắc qua sông, rút ngắn', 'km'],
  ])('leaves out %s', (_, name, unit) => expect(composed(result(name, '42', unit))).toEqual([]));

  test.each([
    ['Tỷ lệ hộ nghèo', '100', '%'],
    ['Tỷ lệ lao động qua đào tạo', '104.2', '%'],
    ['Vốn đầu tư toàn xã hội', '25.6', '%'],
    ['Lương thực có hạt', '97', '%'],
    ['Giá trị sản phẩm nuôi trồng thủy sản', '1', 'ha'],
  ])('leaves out "%s" of %s %s, which cannot be', (name, value, unit) =>
    expect(composed(result(name, value, unit))).toEqual([]),
  );

  test('leaves out a count without a unit, which is mostly the part of a total', () => {
    const part = result('Lực lượng vũ trang kết nạp đảng viên', '9', '', 1, { unit: null });
    const relations = [{ type: 'plan_value' as const, value: '8', source: part.source }];
    expect(composed({ ...part, relations })).toEqual([]);
  });

  test('leaves out the part of a whole that it cannot state', () => {
    const whole = result('Tổng vốn', '4375', 'tỷ đồng');
    const part = { whole: { subjectId: whole.subjectId, isReplaced: false } };
    expect(composed(whole, result('Tổng vốn đầu tư dự án', '1345', 'tỷ đồng', 1, part))).toEqual([]);
  });

  test.each([
    ['Chỉ số sản xuất công nghiệp', '%'],
    ['Quy mô nền kinh tế theo giá hiện hành', 'tỷ đồng'],
    ['Tỷ lệ đảng viên hoàn thành tốt nhiệm vụ trở lên', '%'],
  ])('keeps "%s" among more products than it has room for', (headline, unit) => {
    const relations = [{ type: 'yoy_pct' as const, value: '5', source: result('', '', '').source }];
    const products = ['bia', 'điện', 'gạch', 'thép', 'xi măng', 'lúa', 'ngô', 'tôm', 'cam', 'chè'].flatMap(
      (name, i) =>
        Array.from({ length: 7 }, (_, k) =>
          result(`Sản lượng ${name} loại ${k + 1}`, `${i + 1}0${k + 1}`, 'tấn', 1, {
            relations,
          }),
        ),
    );
    const stated = composed(...products, result(headline, '95', unit));
    expect(stated).toHaveLength(60);
    expect(stated).toContain('95');
  });

  test('leaves out a lower bound, which is a condition', () =>
    expect(composed(result('Quy mô thuê đất', '2', 'ha', 1, { qualifier: '>=' }))).toEqual([]));

  test('states an unusual result that several documents report', () =>
    expect(composed(result('củi khai thác', '42', 'ste', 1, { mentions: 2 }))).toEqual(['42']));

  test('leaves out the figures of a document that is far off in size', () =>
    expect(composed(result('Sản lượng ngô', '42', 'tấn', 1, { isOutlier: true }))).toEqual([]));

  test('leaves out a forecast from the autumn', () =>
    expect(composed(result('Sản lượng ngô', '42', 'tấn', 1, { isForecast: true }))).toEqual([]));
});

describe('of two results', () => {
  test('the later one replaces a close figure under nearly the same name', () =>
    expect(
      composed(
        result('Tổng lượng khách du lịch đến Thủ đô', '24', 'triệu lượt'),
        result('Lượng khách du lịch', '24.7', 'triệu lượt', 2),
      ),
    ).toEqual(['24.7']));

  test('the exact one outlasts a later rounding', () =>
    expect(
      composed(
        result('Thu nội địa', '1036', 'tỷ đồng'),
        result('Số thu nội địa', '1000', 'tỷ đồng', 2, { qualifier: '>' }),
      ),
    ).toEqual(['1036']));

  test('a part stays beside its whole', () =>
    expect(
      composed(result('Khách nội địa', '7.3', 'triệu lượt'), result('Khách du lịch', '7.8', 'triệu lượt', 2)),
    ).toHaveLength(2));

  test('the additions of the year stay beside the total', () =>
    expect(
      composed(
        result('xã đạt chuẩn nông thôn mới', '10', 'xã'),
        result('số xã đạt chuẩn nông thôn mới', '319', 'xã', 2),
      ),
    ).toHaveLength(2));

  test('an estimate goes that the later one quotes, whatever its name', () => {
    const final = result('Thu ngân sách', '132.4', 'tỉ đồng', 2);
    final.relations = [{ type: 'other_value', value: '127.3', basis: 'số ước', source: final.source }];
    expect(composed(result('Thu cân đối', '127.3', 'tỷ đồng'), final)).toEqual(['132.4']);
  });
});

test('of a growth and a later comparison of the same subject, one is stated', () => {
  const { source } = result('', '0', '%');
  const growth = result('Chỉ số sản xuất công nghiệp', '9', '%', 1, {
    relations: [{ type: 'yoy_pct', value: '9', source }],
  });
  const compared = result('Chỉ số sản xuất công nghiệp', '0', '%', 2, {
    value: null,
    unit: null,
    relations: [{ type: 'pct_of_prior', value: '109', source }],
  });
  expect(composed(growth, compared)).toHaveLength(1);
});

test("an output at current prices does not replace its sector's growth", () => {
  const { source } = result('', '0', '%');
  const growth = result('Khu vực nông, lâm nghiệp, thủy sản', '4.88', '%', 1, {
    relations: [{ type: 'yoy_pct', value: '4.88', source }],
  });
  const output = result('Giá trị sản xuất nông, lâm nghiệp, thủy sản', '900', 'tỷ đồng', 2, {
    priceBasis: 'current',
    relations: [{ type: 'yoy_pct', value: '13.99', source }],
  });
  expect(listRepeats([growth, output])).toEqual(new Set());
  expect(listRepeats([growth, { ...output, priceBasis: null }])).toEqual(new Set([growth]));
});

describe('a figure that a later document words otherwise', () => {
  const early = result('Giá trị sản xuất', '70520', 'tỷ đồng', 1);
  const late = (value: string, more: Partial<YearResult> = {}) =>
    result('Giá trị sản xuất công nghiệp', value, 'tỷ đồng', 2, more);

  test('is left out where the amounts are close', () => {
    expect(composed(early, late('68439'))).toEqual(['68439']);
    expect(composed(early, late('51208'))).toEqual(['70520', '51208']);
  });

  test('is judged by the dates of the documents, not by the order of saving', () => {
    const revenue = (value: string, day: number, issuedOn: string) =>
      result('Doanh thu du lịch', value, 'tỷ đồng', day, { issuedOn });
    expect(composed(revenue('950', 1, '2031-01-10'), revenue('900', 2, '2030-12-01'))).toEqual(['950']);
  });

  test('is left out where it is a growth, and the later one has the amount too', () => {
    const growth = (value: string) => ({
      relations: [{ type: 'yoy_pct', value }] as YearResult['relations'],
    });
    const rate = result('vốn đăng ký doanh nghiệp thành lập mới', '41', '%', 1, growth('41'));
    expect(
      composed(rate, result('tổng vốn đăng ký doanh nghiệp', '2607', 'tỷ đồng', 2, growth('8'))),
    ).toEqual(['2607']);
  });
});

test('the counts of a long report are side details, of which the customary ones are stated', () => {
  const own = [
    result('thi hành kỷ luật đảng viên', '21', 'đảng viên'),
    result('kiên cố hóa kênh mương', '9', 'km'),
    result('tổ chức buổi tuyên truyền', '52', 'buổi'),
  ];
  const withTargets = (length: number) => [
    ...own,
    ...Array.from({ length }, (_, i) =>
      result(`chỉ tiêu ${i}`, `${900 + i}`, 'tấn', 1, { targetId: `${i}` }),
    ),
  ];
  const details = (targets: number) => [...listSideDetails(withTargets(targets))].map(({ value }) => value);
  expect(details(5)).toEqual([]);
  expect(details(25)).toEqual(['21', '52']);
  expect(composed(...withTargets(25)).sort()).toEqual(['21', '9']);
});

test('a headline does not repeat a growth in round figures', () => {
  const growth = (name: string, value: string, day: number) =>
    result(name, value, '%', day, { relations: [{ type: 'yoy_pct', value }] as YearResult['relations'] });
  const headline = growth('Kinh tế Hải Dương', '9', 2);
  expect(composed(headline)).toEqual(['9']);
  expect(composed(growth('Tốc độ tăng trưởng GRDP', '9.03', 1), headline)).toEqual(['9.03']);
});

const compared = (...relations: object[]) => ({ relations: relations as YearResult['relations'] });
const growth = { type: 'yoy_pct', value: '7' };
describe('one subject has one figure', () => {
  const revenue = money('Thu ngân sách', '912', 1, compared(growth));
  const surplus = result('Thặng dư thương mại', '60', 'triệu đô la Mỹ', 1, { kind: 'estimate' });
  const total = money('Tổng kim ngạch xuất khẩu', '640');
  const part = { whole: { subjectId: total.subjectId, isReplaced: false } };

  test.each([
    ['beside its lower bound', [money('Số thu ngân sách', '800', 1, { qualifier: '>' }), revenue], ['912']],
    ['beside a later bare fraction', [revenue, money('Thu ngân sách của tỉnh An Sơn', '75', 2)], ['912']],
    ['after a bare revision', [revenue, money('Thu ngân sách của tỉnh An Sơn', '874', 2)], ['874']],
    ['beside its growth', [result('Thu ngân sách', '7', '%', 1, compared(growth)), revenue], ['912']],
    ['under two names', [money('Nguồn thu từ dầu thô', '52'), money('Thu NSNN từ dầu thô', '71', 2)], ['71']],
    [
      'but goods are a part of all exports',
      [total, money('Xuất khẩu hàng hóa', '571', 1, part)],
      ['640', '571'],
    ],
  ])('%s', (_, results, stated) => expect(composed(...results)).toEqual(stated));

  test.each([
    ['Thế nhưng, tỉnh xuất siêu', true],
    ['Thế nhưng, khối FDI xuất siêu', false],
  ])('a later "%s" withdraws the estimate: %s', (name, isWithdrawn) =>
    expect(listWithdrawn([surplus, result(name, '56', 'triệu USD', 2)]).has(surplus.subjectId)).toBe(
      isWithdrawn,
    ),
  );
});

test('states the revenue before its items, and then the expenditure', () =>
  expect(
    composed(
      money('Chi ngân sách', '700'),
      money('Thuế thu nhập cá nhân', '40'),
      money('Thu nội địa', '610'),
      money('Thu ngân sách', '820'),
    ),
  ).toEqual(['820', '610', '40', '700']));

const rise = { type: 'yoy_abs', value: '90', unit: 'tỷ đồng' };
const share = { type: 'pct_of_plan', value: '140' };

test.each([
  ['Tốc độ tăng trưởng', '%', 1, growth, rise],
  ['Thu ngân sách', '%', 2, growth, rise],
  ['Thu nội địa', '%', 1, growth, { type: 'ratio', numerator: '107', denominator: '100' }],
  [
    'Khách quốc tế',
    'lần',
    1,
    { type: 'yoy_times', value: '7' },
    { type: 'vs_other_abs', value: '5', unit: 'điểm %' },
  ],
  ['Số hộ nghèo', 'hộ', 1, { type: 'yoy_abs', value: '-5' }, { type: 'vs_plan_abs', value: '2' }],
  ['Thu từ xổ số', 'tỷ đồng', 1, share, { type: 'plan_value', value: '2' }],
  ['Thu từ đất', 'tỷ đồng', 2, share, { type: 'plan_value', value: '5' }],
])('"%s" of 7 %s keeps %i of two comparisons', (name, unit, kept, first, second) =>
  expect(
    withoutMisplacedComparisons(result(name, '7', unit, 1, compared(first, second))).relations,
  ).toHaveLength(kept),
);

test('"nông nghiệp" revises the first sector in a later article, and is its branch in the same one', () => {
  const sector = result('Khu vực nông, lâm nghiệp và thủy sản', '7', '%', 1, compared(growth));
  const farming = (day: number) => result('Nông nghiệp', '6', '%', day, compared({ ...growth, value: '6' }));
  expect(composed(sector, farming(2))).toEqual(['6']);
  expect(composed(sector, farming(1))).toEqual(['7', '6']);
});

test('states a fall of poverty in points', () =>
  expect(composed(result('Tỷ lệ hộ nghèo', '2.1', 'điểm phần trăm', 1, { change: 'by' }))).toEqual(['2.1']));

test.each([
  ['cam, quýt', 'tấn', 'Sản lượng cam, quýt'],
  ['xuất khẩu cam', 'tấn', 'Xuất khẩu cam'],
  ['cận nghèo', '%', 'Tỷ lệ cận nghèo'],
  ['thương mại-dịch vụ', 'tỷ đồng', 'Thương mại - dịch vụ'],
  ['tiêm vắc-xin', 'liều', 'Tiêm vắc-xin'],
])('"%s" in %s is written "%s"', (name, unit, written) =>
  expect(resultMeasure(result(name, '42', unit)).indicator).toBe(written),
);

describe('a count that one document states without a comparison', () => {
  const count = result('thành lập tổ hợp tác', '14', 'tổ hợp tác');
  const outputs = 'lúa ngô sắn mía chè dừa quế cam bưởi xoài nhãn vải chuối dứa mít lạc'
    .split(' ')
    .flatMap((crop, i) => [
      result(`sản lượng ${crop}`, `${1100 + 370 * i}`, 'tấn', 2, { mentions: 2 }),
      result(`diện tích ${crop}`, `${210 + 73 * i}`, 'ha', 2, { mentions: 2 }),
    ]);

  test('fills a short draft', () => expect(composed(count, ...outputs.slice(0, 9))).toContain('14'));

  test('stays out of a full one', () => {
    expect(composed(count, ...outputs)).toHaveLength(outputs.length);
    expect(composed(count, ...outputs)).not.toContain('14');
  });

  test('stays with the figure before it, whose verb it shares', () => {
    const at = (one: YearResult, start: number, text: string): YearResult => ({
      ...one,
      source: { ...one.source, start, end: start + text.length, text },
    });
    const first = at(
      result('thành lập hợp tác xã', '9', 'hợp tác xã', 1, { mentions: 2 }),
      0,
      'Thành lập 9 hợp tác xã',
    );
    expect(composed(first, at(count, 26, '14 tổ hợp tác'), ...outputs)).toContain('14');
  });
});

test.each([
  ['khách du lịch', ['4.5']],
  ['khách du lịch nội địa', ['4.32', '4.5']],
])('a later count of "%s" leaves %j', (name, stated) =>
  expect(
    composed(
      result('khách tham quan các điểm du lịch', '4.32', 'triệu lượt', 1, { mentions: 2 }),
      result(name, '4.5', 'triệu lượt', 9, { mentions: 2 }),
    ).sort(),
  ).toEqual(stated),
);

test.each(['Tỷ trọng GDP dịch vụ', 'Cơ cấu các ngành kinh tế: dịch vụ', 'Tỷ trọng dịch vụ trong GDP'])(
  '"%s" is a share of the economy',
  (name) => expect(findSector(result(name, '41', '%'))).toMatchObject({ isShare: true, name: 'dịch vụ' }),
);

test('a name keeps the level that pays', () => {
  expect(withoutOwnPlace('Đầu tư từ ngân sách của tỉnh')).toBe('Đầu tư từ ngân sách của tỉnh');
  expect(withoutOwnPlace('Thu ngân sách trên toàn tỉnh')).toBe('Thu ngân sách');
});

test.each([
  ['5.9', 0],
  ['1.5', 1],
])("beside a fall of 1,7%%, last year's %s%% leaves %i comparisons", (value, kept) => {
  const fall = result('Tỷ lệ hộ nghèo', '1.7', '%', 1, {
    change: 'by',
    ...compared({ type: 'prior_value', value }),
  });
  expect(withoutMisplacedComparisons(fall).relations).toHaveLength(kept);
});

test('a minor budget line gives way where many short tables list results', () => {
  const row = (name: string, i: number) => {
    const one = money(name, String(101 + i), 1 + (i % 9), { isOnlyInTables: true });
    return { ...one, source: { ...one.source, text: `${name}\t${one.value}` } };
  };
  const line = row('Thu tiền thuê đất', 0);
  const others = Array.from({ length: 26 }, (_, i) => row(`Doanh thu ngành ${'x'.repeat(i + 1)}`, i + 1));
  expect(composed(line)).toEqual(['101']);
  expect(composed(line, ...others)).not.toContain('101');
});

test.each([
  'Tổng sản phẩm trên địa bàn: Dịch vụ',
  'Tốc độ tăng GRDP: Dịch vụ',
  'GRDP (giá so sánh 2010): Khu vực III',
])('the row "%s" is the third sector', (name) =>
  expect(findSector(result(name, '7', '%', 1, compared(growth)))?.rank).toBe(3),
);
