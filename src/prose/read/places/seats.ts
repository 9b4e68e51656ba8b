// The place of the office that a letterhead names.
import { DEED } from '../layout/letterhead.ts';
import { countWords } from '../text/clause.ts';
import { NO_PLACE_NAME } from '../text/headline-case.ts';
import { OFFICE_LINE } from '../text/lines.ts';
import { nameKey } from '../text/word-keys.ts';
import { LONGEST_NAME, type Locality, levelOf } from './localities.ts';

const ISSUER =
  /(?:^|\s)(?<!(?:VÀ|HIỂM|SÁCH|TÁC|ĐÔ|HOÀN) )(?!(?<=- )XÃ HỘI)(TỈNH|THÀNH PHỐ|TP\.?|THỊ XÃ|HUYỆN|QUẬN|THỊ TRẤN|XÃ|PHƯỜNG|ĐẶC KHU|THÀNH|THỊ)\s+(?:(?:ỦY|UỶ)\s+)?(\d{1,2}$|\p{Lu}[\p{Lu}\s'’-]*?(?: [1-3]$)?)(?=\s+(?:KH(?:ÓA|OÁ)(?= [IVX\d]| THỨ |$(?<!(?:XÃ|PHƯỜNG) \S+ \S+))|NHIỆM(?:\s|$))|[,.\d]|$)/u;
const titleCase = (capitals: string): string =>
  capitals
    .toLowerCase()
    .replace(/(^|[\s'’-])([A-Za-zÀ-ỹ])/gu, (_, gap: string, letter: string) => gap + letter.toUpperCase());

/** "HUYỆN ỦY BÌNH HÀ [- VĂN PHÒNG]". */
const DEPARTMENT =
  /(?<=\S+ \S+ \S+) - (?:VĂN PHÒNG|BAN|PHÒNG|ỦY BAN KIỂM TRA)(?: (?!.*(?:TỈNH|HUYỆN|THÀNH|THỊ|XÃ (?!HỘI))).*)?$/u;

/** The same from two lines of one cell: "UBND HUYỆN BÌNH HÀ [PHÒNG TÀI CHÍNH]". */
const SECOND_LINE =
  /(?<=^UBND (?:TỈNH|THÀNH PHỐ|HUYỆN|QUẬN|THỊ XÃ|XÃ|PHƯỜNG) \S+ \S+(?: \S+){0,3}?) (?:VĂN PHÒNG|PHÒNG|SỞ) \S+ \S.*$/u;

/** Communes are called so, and no meeting or council is. */
const OPENS_LIKE_WORD = /^(?:Hội|Quý) (?!I|\d|Nghị|Đồng|Thảo|Năm|Tháng|Quý|Tỉnh|Huyện|Xã)\S+$/u;

/** "CHI BỘ [THÔN ĐÔNG SƠN]", "BAN CÔNG TÁC MẶT TRẬN [KHU 6]", and "UBND XÃ TÂN LẬP [THÔN 5]" from two lines. */
const HAMLET_SEAT =
  /(?:^|CHI BỘ |MẶT TRẬN |CTMT |BAN (?:TỰ QUẢN|QUẢN LÝ|NHÂN DÂN|PHÁT TRIỂN|ĐIỀU HÀNH) |(?:XÃ(?! HỘI)|PHƯỜNG|TRẤN) \S+ \S+ )(THÔN|ẤP|BẢN|XÓM|BUÔN|KHÓM|KHỐI(?= \d)|KHU PHỐ|KHU(?= \d)|TỔ DÂN PHỐ) (?:SỐ )?(\d{1,2}[A-Z]?|\p{Lu}+(?: \p{Lu}+){0,2}(?: \d)?)$/u;

function hamletOf(issuer: string): Locality | null {
  const [, word, seat] = HAMLET_SEAT.exec(issuer) ?? [];
  if (word === undefined || seat === undefined) return null;
  const [called, name] = [word.toLowerCase(), titleCase(seat)];
  return { text: `${called} ${name}`, level: called === 'khu' ? 'khu phố' : called, name, start: 0, end: 0 };
}

/** A tax office of several districts reports on none of them, nor on the province above it in the letterhead. */
const TAX_AREA = /^CHI CỤC THUẾ KHU VỰC (?![IVX]+$)(.+)$/u;

export function taxAreaOf(issuer = ''): Locality | null {
  const name = titleCase(TAX_AREA.exec(issuer)?.[1] ?? '');
  return name === '' ? null : { text: `vùng ${name}`, level: 'vùng', name, start: 0, end: 0 };
}

/** "ỦY BAN NHÂN DÂN TỈNH AN SƠN", "HUYỆN ỦY BÌNH HÀ". */
export function seatOf(issuer: string | undefined): Locality | null {
  const hamlet = hamletOf(issuer ?? '');
  if (hamlet !== null) return hamlet;
  const m = ISSUER.exec(
    issuer
      ?.replace(/ P\. ?(?=\S)/u, ' PHƯỜNG ')
      .replace(DEPARTMENT, '')
      .replace(SECOND_LINE, '')
      .replace(DEED, '') ?? '',
  );
  // "BẢO HIỂM XÃ HỘI THỊ XÃ" has no name.
  if (m === null || /^(?:THỊ XÃ|THỊ TRẤN|THÀNH PHỐ)$/u.test(m[0].trim())) return null;
  const [, word = '', seat = ''] = m;
  const level = levelOf(word);
  const name = titleCase(seat.replace(/\s+/g, ' ').trim());
  const isHeadline = countWords(name) > LONGEST_NAME + 1 && !name.includes('-');
  return isHeadline || (NO_PLACE_NAME.test(name) && !OPENS_LIKE_WORD.test(name))
    ? null
    : { text: `${level} ${name}`, level, name, start: 0, end: 0 };
}

/** A dash within a name is followed by two syllables at most: "BÀ RỊA - VŨNG TÀU". */
const AFTER_OFFICE = /\t| - (?=BAN |PHÒNG |BIỂU |BẢNG |(?:[^\s-]+ ){2}[^\s-])/u;

/** A workbook has no header; the office is named in one of its first lines, below its superior. */
export function seatInFirstLines(text: string): Locality | null {
  const offices = text
    .slice(0, 400)
    .split(/\n+/, 3)
    .flatMap((line) => line.replace(/^"/, '').split(AFTER_OFFICE))
    .filter((part) => OFFICE_LINE.test(part));
  return offices.map((office) => seatOf(office.trim())).findLast((seat) => seat !== null) ?? null;
}

const OF_BRANCH =
  /^(?:CHI CỤC|BẢO HIỂM|BHXH|KHO BẠC|KBNN|CÔNG AN|BAN CHỈ HUY|BAN CHQS|TRUNG TÂM|PHÒNG|HẠT|ĐỘI) /u;

/**
 * Below its superior, the local branch of an agency names only the locality or its level: "CHI CỤC THỐNG KÊ BÌNH HÀ",
 * "CÔNG AN HUYỆN". `dateline`: the place where the document was signed.
 */
export function isBranchOf(text: string, { level, name }: Locality, dateline = name): boolean {
  const branch = text
    .slice(0, 400)
    .split(/\n+/, 3)
    .flatMap((line) => line.split('\t').map((cell) => cell.trim()))
    .findLast((cell) => OF_BRANCH.test(cell));
  if (branch === undefined || seatOf(branch) !== null) return false;
  const endsWith = (words: string) => branch.endsWith(` ${words.toUpperCase()}`);
  return endsWith(name) || (endsWith(level) && nameKey(dateline) === nameKey(name));
}
