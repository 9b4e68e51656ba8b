// What a web page shows beside its article. It is removed before anything is read, so that no stage takes a year, a place or an
// aim from it.
import { linesOf } from '../lines.ts';
import { byStart, type Replacement, type Spanned } from '../spans.ts';
import { findCaptions } from './captions.ts';
import { isLabel, isShort } from './labels.ts';
import { findTeasers, isLink } from './other-articles.ts';
import {
  findAuthor,
  findBanner,
  findHeadlineStop,
  findMenu,
  findRepeatedHeadline,
  findSiteName,
} from './top.ts';

/** In characters. */
const HEAD_LENGTH = 600;

/** The motto, number or type of an official document. It has no pictures, but assignments that read like captions. */
const OFFICIAL =
  /CỘNG H[OÒ][AÀ] XÃ|ĐẢNG CỘNG SẢN|^\s*(?:Số[: ]+\d* ?[/-]|(?:NGHỊ QUYẾT|QUYẾT ĐỊNH|BÁO CÁO|THÔNG BÁO|KẾT LUẬN|BIÊN BẢN|KẾ HOẠCH|CHƯƠNG TRÌNH|Thông báo kết luận|Biên bản)\s)/mu;

/** In the order of the text. A whole line goes with the breaks after it. */
export function findPageParts(text: string): Replacement[] {
  const lines = linesOf(text).filter((line) => line.text !== '');
  const isOfficial = OFFICIAL.test(text.slice(0, HEAD_LENGTH));
  const labels = new Set(
    isOfficial
      ? []
      : lines.filter(({ text: line }, at) => isShort(line) && isLabel(line, lines[at + 1]?.text)),
  );
  const banner = new Set(isOfficial ? [] : findBanner(lines));
  const article = lines.filter(
    (line, at) =>
      !labels.has(line) &&
      !banner.has(line) &&
      !(isShort(line.text) && isLink(line.text, lines[at - 1]?.text, lines[at + 1]?.text)),
  );
  const kept = new Set(article).difference(
    new Set([
      ...findRepeatedHeadline(article),
      ...findTeasers(lines.filter((line) => !labels.has(line))),
      ...(isOfficial ? [] : [...findAuthor(text, article), ...findCaptions(article)]),
    ]),
  );
  const removed = lines.flatMap((line, at) =>
    kept.has(line) ? [] : { start: line.start, end: lines[at + 1]?.start ?? text.length },
  );
  return withoutOverlaps([
    ...[findMenu, findSiteName, findHeadlineStop].flatMap((find) => find(text)),
    ...removed,
  ]);
}

function withoutOverlaps(spans: readonly Spanned[]): Replacement[] {
  const joined: Replacement[] = [];
  for (const { start, end } of spans.toSorted(byStart)) {
    const last = joined.at(-1);
    if (last !== undefined && start <= last.end) last.end = Math.max(last.end, end);
    else joined.push({ start, end, text: '' });
  }
  return joined;
}
