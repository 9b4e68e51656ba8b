// Many portals set the headline of an article in capitals. Rules tell names, units and verbs apart by their case, so the
// headline gets the case that its words have in the article.
import { PROVINCES } from '../../../kernel/provinces.ts';
import { isCapitals, OFFICE_LINE } from './lines.ts';
import { nameKey } from './word-keys.ts';

const WORD = /[A-Za-zÀ-ỹ]+/gu;
/** Without its tone and marks. What does not fit is an abbreviation or a Roman number. */
const SYLLABLE = /^(?:ngh?|[cgknpt]h|tr|gi|qu|[bcdđghklmnprstvx])?(?!ii)[aeiouy]{1,3}(?:ch|n[gh]|[cmnpt])?$/u;
const LEVEL = /(?:^| )(tỉnh|thành phố|tp\.?|thị xã|huyện|quận|thị trấn|xã|phường) $/u;
const ENDS_NAME = /^(?:$|[:,)]| [-(]| (?:năm|lần|khóa|khoá|quý|tháng|\d))/u;

/** What follows "tỉnh", "huyện" or "xã" and is no name. */
export const NO_PLACE_NAME =
  /^(?:Giai|hội(?! an)|ủy|uỷ|nông (?:thôn|nghiệp)|đạt|nghèo|thông (?:qua|minh|báo)|văn hóa|đảo|của|trong|năm \d|đến|và|có|biên giới|miền|trực thuộc|khóa|khoá|sơ kết|tổng kết|họp|tổ chức|triển khai|quý|đánh giá|xem xét|khai mạc|bế mạc|quyết nghị|hoàn thành|đón|thu hút|thu ngân|giải quyết)(?: |$)/iu;

/** With their diacritics, because capitals do not tell "ĐIỆN BIÊN" from "DIỄN BIẾN". */
const PROVINCE_KEYS = new Set(PROVINCES.map(nameKey));
const ALSO_WORDS = /^(?:hòa bình|cao bằng|hồ chí minh)$/u;
const LONGEST_NAME = 4;

/** A name in the rest of the text, with the word for its level where it has one. */
type Known = { name: string; level: string };

const isAbbreviation = (word: string, before = ''): boolean =>
  word === 'i' ? before === 'quý' : !SYLLABLE.test(word.normalize('NFD').replace(/\p{M}/gu, ''));

/** Names with capital initials, abbreviations in capitals, all else in small letters. The length does not change. */
export function withUsualCase(line: string, known: readonly Known[]): string {
  const names = new Set(known.map(({ name }) => nameKey(name)));
  const lower = line.toLowerCase();
  const isName = (start: number, end: number, syllables: number): boolean => {
    const name = lower.slice(start, end);
    if (!/^[A-Za-zÀ-ỹ -]+$/u.test(name)) return false;
    const key = nameKey(name);
    const level = LEVEL.exec(lower.slice(0, start))?.[1];
    if (names.has(key)) return syllables > 1 || level !== undefined;
    if (PROVINCE_KEYS.has(key)) return level !== undefined || start === 0 || !ALSO_WORDS.test(key);
    const isOnlyOne = level !== undefined && known.every((place) => place.level !== level);
    return isOnlyOne && syllables === 2 && ENDS_NAME.test(lower.slice(end)) && !NO_PLACE_NAME.test(name);
  };
  const words = [...lower.matchAll(WORD)];
  const named = new Set(
    words.flatMap(({ index: start }, i) => {
      const longest = words.slice(i, i + LONGEST_NAME);
      const last = longest.findLastIndex((word, k) => isName(start, word.index + word[0].length, k + 1));
      return longest.slice(0, last + 1).map(({ index }) => index);
    }),
  );
  const before = new Map(words.map(({ index }, i) => [index, words[i - 1]?.[0]]));
  return lower.replace(WORD, (word, at: number) => {
    if (named.has(at)) return word.charAt(0).toUpperCase() + word.slice(1);
    return isAbbreviation(word, before.get(at)) ? word.toUpperCase() : word;
  });
}

/** The first line, or the one below a date. */
const FIRST_LINE = /^(\s{0,20}(?:(?:\d\d?\/|Thứ |Chủ nhật)[^\n\t]{5,60}\n\s{0,20})?)([^\n\t]{20,250})\n/u;
/** Organisations, and the titles of documents, sections and tables, whose capitals mark them as such. */
const NO_HEADLINE =
  /^(?:[\dIVX]+[.)]|HỘI(?! AN| NGHỊ)|(?:LIÊN |CÔNG )?ĐOÀN|CÔNG (?:AN|TY|VĂN)|TRƯỜNG|BỘ|TRUNG TÂM|NGÂN HÀNG|BỆNH VIỆN|HỢP TÁC XÃ|THANH TRA|THUẾ|THỐNG KÊ|CỘNG H(?:ÒA|OÀ)|CỔNG|TRANG|BÁO|NGHỊ QUYẾT|QUYẾT ĐỊNH|KẾ HOẠCH|KẾT (?:QUẢ|LUẬN)|THÔNG (?:BÁO|CÁO|TIN)|CHƯƠNG TRÌNH|CHỈ (?:THỊ|TIÊU)|TỜ TRÌNH|BIÊN BẢN|BIỂU|BẢNG|PHỤ (?:LỤC|BIỂU)|DANH (?:MỤC|SÁCH)|TỔNG HỢP|TÌNH HÌNH|KINH TẾ - XÃ HỘI|PHẦN|MỘT SỐ|CÁC|NHỮNG|MỤC TIÊU|NHIỆM VỤ|PHƯƠNG HƯỚNG|SỐ LIỆU|ƯỚC) /u;
/** Below the first line of an official document or a table: its number, its type, a row. */
const OF_DOCUMENT =
  /^(?:Số[: ]+\d*[/-]|Báo cáo (?:kết quả|tình hình)|[A-ZĐ][^\p{Ll}\d\n]{5}[^\p{Ll}\n]*\n)|\t/mu;
const NAME =
  /(?:(?<level>tỉnh|thành phố|thị xã|huyện|quận|thị trấn|xã|phường) )?(?<name>\p{Lu}\p{Ll}*(?: \p{Lu}\p{Ll}*){0,5})(?![A-Za-zÀ-ỹ])/gu;
/** In characters. */
const [LEAD_LENGTH, SEARCHED] = [300, 20_000];

/** The first word of a sentence has a capital of its own, and so has the type of a place: "Tỉnh An Sơn". */
const listNames = (body: string): Known[] =>
  [...body.matchAll(NAME)].flatMap(({ index, groups: { name = '', level = '' } = {} }) => {
    const words = name.split(' ');
    const opensSentence = !level && !/[A-Za-zÀ-ỹ\d,] $/u.test(body.slice(Math.max(0, index - 2), index));
    if (opensSentence && words.length > 2) return { name: words.slice(1).join(' '), level };
    return words.length > 1 || level ? { name, level } : [];
  });

/** `home`: the reader's own locality, which an article need not name again. The length does not change. */
export function restoreHeadlineCase(text: string, home = ''): string {
  const [, above = '', headline = ''] = FIRST_LINE.exec(text) ?? [];
  if (!isCapitals(headline) || OFFICE_LINE.test(headline) || NO_HEADLINE.test(headline)) return text;
  const body = text.slice(above.length + headline.length);
  if (OF_DOCUMENT.test(body.slice(0, LEAD_LENGTH))) return text;
  const cased = withUsualCase(headline, [
    ...listNames(body.slice(0, SEARCHED)),
    ...listNames(home).map(({ name }) => ({ name, level: '' })),
  ]).replace(/(?<=^|: )\p{Ll}/gu, (letter) => letter.toUpperCase());
  return cased.length === headline.length ? above + cased + body : text;
}
