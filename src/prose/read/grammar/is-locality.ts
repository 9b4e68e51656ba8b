import type { Item } from '../tokens/items.ts';

const LEVELS = new Set('tỉnh|huyện|thành phố|thị xã|quận|xã|phường|thị trấn|thôn|ấp|trạm|tp'.split('|'));

/** The number of items that the administrative word takes. */
function levelLength(first: string, second: string | undefined): number {
  if (LEVELS.has(first)) return 1;
  return (first === 'thành' || first === 'thị') && LEVELS.has(`${first} ${second}`) ? 2 : 0;
}

const isCapital = (text: string, item: Item): boolean =>
  /^\p{Lu}\p{Ll}*(?:\s\p{Lu}\p{Ll}*)*$/u.test(text.slice(item.start, item.end));

/** A name that is only a place: "huyện Bình Hà", "Tân Lập". */
export function isLocality(text: string, name: readonly Item[]): boolean {
  const last = name.at(-1);
  if (last?.t === 'word' && last.text === last.key) return false;
  const words = name.filter((x) => x.t !== 'mark' && x.t !== 'time');
  const first = words[0];
  // "Sâm Ngọc Linh" is a crop.
  if (first === undefined || first.key === 'sâm') return false;
  const level = levelLength(first.key, words[1]?.key);
  const length = words.length - level;
  return (
    length >= (level > 0 ? 1 : 2) &&
    length <= 5 &&
    words.every((x, i) => i < level || isCapital(text, x)) &&
    name.every((x) => x.t !== 'mark' || x.key === '.')
  );
}
