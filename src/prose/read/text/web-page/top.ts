// What a web page shows above and beside its headline: menus, the name of the site, and the author.
import { isProvince } from '../../../../kernel/provinces.ts';
import { type Line, OFFICE_LINE } from '../lines.ts';
import type { Spanned } from '../spans.ts';

const RUBRIC =
  'trang chủ|tin tức|sự kiện|tin hoạt động|tin trong (?:tỉnh|huyện)|thời sự|chính trị|kinh tế|xã hội|văn hóa|đầu tư|nông thôn mới|xây dựng đảng|địa phương|bạn đọc|quảng cáo|liên hệ|in bài|chia sẻ|menu';
const MENU = new RegExp(
  `^(?:(?:(?:${RUBRIC})[ |>»/,–-]*){1,12}\\n\\s*){1,6}(?=[^\\n]{20,}[^.:\\n]\\n)`,
  'iu',
);

const DATED_RUBRIC = new RegExp(
  `^Tin (?:${RUBRIC}|văn hoá)(?: [-–] [A-Za-zÀ-ỹ]+ [A-Za-zÀ-ỹ]+)? (?=\\d\\d?/\\d\\d?/\\d{4}\\n)`,
  'iu',
);

/** A row of links or running headlines. The header of a table has its rows below it instead of a headline. */
const TICKER = /^(?:(?:[^\n|]+\|){2,}[^\n|]*\n+){1,3}(?=[^\n|]{20,}[^.:\n|]\n)(?![^\n]*\d[/.-]\d{4})/u;

/** The first lines, where they only name sections of the site or other articles, and a headline follows. */
export function findMenu(text: string): Spanned[] {
  const top = text.slice(0, 1000);
  const length = (MENU.exec(top) ?? TICKER.exec(top) ?? DATED_RUBRIC.exec(top))?.[0].length;
  return length === undefined ? [] : [{ start: 0, end: length }];
}

const SITE_NAME = / [-–—|] (?:Báo (?!cáo)|Tạp chí |(?:Cổng|Trang) (?:thông tin|TTĐT))[^\n\d]{0,60}(?=\n)/u;

/** A saved page begins with the title of its window: the headline, and then the name of the site. */
export function findSiteName(text: string): Spanned[] {
  const name = SITE_NAME.exec(text.slice(0, Math.min(text.indexOf('\n') + 1, 400)));
  return name === null ? [] : [{ start: name.index, end: name.index + name[0].length }];
}

const STOP_ABOVE_STAMP =
  /^(\s{0,20}[^\n\t]{20,200}[^.\n])\.\n\s{0,20}(?:(?:Thứ \S+|Chủ [Nn]hật|Ngày đăng|Cập nhật|\d\d?:\d\d)[ ,:|-]{1,3}){0,2}\d\d?[/-]\d\d?[/-]\d{4}[^\p{Ll}\n]{0,25}\n/u;

/** Rules tell a headline by its lack of a full stop. A line above the date of publication is one nevertheless. */
export function findHeadlineStop(text: string): Spanned[] {
  const start = STOP_ABOVE_STAMP.exec(text)?.[1]?.length;
  return start === undefined ? [] : [{ start, end: start + 1 }];
}

const HEAD_LINES = 6;
const isHeadline = (line: string): boolean => line.length > 30 && !/\t|[.:;,]$/.test(line);

/** A page repeats its headline as the text of a picture, where it would pass for the heading of a new section. */
export function findRepeatedHeadline(lines: readonly Line[]): Line[] {
  const headlines = lines.slice(0, HEAD_LINES).filter(({ text }) => isHeadline(text));
  return lines.slice(HEAD_LINES).filter((line) => headlines.some(({ text }) => line.text === text));
}

const PERSON = /^(?!Tỉnh|Huyện|Quận|Xã|Phường|Thành phố|Thị )\p{Lu}\p{Ll}+(?: \p{Lu}\p{Ll}*){1,3}$/u;

/** A name alone between the headline and the lead. That of a place comes again in the text. */
export function findAuthor(text: string, lines: readonly Line[]): Line[] {
  const head = lines.slice(0, HEAD_LINES);
  const lead = head.findIndex((line) => line.text.endsWith('.'));
  return head
    .slice(1, Math.max(0, lead))
    .filter(({ text: name, end }) => PERSON.test(name) && !isProvince(name) && !text.includes(name, end));
}

const CONTACT = /(?:hotline|đường dây nóng)[ :]*[\d(+][\d .()-]{7,}(?:$|[|/•–-] )/iu;
const MENU_ROW = new RegExp(`^trang chủ(?:[^\\d.>»›]{1,40}?(?:${RUBRIC})){2}[^\\d.>»›]*$`, 'iu');
const PORTAL = /^(?:Cổng|Trang) (?:thông tin|TTĐT)/iu;
/** In characters. */
const LONGEST_BANNER = 200;
const SHORTEST_HEADLINE = 20;

/**
 * The site's menu, whatever is above it, and a line with its hotline. A date there is the day of the visit.
 * The office behind a portal stays, because it tells whose figures the page has.
 */
export function findBanner(lines: readonly Line[]): Line[] {
  const head = lines.slice(0, HEAD_LINES);
  const lead = head.findIndex(({ text }) => text.length > LONGEST_BANNER || /\t|\.$/.test(text));
  const top = lead < 0 ? head : head.slice(0, lead);
  const menu = top.findLastIndex(({ text }) => MENU_ROW.test(text));
  // Without a headline below the menu, the title of the window above it is the only one.
  const hasHeadline =
    top.slice(menu + 1).some(({ text }) => text.length >= SHORTEST_HEADLINE) || menu === HEAD_LINES - 1;
  return top.filter(
    ({ text }, at) =>
      ((hasHeadline && at <= menu) || CONTACT.test(text)) && !PORTAL.test(text) && !OFFICE_LINE.test(text),
  );
}
