// Decides whether a line continues the paragraph of the line before it.
import type { TextLine } from './page-layout.ts';

export const ITEM_START =
  /^(?:[-–−+•*]\s|\(?\d{1,2}(?:\.\d{1,2})*[.)]\s|[a-zđ][.)]\s|[IVX]{1,5}\.\s|Điều \d+)/u;
export const ENDS = /[.;:!?…]["”]?$/;
/** In ems: how far from the margin a justified line can end, and the distance of double-spaced lines. */
export const FLUSH = 0.3;
export const WIDEST_PITCH = 2.4;

/** The date, unit or reference below a title. */
const SUBTITLE =
  /^(?:\d\d?\/\d\d?\/\d{4}(?![),.])|Ngày |Thứ \S+[ ,-]+\d|Chủ [Nn]hật|\(?(?:ĐVT|Đơn vị(?: tính)?) ?:|\(?(?:Ban hành k|K)èm theo|(?:Biểu|Mẫu) số|Kính (?:gửi|thưa))/u;
/** In a title in capitals, these words open a line of their own. */
const HEADER_LINE =
  /^(?:(?:BÁO CÁO|NGHỊ QUYẾT|QUYẾT (?:ĐỊNH|NGHỊ)|THÔNG BÁO|KẾ HOẠCH|KẾT LUẬN):?$|PHỤ LỤC|CỘNG H|(?:ỦY|UỶ) BAN|HỘI ĐỒNG)/u;
/** In ems: longer than any line of an official header. */
const LONG_TITLE = 25;

const isCapitals = (text: string) => /\p{Lu}{2}/u.test(text) && !/\p{Ll}/u.test(text);

export const continuesSentence = (a: TextLine, b: TextLine): boolean =>
  !ENDS.test(a.text) && !isCapitals(a.text) && /^\p{Ll}/u.test(b.text) && !ITEM_START.test(b.text);

export const isCenteredBelow = (a: TextLine, b: TextLine): boolean =>
  Math.abs(a.x1 + a.x2 - b.x1 - b.x2) < a.size && Math.abs(a.x1 - b.x1) > a.size * FLUSH;

/** The room that the first word of a line would have taken on the line before. */
const firstWordWidth = ({ text, x1, x2 }: TextLine): number =>
  ((x2 - x1) / text.length) * ((/^\S+/.exec(text)?.[0].length ?? 1) + 1);

const isCentered = (line: TextLine): boolean => {
  const { left, right } = line.column;
  return Math.abs(line.x1 + line.x2 - left - right) < line.size * 2 && line.x1 > left + line.size;
};

/** A centered title goes on in the line below where that begins with a small letter, or where it fills its line. */
const continuesTitle = (a: TextLine, b: TextLine): boolean => {
  if (!b.isPlain || ENDS.test(a.text) || HEADER_LINE.test(b.text)) return false;
  if (!isCenteredBelow(a, b) && !(isCentered(a) && isCentered(b))) return false;
  if (continuesSentence(a, b)) return true;
  const isFull = 2 * (a.column.right - a.x2) < firstWordWidth(b) + a.size * 2;
  const isItem = b.text.endsWith(':') || ITEM_START.test(b.text);
  return isFull && !isItem && a.x2 - a.x1 > a.size * LONG_TITLE;
};

/** A heading in capitals stands alone, but a figure or an abbreviation can be all that is left for a last line. */
const changesCase = (a: string, b: string): boolean =>
  isCapitals(a)
    ? /\p{Ll}/u.test(b)
    : !/\S[-/]$/.test(a) && isCapitals(b) && (ITEM_START.test(b) || !/^(?:[\d(].*|\S+)[.;)…]$/u.test(b));

/** "kinh tế" + "- xã hội" and "2021" + "- 2025" are wrapped at a dash. */
const opensItem = (begin: TextLine, a: TextLine, b: TextLine): boolean => {
  if (!ITEM_START.test(b.text)) return false;
  if (ENDS.test(a.text) || a.text.endsWith(',')) return true;
  const isAligned = ITEM_START.test(begin.text) && Math.abs(begin.x1 - b.x1) < b.size * 0.7;
  return isAligned && (/^\S+ \p{Lu}/u.test(b.text) || b.x1 > b.column.left + b.size);
};

/** In ems. The halves of a letterhead are narrower, or unequal. */
const NARROWEST_COLUMN = 12;

/** From the foot of a column of running text to the head of the one beside it. */
export const turnsColumn = (a: TextLine, b: TextLine): boolean => {
  if (a.isPlain || b.isPlain || b.y >= a.y || b.column.left < a.column.right) return false;
  const [left, right] = [a.column.right - a.column.left, b.column.right - b.column.left];
  return left > a.size * NARROWEST_COLUMN && Math.abs(left - right) < a.size && !ENDS.test(a.text);
};

/** `begin` is the first line of the paragraph that `a` belongs to. */
export const flowsInto = (begin: TextLine, a: TextLine, b: TextLine, isNewPage: boolean): boolean => {
  const { column, size } = a;
  if (Math.abs(size - b.size) > 1.2 || column.right - column.left < size * 6) return false;
  const isMidSentence = continuesSentence(a, b);
  const pitch = isMidSentence && a.isPlain ? WIDEST_PITCH : column.pitch * 1.2;
  if (!isNewPage && (b.column !== column || b.y <= a.y || (b.y - a.y) / b.size > pitch)) return false;
  if (changesCase(a.text, b.text) || opensItem(begin, a, b)) return false;
  // The lines of a letterhead name one office each.
  if (!a.isPlain && isCapitals(a.text)) return false;
  if (isCenteredBelow(a, b) && SUBTITLE.test(b.text) && !/ngày$/iu.test(a.text)) return false;
  if (!isNewPage && continuesTitle(a, b)) return true;
  // Full means that the next word would not have fitted.
  const room = column.right - a.x2;
  if (room >= firstWordWidth(b) + size * (isMidSentence ? 2 : 0.6)) return false;
  if (isMidSentence) return true;
  const near = size * 0.7;
  const isEnded = ENDS.test(a.text);
  if (isEnded && column.isJustified && room > size * FLUSH) return false;
  // Facing pages and scans differ in their margins.
  if (isNewPage && !isEnded && b.x1 < b.column.left + near) return true;
  const isHanging = a === begin && ITEM_START.test(a.text) && b.x1 < a.x1 + size * 3.5;
  if (b.x1 > a.x1 + near && !isHanging) return false;
  if (!isEnded) return !isNewPage || (a.isPlain && b.isPlain && !isCapitals(b.text));
  const isLikeFirstLine = Math.abs(begin.x1 - b.x1) < near;
  if (isNewPage) return column.isJustified === true || (!isLikeFirstLine && b.x1 < b.column.left + near);
  return !(a === begin && isLikeFirstLine && b.x1 > column.left + near);
};
