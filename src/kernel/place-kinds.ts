import { placeOfOffice } from './place-names.ts';
import { isCentralCity } from './provinces.ts';
import type { UnitKind } from './unit-kinds.ts';

const LEVELS: readonly [RegExp, UnitKind][] = [
  [/^tỉnh /iu, 'province'],
  [/^(?:huyện|quận|thị xã) /iu, 'district'],
  [/^(?:xã|phường|thị trấn|đặc khu) /iu, 'commune'],
];

/** Of a place or of the office that governs it: "Xã Bảo Thạnh", "Huyện ủy Ba Tri". Null where the name has no level. */
export const kindOfPlace = (name: string): UnitKind | null => {
  const place = placeOfOffice(name.trim());
  const city = /^(?:thành phố |TP\.? ?)(.+)/iu.exec(place)?.[1];
  if (city) return isCentralCity(city) ? 'province' : 'district';
  return LEVELS.find(([level]) => level.test(place))?.[1] ?? null;
};
