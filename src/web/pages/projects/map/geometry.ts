// Chooses the outline for a map and places it and the pins in a frame. Numbers here serve only for drawing.
import { fold } from '../../../../kernel/folding.ts';
import outlines from './outlines.json' with { type: 'json' };

type Point = readonly [x: number, y: number];
type Ring = Point[];
type Box = { west: number; east: number; south: number; north: number };

export const [WIDTH, HEIGHT] = [400, 300];
const MARGIN = 24;
const KM_PER_DEGREE = 111;
/** A pin further than this from the outline would shrink the province to a speck. */
const NEAR_DEGREES = 0.5;
const LEAST_SPAN_DEGREES = 0.2;
/** Along either axis; keeps the 24 px boxes of two pins apart on a phone. */
const PIN_DISTANCE = 33;

const PROVINCES: Readonly<Record<string, string>> = outlines.provinces;
/** The former provinces that were added to each on 1 July 2025 (Resolution 202/2025/QH15). */
const MERGED: Readonly<Record<string, readonly string[]>> = {
  'an giang': ['kien giang'],
  'bac ninh': ['bac giang'],
  'ca mau': ['bac lieu'],
  'can tho': ['soc trang', 'hau giang'],
  'dak lak': ['phu yen'],
  'dong nai': ['binh phuoc'],
  'dong thap': ['tien giang'],
  'gia lai': ['binh dinh'],
  'hai phong': ['hai duong'],
  'ho chi minh': ['binh duong', 'ba ria vung tau'],
  'hung yen': ['thai binh'],
  'lam dong': ['dak nong', 'binh thuan'],
  'lao cai': ['yen bai'],
  'ninh binh': ['ha nam', 'nam dinh'],
  'phu tho': ['vinh phuc', 'hoa binh'],
  'quang ngai': ['kon tum'],
  'quang tri': ['quang binh'],
  'tay ninh': ['long an'],
  'thai nguyen': ['bac kan'],
  'tuyen quang': ['ha giang'],
  'vinh long': ['ben tre', 'tra vinh'],
};

const ringsOf = (province: string): Ring[] =>
  (PROVINCES[province]?.split(';') ?? []).map((text) => {
    const steps = text.split(' ').map((step) => Number(step) / outlines.stepsPerDegree);
    const ring: Ring = [];
    for (let at = 0; at < steps.length; at += 2) {
      const [x, y] = ring.at(-1) ?? [0, 0];
      ring.push([x + (steps[at] ?? 0), y + (steps[at + 1] ?? 0)]);
    }
    return ring;
  });

const boxOf = (points: readonly Point[]): Box => {
  const [xs, ys] = [points.map(([x]) => x), points.map(([, y]) => y)];
  return { west: Math.min(...xs), east: Math.max(...xs), south: Math.min(...ys), north: Math.max(...ys) };
};

const isNear = ([x, y]: Point, { west, east, south, north }: Box): boolean =>
  x >= west - NEAR_DEGREES &&
  x <= east + NEAR_DEGREES &&
  y >= south - NEAR_DEGREES &&
  y <= north + NEAR_DEGREES;

/** By the number of edges that a ray to the east crosses. */
const isInside = ([x, y]: Point, ring: Ring): boolean =>
  ring.filter(([x1, y1], at) => {
    const [x0, y0] = ring.at(at - 1) ?? [x1, y1];
    return y0 > y !== y1 > y && x < x0 + ((y - y0) * (x1 - x0)) / (y1 - y0);
  }).length %
    2 ===
  1;

/** The province in the body's name if a point is near it; otherwise the one that holds a point; otherwise none. */
const findOutline = (bodyName: string, points: readonly Point[]): Ring[] => {
  const names = Object.keys(PROVINCES);
  const words = ` ${fold(bodyName).replace(/[^a-z]+/g, ' ')} `;
  const named = names.find((name) => words.includes(` ${name} `));
  const own = named ? [named, ...(MERGED[named] ?? [])].flatMap(ringsOf) : [];
  const box = boxOf(own.flat());
  if (points.some((point) => isNear(point, box))) return own;
  return (
    names.map(ringsOf).find((rings) => rings.some((ring) => points.some((point) => isInside(point, ring)))) ??
    []
  );
};

const frameOf = ({ west, east, south, north }: Box) => {
  const squeeze = Math.max(0.1, Math.cos(((south + north) / 360) * Math.PI));
  const perDegree = Math.min(
    (WIDTH - 2 * MARGIN) / Math.max(LEAST_SPAN_DEGREES, (east - west) * squeeze),
    (HEIGHT - 2 * MARGIN) / Math.max(LEAST_SPAN_DEGREES, north - south),
  );
  const project = ([x, y]: Point): Point => [
    WIDTH / 2 + (x - (west + east) / 2) * squeeze * perDegree,
    HEIGHT / 2 - (y - (south + north) / 2) * perDegree,
  ];
  const km =
    [2000, 1000, 500, 200, 100, 50, 20, 10, 5, 2].find(
      (one) => (one * perDegree) / KM_PER_DEGREE <= WIDTH / 4,
    ) ?? 1;
  return { project, scale: { km, length: (km * perDegree) / KM_PER_DEGREE } };
};

/** The first place on a spiral around the point that no earlier pin covers; the point itself when the map is full. */
const freePlaceNear = ([x, y]: Point, taken: readonly Point[]): Point => {
  for (let step = 0; step < 240; step++) {
    const reach = 8 * Math.sqrt(step);
    const [px, py] = [x + reach * Math.cos(step * 2.4), y + reach * Math.sin(step * 2.4)];
    const isInFrame = Math.min(px, py, WIDTH - px, HEIGHT - py) >= PIN_DISTANCE / 2;
    if (
      isInFrame &&
      taken.every(([tx, ty]) => Math.max(Math.abs(tx - px), Math.abs(ty - py)) >= PIN_DISTANCE)
    )
      return [px, py];
  }
  return [x, y];
};

type Located = { latitude: string | null; longitude: string | null };
export const isLocated = ({ latitude, longitude }: Located): boolean =>
  latitude !== null && longitude !== null;

/** `at` is the true place of a pin and `shownAt` where it covers no other. `outside`: too far away to be drawn. */
export const layOutMap = <Item extends Located>(bodyName: string, items: readonly Item[]) => {
  const all = items
    .filter(isLocated)
    .map((item) => ({ item, point: [Number(item.longitude), Number(item.latitude)] as const }));
  const rings = findOutline(
    bodyName,
    all.map(({ point }) => point),
  );
  const outlineBox = boxOf(rings.flat());
  const drawn = all.filter(({ point }) => !rings.length || isNear(point, outlineBox));
  const { project, scale } = frameOf(boxOf([...rings.flat(), ...drawn.map(({ point }) => point)]));
  const taken: Point[] = [];
  return {
    path: rings
      .map((ring) => `M${ring.map((point) => project(point).map((value) => value.toFixed(1))).join(' ')}Z`)
      .join(''),
    scale,
    pins: drawn.map(({ item, point }) => {
      const at = project(point);
      const shownAt = freePlaceNear(at, taken);
      taken.push(shownAt);
      return { item, at, shownAt };
    }),
    outside: all.filter((one) => !drawn.includes(one)).map(({ item }) => item),
  };
};
