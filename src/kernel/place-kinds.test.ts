import { expect, it } from 'vitest';
import { kindOfPlace } from './place-kinds.ts';

it.each([
  ['Đảng ủy xã Bảo Thạnh', 'commune'],
  ['Thị xã Sơn Tây', 'district'],
  ['TP. Mỹ Tho', 'district'],
  ['Thành ủy Cần Thơ', 'province'],
  ['Tỉnh ủy Bến Tre', 'province'],
  ['Bến Tre', null],
])('takes the kind of “%s” from its level', (name, kind) => expect(kindOfPlace(name)).toBe(kind));
