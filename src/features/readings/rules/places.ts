// Determines to which unit a figure belongs: the body itself, one of its units, or a place outside it.
import { fold } from '../../../kernel/folding.ts';
import { memoize } from '../../../kernel/memoize.ts';
import { placeKey, placeOfOffice } from '../../../kernel/place-names.ts';
import { isProvince } from '../../../kernel/provinces.ts';

/** `home`: the locality of a root unit, where its name lacks the level or the place. */
type Unit = { id: string; name: string; home?: string };
/** `place` is set for a place that is not a unit of the body. */
export type Whose = { unitId: string; place: null } | { unitId: null; place: string };

const SHORT: readonly [RegExp, string][] = [
  [/^t\.?p(?:\.\s*|\s+|(?=hcm))/, 'thanh pho '],
  [/^h\.\s*/, 'huyen '],
  [/^q\.\s*/, 'quan '],
  [/\bphan rang$/, 'phan rang thap cham'],
  [/^tx\.?\s+/, 'thi xa '],
  [/\bhcm$/, 'ho chi minh'],
  [/\btt\W+hue$/, 'thua thien hue'],
  [/^tt\.?\s+/, 'thi tran '],
  [/^khu (?=\d)/, 'khu pho '],
];
const LEVEL =
  /^(tinh|thanh pho|thi xa|thi tran|quan|huyen|xa|phuong|dac khu|thon|ap|ban|xom|buon|khom|khoi(?= \d)|khu pho|to dan pho|cum|vung|doanh nghiep)\s+(?=\S)/;
/** Phrases that refer to the body itself, unless they name another level: "toàn tỉnh", "trên địa bàn huyện". */
const OWN =
  /^(?:(?:toan|ca|tren|dia ban)\s+)*(tinh|thanh pho|thi xa|thi tran|quan|huyen|xa|phuong|thon|ap|ban|xom|khu pho|to dan pho)$/;
const COUNTRY = 'ca nuoc';

/** "An Sơn (mới)" is today's An Sơn. "An Sơn (cũ)" keeps its mark, and so is another place. */
const MERGED =
  /(?: ?\((?:moi|sau(?: khi)? (?:sap nhap|hop nhat|sap xep))\)| sau(?: khi)? (?:sap nhap|hop nhat|sap xep))$/;

const read = memoize((name): { level: string | null; bare: string; whole: string } => {
  const folded = SHORT.reduce(
    (text, [short, long]) => text.replace(short, long),
    fold(placeOfOffice(name.trim())).replace(MERGED, ''),
  );
  const level = LEVEL.exec(folded)?.[1] ?? null;
  const bare = placeKey(level ? folded.slice(level.length) : folded);
  return { level, bare, whole: placeKey(folded) };
});

/** "Lào Cai" is the province or the city; "thành phố Lào Cai" is never the province. */
const isSamePlace = (a: string, b: string): boolean => {
  const [x, y] = [read(a), read(b)];
  // "Buôn Ma Thuột" and "Bản Lầu" only begin like a village.
  if (x.level && y.level && (x.whole === y.bare || y.whole === x.bare)) return true;
  return x.bare !== '' && x.bare === y.bare && (!x.level || !y.level || x.level === y.level);
};

/**
 * `place` as named in the document, for the figure or for the whole document; without one the figure belongs to
 * `main`, the unit that the document reports for.
 */
export const unitOfFigure = (place: string | null, main: Unit, units: readonly Unit[]): Whose => {
  const own = place ? OWN.exec(fold(place).trim())?.[1] : undefined;
  const home = main.home ?? main.name;
  if (!place || place === main.name || (own && own === (read(home).level ?? own)) || isSamePlace(place, home))
    return { unitId: main.id, place: null };
  const named = units.filter(({ id, name }) => id !== main.id && isSamePlace(place, name));
  // A body can have both "Huyện Bình Hà" and "Huyện ủy Bình Hà".
  const unit = named.find((one) => placeOfOffice(one.name) === one.name) ?? named[0];
  return unit ? { unitId: unit.id, place: null } : { unitId: null, place };
};

/**
 * The place that a whole document is about, if it is certain: "cảng Rạch Sậy" in a headline is not another district.
 * Only a name with its level, a level as a whole, the country, a province, a unit of the body or the subject of the
 * headline is accepted; another name gives way to the level that the document calls its own.
 */
export const placeOfPaper = (
  {
    place,
    level: ownLevel,
    isHeadlined,
  }: { place?: string | null; level?: string | null; isHeadlined?: boolean },
  units: readonly Unit[],
): string | null => {
  if (!place) return null;
  const { level, bare } = read(place);
  // Only the name as written has its diacritics, and only the folded one its abbreviations written out.
  const namesProvince = isProvince(placeKey(place) === bare ? place : bare);
  // A province's capital can have its name.
  if (!level && ownLevel === 'tỉnh' && namesProvince) return `tỉnh ${place}`;
  return level ||
    isHeadlined ||
    OWN.test(bare) ||
    bare === COUNTRY ||
    namesProvince ||
    units.some(({ name }) => isSamePlace(place, name))
    ? place
    : ownLevel
      ? `toàn ${ownLevel}`
      : null;
};
