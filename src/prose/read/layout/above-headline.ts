// Many portals print the date or their own name above the headline. Later stages take the first sentence for the headline,
// so these lines are no sentences; their date is still found among the times of the text.
import type { Spanned } from '../text/spans.ts';
import { isAboveHeadline } from './letterhead.ts';

const FULL_DATE = /\d\d?(?:[/.-]\d\d?[/.-]| tháng \d\d?,? (?:năm )?)\d{4}/u;
const WORDS_OF_STAMP =
  /hôm nay|cập nhật(?: bản tin)?|xuất bản|đăng(?: tải)?|lúc|vào|ngày|tháng|năm|thứ \S+|chủ nhật|(?:số )?lượt xem|print|gmt|[ap]m|sa|ch|[^A-Za-zÀ-ỹ]/giu;
/** In characters. */
const LONGEST_STAMP = 80;
const MOST_LINES = 4;
const ENDS_SENTENCE = /[.:;,]$/;

export const isStamp = (line: string): boolean =>
  line.length <= LONGEST_STAMP && FULL_DATE.test(line) && line.replace(WORDS_OF_STAMP, '') === '';

/** The sentences from the headline on, or from the start where the first lines are followed by none. */
export function fromHeadline<T extends Spanned>(text: string, sentences: T[]): T[] {
  const lines = sentences.slice(0, MOST_LINES + 2).map(({ start, end }) => text.slice(start, end));
  const first = lines.findIndex(
    (line, at) => !isStamp(line) && !isAboveHeadline(line) && line !== lines[at + 1],
  );
  const [line = '.', next = '.'] = lines.slice(first);
  // Of two such lines without a date, the first can be the site's slogan.
  const isAlone = lines.slice(0, first).some(isStamp) || isStamp(next) || ENDS_SENTENCE.test(next);
  const isHeadline = first > 0 && isAlone && !ENDS_SENTENCE.test(line);
  return isHeadline ? sentences.slice(first) : sentences;
}
