// The paragraphs of a document, each with the headings that it stands below.
import { readNumber, withoutNumber } from '../frame/outline.ts';
import { countWords } from '../text/clause.ts';
import { withoutCredit } from '../text/credit.ts';
import { isCapitals, linesOf } from '../text/lines.ts';
import { isLabel, type Topic, topicOfTitle } from './titles.ts';

export type Paragraph = {
  /** Without its list marker, and without a heading that only names its topic. */
  words: string;
  end: number;
  topic: Topic | null;
  /** The last heading. */
  title: string;
  followsTitle: boolean;
};

type Section = { style: string; topic: Topic | null };

const BULLET = /^(?:[-–—+*•]|\((?:\d\d?|[ivx]{1,4})\))\s*/u;
const WRAPPED_AT_MARK = /(?<=[;,])\n(?=\p{Ll}{2})/gu;
const FEWEST_WORDS = 7;
const LONGEST_PARAGRAPH = 5_000;
const LONGEST_TITLE = 160;
const LONGEST_RUN_IN = 60;
const MOST_OPEN = 12;

/** "II –", "II.1." and "Đ." in the forms that an outline knows. */
const withUsualNumber = (line: string): string =>
  line
    .replace(/^([IVX]{1,4}|\d\d?) ?[–—](?= ?\p{Lu})/u, '$1.')
    .replace(/^[IVX]{1,4}(?=\.\d)/u, '1')
    .replace(/^Đ(?=[.)-] )/u, 'E');

/** A heading has no body, and a plain paragraph no title. */
function splitTitle(words: string, line: string): { title: string; body: string } {
  const colon = words.slice(0, LONGEST_RUN_IN).indexOf(':');
  if (colon > 0) return { title: words.slice(0, colon), body: words.slice(colon + 1).trim() };
  const isShort = countWords(words) < FEWEST_WORDS;
  const isOpen = !/[.;…!?][”"]?$/u.test(words) && (isShort || !/^[-–—+•]/u.test(line));
  const isHeading =
    words.length <= LONGEST_TITLE && (isOpen || isCapitals(words) || (words !== line && isShort));
  return isHeading ? { title: words, body: '' } : { title: '', body: words };
}

const currentTopic = (outline: readonly Section[]): Topic | null =>
  outline.findLast(({ topic }) => topic !== null)?.topic ?? null;

/** Returns whether the title sets a topic. Headings without a number have two levels: in capitals or not. */
function enterSection(outline: Section[], line: string, title: string, year: number): boolean {
  const number = readNumber(line);
  if (number === null && topicOfTitle(title, null, year) === null) return false;
  const { style, isFirst } = number ?? { style: isCapitals(title) ? 'capitals' : 'plain', isFirst: false };
  const sibling = isFirst ? -1 : outline.findLastIndex((one) => one.style === style);
  if (sibling >= 0) outline.length = sibling;
  const topic = topicOfTitle(title, currentTopic(outline), year);
  if (outline.push({ style, topic }) > MOST_OPEN) outline.shift();
  return topic !== null;
}

export function listParagraphs(document: string, year: number): Paragraph[] {
  const outline: Section[] = [];
  const paragraphs: Paragraph[] = [];
  let heading = { title: '', followsTitle: false };
  // The document's own title names results and tasks too, but opens no section.
  let isBelowTitle = false;
  for (const { text: line, end } of linesOf(document.replace(WRAPPED_AT_MARK, ' '))) {
    if (!line || line.length > LONGEST_PARAGRAPH) continue;
    const text = withUsualNumber(line);
    const words = withoutCredit(withoutNumber(text).replace(BULLET, ''));
    if (words.includes('\t')) continue;
    const { title, body } = splitTitle(words, text);
    const isProse = countWords(body) >= FEWEST_WORDS;
    isBelowTitle ||= (isProse && !title && /^\p{Lu}/u.test(body)) || readNumber(text) !== null;
    const isTitled = isBelowTitle && enterSection(outline, text, title, year);
    if (isTitled || (isBelowTitle && !body)) heading = { title, followsTitle: true };
    if (!isProse) continue;
    paragraphs.push({
      words: isTitled && isLabel(title) ? body : words,
      end,
      topic: currentTopic(outline),
      ...heading,
    });
    heading.followsTitle = false;
  }
  return paragraphs;
}
