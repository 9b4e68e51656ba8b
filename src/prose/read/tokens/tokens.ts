// Second layer: words, numerals and marks, with line breaks judged (inside a sentence, or ending one).
import { isCapitals } from '../text/lines.ts';
import { wordKey } from '../text/word-keys.ts';

export type Token = {
  kind: 'word' | 'num' | 'mark' | 'code';
  text: string;
  /** Lookup form of a word, the character of a mark. */
  key: string;
  start: number;
  end: number;
  /** Whitespace before it. */
  gap: boolean;
  /** The line structure before this token. */
  line: 'same' | 'wrap' | 'break' | 'cell';
};

const SCAN =
  /((?:https?:\/\/|www\.)[^\s"<>]{1,500})|((?:\p{Ll}[\p{Ll}\p{M}]{2,}|[Cc]ó|là)(?=\d)|[\p{L}\p{M}][\p{L}\p{M}\d²³]*)|\.{2,}|[\s\S]/uy;
const ENDS_LINE = /[.:;!?…]["”')]?$/;
const STARTS_ITEM =
  /^(?:[-+*•●▪](?!\d)|\(?\d{1,2}[.)]\s|\d{1,2}(?:[-/]|\.\d\.?) [A-ZĐ]|[A-E][.-] [A-ZĐ]|PHẦN\s|\(?[a-zđ][.)]\s|[IVX]{1,5}[.)/-]\s|Điều\s|Phần\s|Chương\s|Mục\s)/;

/** "16/01/2026 14:25" below a headline. */
const DATE_LINE = /^\d\d?[/.-]\d\d?[/.-]\d{4}(?:[ ,|-]+\d\d?[:h]\d\d.*)? *$/;

/** However short, a line cannot end with these words. */
const AWAITS_FIGURE = / (?:từ|khoảng|trên|dưới|gần|bằng|cho|là)\s*$/u;

/** Text from a printed page is wrapped at a width; text from the web has a line to each paragraph. */
function wrapWidth(text: string): number {
  const lengths: number[] = [];
  let start = 0;
  for (let i = text.indexOf('\n'); i >= 0; i = text.indexOf('\n', start)) {
    if (i - start > 20) lengths.push(i - start);
    start = i + 1;
  }
  if (text.length - start > 20) lengths.push(text.length - start);
  if (lengths.length < 6) return 0;
  const wide = Uint32Array.from(lengths).sort()[Math.floor(lengths.length * 0.95)] ?? 0;
  return wide <= 140 ? wide : 0;
}

const endOfLine = (text: string, from: number): number => {
  const at = text.indexOf('\n', from);
  return at < 0 ? text.length : at;
};

/** Letters and marks among the first characters of Unicode, where Vietnamese has all of its own. */
const IS_LETTER = Uint8Array.from({ length: 0x2000 }, (_, code) =>
  /[\p{L}\p{M}]/u.test(String.fromCharCode(code)) ? 1 : 0,
);

const isDigit = (code: number): boolean => code >= 48 && code <= 57;
const PLAIN_MARKS = ',;:%()/-';

/** Longer slices would keep the whole text in memory. */
const LONGEST_SYLLABLE = 12;

type Spelling = { text: string; key: string };
/** The words met so far, by a hash of their letters: a known word is neither copied nor looked up again. */
const spellings: (Spelling | undefined)[] = new Array(1 << 14).fill(undefined);

/** The word at `from`; null where the pattern has to look (addresses, rare letters). */
function plainWord(text: string, from: number): Spelling | null {
  let end = from;
  let hash = 0;
  for (; end < text.length && IS_LETTER[text.charCodeAt(end)] === 1; end++)
    hash = (hash * 131 + text.charCodeAt(end)) & 0x3fffff;
  if (end === from) return null;
  const next = end < text.length ? text.charCodeAt(end) : 32;
  const isAddress = (next === 58 || next === 46) && (text[from] === 'h' || text[from] === 'w');
  if (next >= 0x80 || isDigit(next) || isAddress) return null;
  const slot = hash % spellings.length;
  const known = spellings[slot];
  if (known?.text.length === end - from && text.startsWith(known.text, from)) return known;
  const word = text.slice(from, end);
  const spelling = { text: word, key: wordKey(word) };
  if (word.length <= LONGEST_SYLLABLE) spellings[slot] = spelling;
  return spelling;
}

/** Digits, with single dots and commas between them. */
function endOfNumeral(text: string, from: number): number {
  for (let end = from; end < text.length; end++) {
    const code = text.charCodeAt(end);
    const isSeparator = (code === 44 || code === 46) && isDigit(text.charCodeAt(end + 1));
    if (!isDigit(code) && !isSeparator) return end;
  }
  return text.length;
}

/** The token at `start`, which is no white space. */
function scan(text: string, start: number, gap: boolean, line: Token['line']): Token {
  const word = plainWord(text, start);
  if (word !== null)
    return { kind: 'word', text: word.text, key: word.key, start, end: start + word.text.length, gap, line };
  const first = text.charAt(start);
  if (PLAIN_MARKS.includes(first) || (first === '.' && text[start + 1] !== '.'))
    return { kind: 'mark', text: first, key: first, start, end: start + 1, gap, line };
  if (isDigit(text.charCodeAt(start))) {
    const end = endOfNumeral(text, start);
    const digits = text.slice(start, end);
    return { kind: 'num', text: digits, key: digits, start, end, gap, line };
  }
  SCAN.lastIndex = start;
  const match = SCAN.exec(text);
  const body = match?.[0] ?? first;
  const kind = match?.[1] !== undefined ? 'code' : match?.[2] !== undefined ? 'word' : 'mark';
  const key = kind === 'word' ? wordKey(body) : body.length > 1 && kind === 'mark' ? '…' : body;
  return { kind, text: body, key, start, end: start + body.length, gap, line };
}

/** Where the white space at `from` ends. */
function endOfSpace(text: string, from: number): number {
  let end = from;
  for (; end < text.length; end++) {
    const code = text.charCodeAt(end);
    const isPrinted = (code > 32 && code < 0x80) || IS_LETTER[code] === 1;
    if (isPrinted || (code !== 32 && text.charAt(end).trim() !== '')) break;
  }
  return end;
}

/** The tokens of one paragraph after the other, so that those of a long text are not all in memory. */
export function* tokensByParagraph(text: string): Generator<Token[]> {
  let tokens: Token[] = [];
  const width = wrapWidth(text);
  let lineStart = 0;
  for (let at = 0; at < text.length;) {
    const start = endOfSpace(text, at);
    if (start === text.length) break;
    let line: Token['line'] = 'same';
    if (start > at && (start > at + 1 || text.charCodeAt(at) !== 32)) {
      const space = text.slice(at, start);
      if (space.includes('\n')) {
        const before = text.slice(Math.max(lineStart, at - 3), at);
        const isBlank = space.indexOf('\n') !== space.lastIndexOf('\n');
        line = judgeBreak(text, isBlank, before, at - lineStart, start, width);
        lineStart = start;
      } else if (space.includes('\t')) line = 'cell';
    }
    if (line === 'break' && tokens.length > 0) {
      yield tokens;
      tokens = [];
    }
    const token = scan(text, start, start > at || at === 0, at === 0 ? 'break' : line);
    tokens.push(token);
    at = token.end;
  }
  if (tokens.length > 0) yield tokens;
}

export const tokenise = (text: string): Token[] => [...tokensByParagraph(text)].flat();

function judgeBreak(
  text: string,
  afterBlankLine: boolean,
  before: string,
  lineLength: number,
  after: number,
  width: number,
): Token['line'] {
  // "-----" is the rule below a title.
  if (before.endsWith('.') || before === '---') return 'break';
  const next = text[after] ?? '';
  const nextLine = text.slice(after, Math.min(after + 40, endOfLine(text, after)));
  const lower = /\p{Ll}/u.test(next) && !STARTS_ITEM.test(nextLine);
  if (text.slice(after - 1, after) === '\t' || text.slice(after, endOfLine(text, after)).includes('\t'))
    return 'break';
  // a figure at the start of a line belongs to the words before it, unless they ended or it numbers an item
  const figure =
    /^[-+]?\d/.test(nextLine) &&
    !STARTS_ITEM.test(nextLine) &&
    !DATE_LINE.test(nextLine) &&
    (lineLength >= 45 || AWAITS_FIGURE.test(text.slice(Math.max(0, after - 12), after)));
  if (!afterBlankLine && figure && /[\p{Ll}:)]$/u.test(before)) return 'wrap';
  if (ENDS_LINE.test(before)) return 'break';
  if (afterBlankLine) return lower && width > 0 && lineLength > width * 0.75 ? 'wrap' : 'break';
  if (lower) return 'wrap';
  if (/[,(\-/]$/.test(before)) return 'wrap';
  if (width === 0 || STARTS_ITEM.test(nextLine)) return 'break';
  // The last item of a list is complete with its rate, however long it is.
  const endsItem = before.endsWith('%') && STARTS_ITEM.test(text.slice(after - lineLength - 1, after));
  if (endsItem && /^\p{Lu}\p{Ll}/u.test(nextLine)) return 'break';
  // A heading in capitals ends where the text begins.
  if (/^\p{Lu}\p{Ll}/u.test(nextLine) && isCapitals(text.slice(after - lineLength - 1, after)))
    return 'break';
  return lineLength >= width * 0.72 ? 'wrap' : 'break';
}
