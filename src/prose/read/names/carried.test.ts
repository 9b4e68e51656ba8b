// What a list states once applies to all its items, and the actor is not part of a name.
import { describe, expect, test } from 'vitest';
import { readFacts } from '../index.ts';

const namesOf = (text: string) =>
  readFacts(`Báo cáo kinh tế - xã hội năm 2026\n${text}`).measures.map((m) => m.indicator);

describe('a head said once', () => {
  test('before a colon, it holds for every product named after it', () => {
    expect(namesOf('Sản xuất giữ nhịp ở các ngành chính: giày tăng 6%; giấy tăng 8,5%.')).toEqual([
      'Sản xuất giày',
      'Sản xuất giấy',
    ]);
  });

  test('on the first part, it holds for the parts of its kind', () => {
    expect(namesOf('Đàn trâu tăng 2%; bò tăng 3,1%.')).toEqual(['Đàn trâu', 'Đàn bò']);
    expect(
      namesOf(
        'Giá trị sản xuất nông nghiệp đạt 850 tỷ đồng; dịch vụ đạt 990 tỷ đồng; thu ngân sách 70 tỷ đồng.',
      ),
    ).toEqual(['Giá trị sản xuất nông nghiệp', 'Giá trị sản xuất dịch vụ', 'thu ngân sách']);
  });

  test('resolves "this index" to the whole, not to one of its parts', () => {
    expect(
      namesOf(
        'Chỉ số sản xuất công nghiệp tháng 10 tăng 9,1%; trong đó, ngành khai khoáng tăng 4,2%. Tính chung 10 tháng, chỉ số này tăng 8,4% so với cùng kỳ.',
      ),
    ).toEqual([
      'Chỉ số sản xuất công nghiệp',
      'Chỉ số sản xuất ngành khai khoáng',
      'Chỉ số sản xuất công nghiệp',
    ]);
  });
});

test('a long part and the single words after it are one name', () => {
  expect(namesOf('Chế biến thức ăn và các sản phẩm từ ngô, khoai, sắn giảm 14%.')).toEqual([
    'Chế biến thức ăn và các sản phẩm từ ngô, khoai, sắn',
  ]);
});

test('excludes the actor and the source from the name', () => {
  expect(namesOf('Dịp Tết, các nhà hảo tâm trao 340 suất quà cho người già neo đơn.')).toEqual([
    'trao suất quà cho người già neo đơn',
  ]);
  expect(namesOf('Báo cáo của UBND tỉnh giữa tháng 10 ước tính GRDP năm 2026 đạt 98.400 tỷ đồng.')).toEqual([
    'GRDP',
  ]);
  expect(namesOf('Trung tâm Dịch vụ công tiếp nhận và giải quyết 3.215 hồ sơ.')).toEqual([
    'tiếp nhận và giải quyết hồ sơ',
  ]);
});

test('a share of those for whom something is done is named by them', () => {
  expect(namesOf('Xã cấp thẻ căn cước cho 97% công dân đủ tuổi.')).toEqual([
    'công dân đủ tuổi được cấp thẻ căn cước',
  ]);
});

test('two shares of one thing are both named by what is said after the second', () => {
  expect(namesOf('Phấn đấu 75% thôn, bản và 86% hộ dân được dùng nước sạch.')).toEqual([
    'thôn, bản được dùng nước sạch',
    'hộ dân được dùng nước sạch',
  ]);
});

test('names a bare noun as a count and attaches a size to the work before it', () => {
  expect(namesOf('Xã có 4 trường học, 52 lớp.')).toEqual(['số trường học', 'số lớp']);
  expect(namesOf('Khởi công cụm công nghiệp Bình Hà, diện tích 50 ha.')).toEqual([
    'diện tích cụm công nghiệp Bình Hà',
  ]);
  expect(namesOf('Diện tích lúa 4.200 ha, ngô 800 ha.')).toEqual(['Diện tích lúa', 'Diện tích ngô']);
});

test('a rate above that of an earlier year is one measure', () => {
  const [measure, ...others] = readFacts(
    'Báo cáo kinh tế - xã hội năm 2026\nTốc độ tăng trưởng kinh tế đạt 7,5%, cao hơn năm 2025 là 0,4%.',
  ).measures;
  expect(others).toEqual([]);
  expect(measure?.relations.map((r) => [r.type, r.value])).toContainEqual(['yoy_pp', '0.4']);
});

test('drops a headline figure that the body repeats', () => {
  const text =
    'Đất thép Sơn Hà ước tăng trưởng âm 3,47%\nNăm 2026, GRDP của tỉnh đạt 61.300 tỷ đồng, giảm 3,47% so với năm 2025.';
  expect(readFacts(text).measures.map((m) => m.indicator)).toEqual(['GRDP của tỉnh']);
});

test('names an event by what happened and a sum by its purpose', () => {
  expect(namesOf('Tai nạn lao động xảy ra 12 vụ.')).toEqual(['vụ tai nạn lao động']);
  expect(namesOf('Khu kinh tế thu hút 18 dự án FDI với tổng vốn 340 triệu USD.').at(-1)).toBe(
    'tổng vốn dự án FDI',
  );
  expect(namesOf('Huyện trao 2.340 suất quà, trị giá 1,2 tỷ đồng cho người có công.')).toEqual([
    'trao suất quà',
    'trị giá suất quà',
  ]);
});

test('a list of counts goes on in its unit', () => {
  expect(namesOf('Tổng đàn gia súc 45.000 con, gia cầm 620.000 con.')).toEqual([
    'Tổng đàn gia súc',
    'Tổng đàn gia cầm',
  ]);
});

test('what a figure only illustrates is no part of its name', () => {
  expect(namesOf('Thị trường lao động phục hồi với 6.200 người được tạo việc làm.')).toEqual([
    'người được tạo việc làm',
  ]);
});

describe('a list of places', () => {
  const PLACES = 'Huyện Bình Hà đạt 31.000 tấn.';
  const FISH = 'Sản lượng thủy sản đạt 68.300 tấn; trong đó, nuôi trồng 40.100 tấn.';

  test.each([
    ['paragraph', `Sản lượng dừa đạt 11.500 tấn.\n${FISH} ${PLACES}`],
    ['section', `1. Trồng trọt\nSản lượng dừa đạt 11.500 tấn.\n2. Thủy sản\n${FISH}\n${PLACES}`],
  ])('is about the total of its own %s', (_, text) => {
    expect(namesOf(text).at(-1)).toBe('Sản lượng thủy sản Huyện Bình Hà');
  });
});
