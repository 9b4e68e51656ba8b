// The administrative level that a document calls its own, where it names no place or only a name without a level.

const WHOLE =
  /(?:(?<!(?:thứ \S+|nhất|đầu|chung|với|của) )(?:[Tt]oàn|địa bàn|của)|UBND|HĐND) (tỉnh|huyện|xã(?! hội))(?![A-Za-zÀ-ỹ])(?! \p{Lu}| giao| phê duyệt| công nhận)/gu;
const LEVELS_BELOW: Readonly<Record<string, string>> = {
  tỉnh: '[Hh]uyện|[Tt]hành phố|[Tt]hị xã|[Qq]uận|[Pp]hường|[Xx]ã(?! hội)',
  huyện: '[Tt]hị trấn|[Xx]ã(?! hội)',
};
/** "5 xã", "khối xã", "cấp huyện": units that the higher level counts or groups. */
const NOT_COUNTED =
  '(?<![A-Za-zÀ-ỹ]|\\d |[Cc]ác |tác |khối |cấp |số |[Mm]ỗi |những |nhiều |xã, |huyện, |tỉnh, )';

const mentions = (notBefore: string) =>
  new Map(
    Object.entries(LEVELS_BELOW).map(([level, below]) => [
      level,
      new RegExp(`${NOT_COUNTED}(?:${below})(?![A-Za-zÀ-ỹ]${notBefore})`, 'u'),
    ]),
  );
const ANY_BELOW = mentions('');
const UNNAMED_BELOW = mentions('| \\p{Lu}|, thị trấn|, phường| và (?:các|\\d)');

const HIGHER_WHOLE =
  /(?:[Tt]oàn|địa bàn|UBND|HĐND|[Kk]inh tế) (?:tỉnh|thành phố|huyện|thị xã|quận)(?![A-Za-zÀ-ỹ])(?! \p{Lu})/u;
const COMMUNE_AS_WHOLE =
  /(?:[Tt]oàn|địa bàn|của|UBND|HĐND|[Đđ]ảng (?:ủy|uỷ|bộ)) (?:xã(?! hội)|phường|thị trấn)/u;

/** Whether the communes that a text names can only be parts of what it is about. */
export const isAboveCommunes = (text: string): boolean =>
  HIGHER_WHOLE.test(text) && !COMMUNE_AS_WHOLE.test(text);

export const isOnlyOfCommune = (text: string): boolean =>
  /[Tt]oàn xã(?! hội)/u.test(text) && !HIGHER_WHOLE.test(text);

const PROVINCE_AS_WHOLE =
  /(?:[Tt]oàn|địa bàn|UBND|HĐND) tỉnh(?![A-Za-zÀ-ỹ])(?! \p{Lu}| giao| phê duyệt| công nhận)/gu;
const TOTAL_OF_PROVINCE = / của tỉnh (?:là|đạt|ước đạt) \d/u;
const CITY_AS_WHOLE = /[Tt]oàn thành phố(?! \p{Lu})/u;
const DISTRICT_AS_WHOLE =
  /(?:[Tt]oàn|địa bàn|của|UBND|HĐND|[Đđ]ảng bộ) (?:huyện|quận|thị xã|thành phố|TP)|(?:Huyện|Thành|Thị|Quận) (?:ủy|uỷ)/u;

/** Whether the districts and towns that a text names can only be parts of what it is about. */
export const isAboveDistricts = (text: string): boolean =>
  (CITY_AS_WHOLE.test(text) && text.includes('quận, huyện')) ||
  (((text.match(PROVINCE_AS_WHOLE)?.length ?? 0) > 1 || TOTAL_OF_PROVINCE.test(text)) &&
    !DISTRICT_AS_WHOLE.test(text) &&
    !COMMUNE_AS_WHOLE.test(text));

/** Where the first of several figures for the whole province is; infinite in a text that has fewer than two. */
export const startOfProvinceFigures = (text: string): number => {
  const [first, second] = text.matchAll(/[Tt]oàn tỉnh(?! \p{Lu})(?=[^.\n]{0,80}\d)/gu);
  return first !== undefined && second !== undefined ? first.index : Number.POSITIVE_INFINITY;
};

const WHOLE_TOWN =
  /(?:[Tt]oàn|địa bàn|UBND|HĐND|(?:đồng|ban) nhân dân|[Kk]inh tế) (thành phố|thị xã|quận|phường)(?![A-Za-zÀ-ỹ])(?! \p{Lu})/u;

/**
 * "Toàn huyện" in a text that speaks of no other level as its own. `isTitled`: the title names the subject, so that
 * named places of a lower level are only its parts.
 */
export function ownLevel(text: string, isTitled: boolean): string | null {
  const [level, other] = new Set(Array.from(text.matchAll(WHOLE), (found) => found[1]));
  if (level === undefined) return isTitled ? (WHOLE_TOWN.exec(text)?.[1] ?? null) : null;
  if (level === 'xã' && other !== undefined) return null;
  return (isTitled ? UNNAMED_BELOW : ANY_BELOW).get(level)?.test(text) === true ? null : level;
}

const AS_SUBJECT =
  /(?<=\n|\. |- )(?:(?:Đây là|Là|Vốn là)(?: một)? (xã|huyện) |(Tỉnh|Huyện|Xã(?! hội)|Thị xã|Phường|Thị trấn|Quận|Thành phố) (?=\p{Ll}))/gu;

/** "Tân Lập giảm nghèo" above "Xã đã hỗ trợ …": the level of the place that opens the headline. */
export function levelAsSubject(text: string, name: string): string | null {
  if (!text.trimStart().startsWith(name) || text.search(WHOLE) >= 0) return null;
  const [level, other] = new Set(
    Array.from(text.matchAll(AS_SUBJECT), ([, said, opening]) => (said ?? opening)?.toLowerCase()),
  );
  return level === undefined || level === 'tỉnh' || other !== undefined ? null : level;
}
