// The headlines of other articles in and below an article, whose figures are of other places and times.
import type { Line } from '../lines.ts';

const HEADING =
  /^(?:có thể bạn quan tâm|(?:các )?(?:tin|bài)(?: viết| tức)? (?:liên quan|khác|mới(?: nhất| đăng| hơn)?|cũ hơn|đã đưa|cùng chuyên mục)|cùng chuyên mục|(?:(?:tin|bài) )?(?:đọc|xem) nhiều(?: nhất)?) *:?$/iu;
/** These also head a box between the paragraphs of an article. */
const OF_BOX = /liên quan|quan tâm|nhiều/iu;
const SENTENCE = /[^.]\.$/u;
const ENDS_CLAUSE = /[^.][.:;]["”)]?$/u;
const ELLIPSIS = /(?:…|\.{3})$/u;
const SECOND_CLAUSE = /[,;.] /u;
const STAMP = /^[\d /:|(),-]+$/u;
const FIGURE = /(?<![\d.,])(?!20\d\d(?!\d))\d/u;
const BULLET = /^[-+•] /u;
/** In characters. */
const LONGEST_HEADING = 40;
const SHORTEST_HEADLINE = 30;
const LONGEST_HEADLINE = 200;
const LONGEST_CUT_HEADLINE = 100;
const LONGEST_AUTHOR = 40;
const LONGEST_SUMMARY = 350;
const SHORTEST_LEAD = 60;
const LONGEST_TAIL = 6000;

const isHeading = ({ text }: Line): boolean => text.length <= LONGEST_HEADING && HEADING.test(text);
const isHeadline = ({ text }: Line): boolean =>
  text.length <= LONGEST_HEADLINE && !text.includes('\t') && !ENDS_CLAUSE.test(text);

/** An ellipsis ends an enumeration, but also a headline that is cut short. */
const isOpenParagraph = ({ text }: Line): boolean =>
  ELLIPSIS.test(text) && (text.length > LONGEST_CUT_HEADLINE || SECOND_CLAUSE.test(text));
const isAuthor = (line: Line): boolean =>
  line.text.length <= LONGEST_AUTHOR &&
  isHeadline(line) &&
  !BULLET.test(line.text) &&
  !FIGURE.test(line.text);

/**
 * Headlines and their summaries in turn. Below a box, the paragraphs and subheadings of the article alternate too, so
 * it takes another sign: dates, summaries that are cut short, or the author's name above.
 */
function hasSummaries(heading: Line, below: readonly Line[], above: Line | undefined): boolean {
  const lines = below.filter(({ text }) => !STAMP.test(text));
  const isBox = OF_BOX.test(heading.text);
  const shortest = isBox ? SHORTEST_HEADLINE : 0;
  const alternates = lines.every((line, at) =>
    at % 2 === 0
      ? isHeadline(line) && line.text.length >= shortest
      : line.text.length <= LONGEST_SUMMARY && !line.text.includes('\t'),
  );
  if (!alternates || lines.length < (isBox ? 4 : 2)) return false;
  return (
    !isBox ||
    lines.length < below.length ||
    lines.every(({ text }, at) => at % 2 === 0 || ELLIPSIS.test(text)) ||
    (above !== undefined && isAuthor(above))
  );
}

/** The first bullet below a subheading. The first line of a list is a headline, and no subheading. */
function opensBullets(lines: readonly Line[], at: number): boolean {
  const above = lines[at - 1]?.text ?? '';
  return at > 1 && BULLET.test(lines[at]?.text ?? '') && !BULLET.test(above) && !FIGURE.test(above);
}

/** Up to the first paragraph. A last line without a figure can be the article's next subheading. */
function listHeadlines(below: readonly Line[]): readonly Line[] {
  const end = below.findIndex(
    (line, at) => !isHeadline(line) || isOpenParagraph(line) || opensBullets(below, at),
  );
  if (end < 0) return below;
  const last = below[end - 1]?.text ?? '';
  return below.slice(0, end > 1 && !FIGURE.test(last) && !BULLET.test(last) ? end - 1 : end);
}

/** Each list with its heading, and the links between the paragraphs that repeat one of its headlines. */
export function findTeasers(lines: readonly Line[]): Line[] {
  const headings = lines.flatMap((line, at) => (isHeading(line) ? { line, at } : []));
  if (headings.length === 0) return [];
  const lead = lines.findIndex(({ text }) => text.length >= SHORTEST_LEAD && ENDS_CLAUSE.test(text));
  const lastSentence = lines.findLastIndex(({ text }) => SENTENCE.test(text));
  const length = lines.at(-1)?.end ?? 0;
  const teasers = headings.flatMap(({ line, at }, i) => {
    const below = lines.slice(at + 1, headings[i + 1]?.at);
    const isTail = at > lastSentence && length - line.start <= Math.min(line.start, LONGEST_TAIL);
    // Above the lead, the page's own headline follows such a heading.
    if (!isTail && (lead < 0 || at < lead)) return [];
    return [line, ...(isTail || hasSummaries(line, below, lines[at - 1]) ? below : listHeadlines(below))];
  });
  const listed = new Set(teasers.map(({ text }) => text.replace(BULLET, '')));
  const body = lead < 0 ? [] : lines.slice(lead);
  const isRepeated = (line: Line) =>
    line.text.length >= SHORTEST_HEADLINE && isHeadline(line) && listed.has(line.text);
  return [...teasers, ...body.filter(isRepeated)];
}

const RELATED = '(?:tin|bài)(?: viết)? liên quan';
const HEADLINE = '.{20,200}[^.:]$';
const LINK = new RegExp(
  `^(?:${[
    String.raw`\[[^[\]]{20,200}\]$`,
    '>>+ ?.{20,200}$',
    `(?:${RELATED}:?|(?:xem|đọc) thêm:|(?:tin|bài) (?:trước|sau):) ${HEADLINE}`,
    String.raw`(?:\* ?)?mời (?:quý )?(?:bạn đọc|độc giả) \D*$`,
    String.raw`xem .{0,60} tại đây\.?$`,
  ].join('|')})`,
  'iu',
);

/** Other labels, such as "Tin mới", also stand above the page's own headline. */
const LABEL = new RegExp(`^${RELATED}:?$`, 'iu');

const isListed = (label = '', headline = ''): boolean =>
  LABEL.test(label) && /^[^\t]{20,200}[^.:]$/u.test(headline);

/** "[Xuất siêu 1 tỷ USD sau 9 tháng]", ">> …", "Xem thêm: …", or "Tin liên quan" and the line below it. */
export const isLink = (line: string, above?: string, below?: string): boolean =>
  LINK.test(line) || isListed(line, below) || isListed(above, line);
