import { describe, expect, test } from 'vitest';
import { placeOfPaper, unitOfFigure } from './places.ts';

const main = { id: 'main', name: 'Tỉnh An Sơn' };
const units = [
  { id: 'city', name: 'Thành phố An Sơn' },
  { id: 'district', name: 'Huyện Bình Hà' },
];
const of = (place: string | null) => unitOfFigure(place, main, units);

describe('the unit of a figure', () => {
  test.each([null, 'An Sơn', 'tỉnh An Sơn', 'toàn tỉnh', 'địa bàn tỉnh'])('%s: the body itself', (place) =>
    expect(of(place)).toEqual({ unitId: 'main', place: null }),
  );

  test.each([
    ['thành phố An Sơn', 'city'],
    ['TP. An Sơn', 'city'],
    ['huyện Bình Hà', 'district'],
    ['Bình Hà', 'district'],
  ])('%s: one of its units', (place, unitId) => expect(of(place)).toEqual({ unitId, place: null }));

  test.each(['cả nước', 'toàn huyện', 'toàn thôn', 'tỉnh Bình Hà', 'huyện An Sơn', 'Thái Lộc'])(
    '%s: another place',
    (place) => expect(of(place)).toEqual({ unitId: null, place }),
  );
});

describe('the place of a document', () => {
  test.each(['huyện Tân Lập', 'Thái Nguyên', 'Bình Hà', 'cả nước', 'toàn huyện', 'toàn thôn'])(
    '%s is trusted',
    (place) => expect(placeOfPaper({ place }, units)).toBe(place),
  );

  test('is not a bare name that is neither a province nor a unit', () =>
    expect(placeOfPaper({ place: 'Rạch Sậy' }, units)).toBeNull());

  test('is the level that it calls its own, where the name is unknown', () =>
    expect(placeOfPaper({ place: 'Rạch Sậy', level: 'huyện' }, units)).toBe('toàn huyện'));

  test('is the province and not its capital, where the text calls itself a province', () =>
    expect(placeOfPaper({ place: 'Sơn La', level: 'tỉnh' }, units)).toBe('tỉnh Sơn La'));
});

test.each(['thành phố HCM', 'TP.HCM', 'TPHCM', 'TP. Hồ Chí Minh'])('%s is Thành phố Hồ Chí Minh', (place) =>
  expect(unitOfFigure(place, { id: 'city', name: 'Thành phố Hồ Chí Minh' }, []).unitId).toBe('city'),
);

test.each([
  ['tỉnh Đắc Lắc', 'Tỉnh Đắk Lắk', true],
  ['TP Qui Nhơn', 'Thành phố Quy Nhơn', true],
  ['huyện Cư Mgar', "Huyện Cư M'gar", true],
  ['phường 5', 'Phường 05', true],
  ['huyện Bình Hà', 'UBND huyện Bình Hà', true],
  ['thị xã Rạch Sậy', 'Thị ủy Rạch Sậy', true],
  ['khu 6', 'Khu phố 6', true],
  ['phường 15', 'Phường 5', false],
  ['xã Tân Khánh', 'Xã Tân Chánh', false],
  ['huyện Bình Hà', 'Công an huyện Bình Hà', false],
])('%s is the unit %s: %s', (place, name, isSame) =>
  expect(unitOfFigure(place, main, [{ id: 'unit', name }]).unitId).toBe(isSame ? 'unit' : null),
);

test('a locality precedes the office that governs it', () =>
  expect(
    unitOfFigure('huyện Bình Hà', main, [{ id: 'office', name: 'Huyện ủy Bình Hà' }, ...units]).unitId,
  ).toBe('district'));

test('a district is no province that has its letters', () => {
  expect(placeOfPaper({ place: 'Phù Yên', level: 'huyện' }, units)).toBe('toàn huyện');
  expect(placeOfPaper({ place: 'Phu Yen', level: 'huyện' }, units)).toBe('Phu Yen');
});

test.each([
  ['xã Sơn Hà (mới)', 'Xã Sơn Hà', 'own'],
  ['Sơn Hà sau sáp nhập', 'Xã Sơn Hà', 'own'],
  ['xã Sơn Hà', 'Xã Sơn Hà (mới)', 'own'],
  ['xã Sơn Hà (cũ)', 'Xã Sơn Hà', null],
  ['tỉnh sau sáp nhập', 'Tỉnh An Sơn', null],
])('compares “%s” with the merged body “%s”', (place, name, unitId) =>
  expect(unitOfFigure(place, { id: 'own', name }, []).unitId).toBe(unitId),
);
