import { describe, expect, it } from 'vitest';
import { HEIGHT, layOutMap, WIDTH } from './geometry.ts';

const at = (latitude: number, longitude: number) => ({
  latitude: String(latitude),
  longitude: String(longitude),
});
const [BEN_TRE, HA_NOI, AT_SEA] = [at(10.24, 106.38), at(21.03, 105.85), at(12, 112)];
const ringsIn = (path: string) => path.split('M').length - 1;

describe('the map', () => {
  it('draws the merged province for a body that bears its name', () => {
    const [former, merged] = ['Tỉnh ủy Bến Tre', 'Tỉnh ủy Vĩnh Long'].map((name) =>
      ringsIn(layOutMap(name, [BEN_TRE]).path),
    );
    expect([former, merged]).toEqual([2, 4]);
  });

  it('finds the province by the pin for other bodies, and draws none where none fits', () => {
    expect(layOutMap('Đảng ủy xã An Đức', [BEN_TRE]).path).toBe(layOutMap('Bến Tre', [BEN_TRE]).path);
    expect(layOutMap('Tỉnh ủy Bến Tre', [AT_SEA])).toMatchObject({
      path: '',
      pins: [{ at: [WIDTH / 2, HEIGHT / 2] }],
    });
  });

  it('names a distant project instead of shrinking the province', () => {
    const { pins, outside } = layOutMap('Tỉnh ủy Bến Tre', [
      BEN_TRE,
      HA_NOI,
      { latitude: null, longitude: null },
    ]);
    expect([pins.length, outside]).toEqual([1, [HA_NOI]]);
  });

  it('moves pins of the same place apart', () => {
    const places = layOutMap('Bến Tre', Array(11).fill(BEN_TRE)).pins.map(({ shownAt }) => shownAt);
    const distances = places.flatMap(([x, y], index) =>
      places.slice(0, index).map(([px, py]) => Math.hypot(x - px, y - py)),
    );
    expect(Math.min(...distances)).toBeGreaterThan(30);
  });
});
