// Evens out how a text was typed: spaces too many or too few, marks of footnotes, and lines wrapped at a fixed width.
// Tables and headers, whose spacing carries meaning, stay as they are.
import { characterTest } from './letters.ts';

/** A stretch of the text, which may be empty, and the white space that it stands for. */
export type Gap = { start: number; end: number; text: '' | ' ' | '\n' };

/** Written so, the run of four spaces is found twice as fast as with `{4}`. */
const COLUMNS = /[\t|]|[ \u00A0][ \u00A0]{3}/;
/** Word sets a tab between the number of a paragraph and its text. A row of a table has further cells. */
const TAB_AFTER_NUMBER =
  /\t(?<=^(?:Điều \d{1,2}|\d{1,2}(?:\.\d{1,2})*|[IVX]{1,4}|[a-zđ])[.)]\t)(?=[A-Za-zÀ-ỹ][^\t]*$)/u;
const ENDS = /[.;:!?…]["”)]?$/;
const OPENS_ITEM = /^(?:[-–+•*]|\[\d{1,3}\]|\(?(?:\d{1,2}(?:\.\d{1,2})*|[a-zđ]|[IVX]{1,5})[.)/])\s/u;
/** Text copied from a web page can lose the break before a numbered item, or have a space in its place before a heading. */
const LOST_BREAK = [
  // A single letter belongs to the marker: "b.2."
  '(?<=(?:[A-Za-zÀ-ỹ]\\p{Ll}|[%)])[.:;]|\\d{4}:)(?=(?:[IVX]{1,4}[.-]|\\d{1,2}[.)/-]|[a-zđ]\\)|-) \\p{Lu})',
  '(?<=\\p{Ll}[.:;]) ?(?=Điều \\d{1,2}[.:] \\p{Lu}|[IVX]{1,3}[.-] \\p{Lu}{2,} \\p{Lu}{2})',
].join('|');
/** `surplus` is left out and `lost` becomes a line break; the other alternatives become one space. */
const IN_PROSE = new RegExp(
  [
    '(?<surplus>(?<=[A-Za-zÀ-ỹ%)])[ \\u00A0]{1,3}(?=[,;:.)](?: |$))|(?<=\\() |(?<=\\d) (?=[%‰])|(?<= (?:đạt|bằng)),(?= (?:trên )?[\\d,]+% kế hoạch)|(?<!(?<![A-Za-zÀ-ỹ])[kcdh]?m|[⁰¹²³⁴-⁹])[⁰¹²³⁴-⁹]+)',
    `(?<lost>${LOST_BREAK})`,
    '[ \\u00A0]{2,}',
    '(?<=[A-Za-zÀ-ỹ\\d%)][,;])(?=[A-Za-zÀ-ỹ])',
    // A bracket with a number or one letter marks a footnote.
    '(?<=[A-Za-zÀ-ỹ%])(?=\\([A-Za-zÀ-ỹ]{2})',
    '(?<=\\d)(?=(?:t[ỷỉ]|triệu|tấn|nghìn|ngàn)(?![A-Za-zÀ-ỹ]))|(?<=\\d%)(?=[a-zà-ỹ]{2})',
    '(?<=\\p{Ll}{2}\\.|%\\.)(?=\\p{Lu}\\p{Ll})',
    // No syllable ends in one of these verbs.
    '(?<=\\p{Ll})(?=(?:tăng|giảm|đạt)(?![A-Za-zÀ-ỹ]))',
  ].join('|'),
  'gu',
);
const AFTER_MARK = new RegExp(`(?<lost>${LOST_BREAK})|(?<=[A-Za-zÀ-ỹ][,;:])[ \\u00A0]{2,3}(?=\\S)`, 'gu');
/** A quick look that spares most lines the full pattern. */
const IRREGULAR =
  /[ \u00A0][ \u00A0,;:.)%‰]|\( |\S\(|\d[tn]|%[a-zà-ỹ]|[⁰¹²³⁴-⁹]|[,;.:][^\s\d]|[^\d][;.:]\d|\d{4}:\d|[.:;] (?:Điều \d+|[IVX]+)[.:-]|[gmt]\d|(?:ạt|ằng),/;
const isSmallLetter = characterTest(/\p{Ll}/u);
const SHORTEST_WRAPPED = 50;
/** In a column of a newspaper. Cells and headings are as short, so many lines must break inside a sentence. */
const SHORTEST_IN_COLUMN = 20;
/** No page is wider, so a longer line is a paragraph. */
const LONGEST_WRAPPED = 140;
/** Letters differ in width, so a full line can be this much shorter than the longest. */
const FULL = 0.85;

/** `from` and `to` enclose the line without the white space at its ends. */
type Line = { start: number; from: number; to: number; end: number; words: string; hasColumns: boolean };

function splitLines(text: string): Line[] {
  let start = 0;
  return text.split('\n').map((typed) => {
    const hasTab = typed.includes('\t');
    const raw = hasTab ? typed.replace(TAB_AFTER_NUMBER, ' ') : typed;
    const words = raw.trim();
    const from = start + raw.length - raw.trimStart().length;
    const hasColumns = COLUMNS.test(words) || (hasTab && raw.includes('\t', from - start));
    const line = { start, from, to: from + words.length, end: start + raw.length, words, hasColumns };
    start += raw.length + 1;
    return line;
  });
}

const mayGoOn = (a: Line, b: Line): boolean =>
  a.words.length <= LONGEST_WRAPPED &&
  !a.hasColumns &&
  !b.hasColumns &&
  !ENDS.test(a.words) &&
  !OPENS_ITEM.test(b.words) &&
  /\p{Ll}/u.test(a.words);

/** "… tăng 7%;" + "dịch vụ …" and "công nghiệp" + "- xây dựng". `first` opens the paragraph, which may be an item like `b`. */
const breaksAtMark = (first: Line, a: Line, b: Line): boolean =>
  a.words.length <= LONGEST_WRAPPED &&
  !a.hasColumns &&
  !b.hasColumns &&
  /^(?:[;:]\p{Ll}{2}|[A-Za-zÀ-ỹ][-–] \p{Ll})/u.test(a.words.slice(-1) + b.words) &&
  !/^[-–+•*] \p{Ll}/u.test(first.words);

const medianLength = (lines: readonly Line[]): number =>
  lines.map(({ words }) => words.length).sort((a, b) => a - b)[lines.length >> 1] ?? 0;

/** The length from which a line is full; infinite in a text that is not wrapped. */
function fullLength(lines: readonly Line[]): number {
  const listBroken = (shortest: number, shortestNext: number) =>
    lines.filter((line, i) => {
      const next = lines[i + 1];
      if (next === undefined || line.words.length < shortest || next.words.length < shortestNext)
        return false;
      return isSmallLetter(next.words.charCodeAt(0)) && mayGoOn(line, next);
    });
  const broken = listBroken(SHORTEST_WRAPPED, 0);
  if (broken.length >= 3 && broken.length * 6 >= lines.length)
    return Math.max(SHORTEST_WRAPPED, medianLength(broken) * FULL);
  const inColumn = listBroken(SHORTEST_IN_COLUMN, SHORTEST_IN_COLUMN);
  const isColumn = inColumn.length >= 6 && inColumn.length * 4 >= lines.length;
  return isColumn ? medianLength(inColumn) * FULL : Number.POSITIVE_INFINITY;
}

const PAGE_NUMBER = /^(?:[-–] ?\d{1,3} ?[-–]|(?:[Tt]rang |Page )?\d{1,3}(?: ?\/ ?\d{1,3})?)$/u;
const CELL = /^[\d.,/ %-]{1,19}$/;
/** Pages are longer than this many lines; numbers closer together are cells of a table. */
export const SHORTEST_PAGE = 8;

/** In wrapped text, no number is left alone on a line between a full line or the end of a sentence and further words. */
function isPageNumber(lines: readonly Line[], at: number, full: number): boolean {
  const [above, line, below] = [lines[at - 1], lines[at], lines[at + 1]];
  if (!above || !line || !below || line.hasColumns || !PAGE_NUMBER.test(line.words)) return false;
  if (/^\D/.test(line.words)) return true;
  const near = lines.slice(Math.max(0, at - SHORTEST_PAGE), at + SHORTEST_PAGE + 1);
  // The last page can be short.
  if (near.at(-1) === lines.at(-1) && near.at(-1)?.words === String(Number(line.words) + 1)) near.pop();
  return (
    (above.words.length >= full || ENDS.test(above.words)) &&
    near.every((other) => other === line || !CELL.test(other.words))
  );
}

/** In the order of the text. */
export function findGaps(text: string): Gap[] {
  const typed = splitLines(text).filter(({ words }) => words !== '');
  const full = fullLength(typed);
  const numbers = new Set(
    Number.isFinite(full) ? typed.filter((_, at) => isPageNumber(typed, at, full)) : [],
  );
  const lines = typed.filter((line) => !numbers.has(line));
  const abovePageNumber = new Set(typed.filter((_, at) => numbers.has(typed[at + 1] as Line)));
  const gaps: Gap[] = [];
  let isJoined = false;
  let opening = 0;
  for (const [i, line] of lines.entries()) {
    const { start, from, to, end, words, hasColumns } = line;
    const next = lines[i + 1];
    if (!isJoined) opening = i;
    const goesOn =
      next !== undefined &&
      words.length >= full &&
      (mayGoOn(line, next) || breaksAtMark(lines[opening] ?? line, line, next)) &&
      // a headline
      (i > 0 || /^\p{Ll}/u.test(next.words));
    const tab = hasColumns ? -1 : text.slice(from, Math.min(to, from + 12)).indexOf('\t');
    if (tab >= 0) gaps.push({ start: from + tab, end: from + tab + 1, text: ' ' });
    const isProse = !hasColumns && (goesOn || words.length > LONGEST_WRAPPED || ENDS.test(words));
    if (isProse && !isJoined && from > start) gaps.push({ start, end: from, text: '' });
    if (!hasColumns && IRREGULAR.test(words))
      for (const { 0: found, groups, index } of words.matchAll(isProse ? IN_PROSE : AFTER_MARK))
        gaps.push({
          start: from + index,
          end: from + index + found.length,
          text: groups?.surplus ? '' : groups?.lost === undefined ? ' ' : '\n',
        });
    if (goesOn) gaps.push({ start: to, end: next.from, text: ' ' });
    else if (next !== undefined && abovePageNumber.has(line))
      gaps.push({ start: hasColumns ? end : to, end: next.start, text: '\n' });
    else if (to < end && next !== undefined && !text.slice(to, end).includes('\t'))
      gaps.push({ start: to, end: end + 1, text: '\n' });
    isJoined = goesOn;
  }
  return gaps;
}

/** With spaces for the line breaks and page numbers inside its paragraphs, so that all positions stay. */
export function unwrapLines(text: string): string {
  const parts: string[] = [];
  let from = 0;
  for (const { start, end, text: meant } of findGaps(text)) {
    if (meant !== ' ' || !text.slice(start, end).includes('\n')) continue;
    parts.push(text.slice(from, start), ' '.repeat(end - start));
    from = end;
  }
  return parts.join('') + text.slice(from);
}
