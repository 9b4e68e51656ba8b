// First layer: the text as later layers want it, with a way back to the source. NFC, one kind of space, dash and digit,
// page numbers blanked, missing diacritics restored, opening connectives removed, synonyms replaced. It never changes a
// figure; the source stays what is quoted.

import { toHalfWidth } from '../../../kernel/folding.ts';
import { type Adjustments, findAdjustments, rewordAdjustments } from './adjustments.ts';
import { findConnectives, turnsAway } from './connectives.ts';
import { findCredit } from './credit.ts';
import { restoreHeadlineCase } from './headline-case.ts';
import { restoreLines } from './lost-lines.ts';
import { findLostVowels } from './lost-vowels.ts';
import { findMarkdown } from './markdown.ts';
import { findPastedFootnotes } from './pasted-footnotes.ts';
import { findQuotedTargets } from './quoted-targets.ts';
import { restoreDiacritics } from './restore-diacritics.ts';
import { findReviewedTargets, type ReviewedTarget } from './reviewed-targets.ts';
import { isRevision, listRevisionSteps } from './revisions/index.ts';
import { findGaps, SHORTEST_PAGE } from './spacing.ts';
import { byStart, countBefore, type Replacement, type Spanned } from './spans.ts';
import { findStamps } from './stamps.ts';
import { findSynonyms } from './synonyms/index.ts';
import { findPageParts } from './web-page/index.ts';

/** Normalised text, and for each of its UTF-16 units the offset in the source (null: the same offset). */
export type MappedText = { text: string; source: string; map: Int32Array | null };
type ReviewedPlan = ReviewedTarget['plan'];
type Synonyms = ReadonlyMap<number, { usual: string; written: string }>;
export type NormalText = MappedText & {
  /** The replaced words, by their offset in `text`. */
  synonyms: Synonyms;
  /** The offsets in the source after each removed connective that turns to another subject. */
  turns: ReadonlySet<number>;
  /** With offsets in the source. */
  adjustments: Adjustments;
  /** The name of a newspaper that was removed before the lead. */
  credit: string | undefined;
  /** The document corrects or updates the figures of another. */
  isRevising: boolean;
  /** In the source: the plans that stand before their results. */
  reviewedPlans: readonly ReviewedPlan[];
  /** What was removed as a part of a web page, one part on each line. */
  pageParts: MappedText;
};

const DASHES = /[\u2010-\u2015\u2212\uFE63\uFF0D]/g;
const SPACES = /[\u00A0\u1680\u2000-\u200A\u202F\u205F\u3000\r\f\v]/g;
/** Ends of lines in old Macintosh files, in text copied from Word, and in Unicode. */
const LINE_ENDS = /\r(?!\n)|[\v\u0085\u2028\u2029]/g;
/** "4 100,5": a space that does not break between groups of digits, or any after a word that leads to one figure. */
const SPACED_THOUSANDS =
  /(?<![\d.,/])\d{1,3}(?:[\u00A0\u2009\u202F]\d{3})+(?!\d)|(?<=(?:(?<![A-Za-zÀ-ỹ])(?:đạt|là|khoảng|hơn|trên|gần|ước|được|lên|cho|có|đón|thêm|tăng|giảm)|[A-Za-zÀ-ỹ]:) )\d{1,3}(?: \d{3})+(?=(?:,\d+)? (?:nghìn|triệu|tỷ|tỉ|đồng|tấn|ha|người|hộ|lượt|lao động)(?![A-Za-zÀ-ỹ]))/gu;
/** "0,3%o": keyboards have no sign for per mille. */
const TYPED_PER_MILLE = /%[o0](?![A-Za-zÀ-ỹ\d]|[.,]\d)/gu;
/** Signs that look like others: Word's PDF export writes "ƣ" for "ư", and some keyboards the Icelandic "Ð" for "Đ". */
const MEANT: Record<string, string> = {
  '\u2044': '/',
  '\u2215': '/',
  '\u01A3': 'ư',
  '\u01A2': 'Ư',
  '\u00D0': 'Đ',
  '≧': '≥',
  '⩾': '≥',
  '≦': '≤',
  '⩽': '≤',
};
const LOOK_ALIKE = /[\u2044\u2215\u01A2\u01A3\u00D0≧⩾≦⩽]/g;
const NEEDS_MAP = /[\u0300-\u036F\u00AD\u200B-\u200D\u2060\uFEFF]/;
const INVISIBLE = /[\u00AD\u200B-\u200D\u2060\uFEFF]/;
const COMBINING = /[\u0300-\u036F]/;
/** A base letter never carries more marks than this in Vietnamese (two); a longer run is rubbish and is cut. */
const MAX_MARKS = 4;

/** Lines holding a page number only ("12", "- 12 -", "Trang 3/10"). */
const PAGE_NUMBER =
  /^[ \t]*(?:-[ ]?\d{1,3}[ ]?-|(?:Trang|trang|Page)[ ]\d{1,3}(?:\/\d{1,3})?|\d{1,3}\/\d{1,3}|\d{1,3})[ \t]*$/;

/** "kế họach", "tòan tỉnh": older keyboards leave the tone on the first vowel when a final letter follows. */
const EARLY_TONE = /[òóỏõọ][aăe](?=(?:ch?|n[gh]?|[imty])(?![A-Za-zÀ-ỹ]))/gu;
const withToneOnSecond = (vowels: string): string =>
  `o${vowels.slice(1)}${vowels.normalize('NFD').charAt(1)}`.normalize('NFC');

/** "quí I", "qui mô", "Quĩ Vì người nghèo". A person or a town named Quí or Qui keeps the spelling. */
const OLD_I =
  /(qu|Qu(?=ĩ|i mô|í (?:[1-4]|I{1,3}|IV|trước|sau|này)(?![A-Za-zÀ-ỹ\d])))([iíĩ])(?![A-Za-zÀ-ỹ])/gu;

/** Some provinces write their own level with a capital: "toàn Tỉnh", "của Huyện". Before a name it stays. */
const CAPITAL_LEVEL =
  /(?<=(?:[Tt]oàn|(?<!chuẩn )của|bàn|[Tt]rong|[Cc]ả) )(?:Tỉnh|Huyện|Quận|Thành phố|Thị xã|Xã|Phường)(?=[,.;:)]| (?!ủy|uỷ|đoàn|đội|hội)\p{Ll})/gu;

/** "cùng kì", "đăng kí", "xử lí", "kĩ thuật": the spelling of schoolbooks. */
const SHORT_I = / (?:k[ìíĩỉ]|lí)(?![A-Za-zÀ-ỹ])/gu;
const withY = (word: string): string => word.normalize('NFD').replace('i', 'y').normalize('NFC');

const simplify = (text: string): string =>
  restoreDiacritics(
    blankPageNumbers(
      toHalfWidth(text)
        .replace(LINE_ENDS, '\n')
        .replace(SPACED_THOUSANDS, (figure) => figure.replace(/\s/g, '.'))
        .replace(DASHES, '-')
        .replace(SHORT_I, withY)
        .replace(OLD_I, (_, start: string, vowel: string) => start + withY(vowel))
        .replace(CAPITAL_LEVEL, (level) => level.toLowerCase())
        .replace(EARLY_TONE, withToneOnSecond)
        .replace(TYPED_PER_MILLE, '‰ ')
        .replace(SPACES, ' ')
        .replace(LOOK_ALIKE, (sign) => MEANT[sign] ?? sign),
    ),
  );

/** The document's own words, with composed diacritics, even spaces and one line for each paragraph, and without its web page. */
export function reflow(source: string): MappedText & Pick<NormalText, 'pageParts'> {
  const composed = compose(source);
  const spelled = replaceSpans(composed, findLostVowels(composed.text));
  const plain = replaceSpans(spelled, findMarkdown(spelled.text));
  const unstamped = replaceSpans(plain, findStamps(plain.text));
  const noted = replaceSpans(unstamped, findPastedFootnotes(unstamped.text));
  const text = restoreLines(noted.text);
  const page = replaceSpans({ ...noted, text }, findGaps(text));
  const parts = findPageParts(page.text);
  return { ...replaceSpans(page, parts), pageParts: keepSpans(page, parts) };
}

export function normalise(source: string, home?: string): NormalText {
  const { text, map, pageParts } = reflow(source);
  const credited = { text: simplify(restoreHeadlineCase(text, home)), source, map };
  const credit = findCredit(credited.text);
  const tabbed = replaceSpans(credited, credit ? [credit] : []);
  const quoted = findQuotedTargets(tabbed.text);
  const simple = replaceSpans(tabbed, quoted.replacements);
  const connectives = findConnectives(simple.text);
  const turns = connectives
    .filter(({ start, end, text: kept }) => kept === '' && turnsAway(simple.text.slice(start, end)))
    .map(({ end }) => toSource(simple, end));
  const isRevising = isRevision(simple.text);
  const plain = listRevisionSteps(isRevising).reduce(
    (mapped, find) => replaceSpans(mapped, find(mapped.text)),
    replaceSpans(simple, connectives),
  );
  const adjustments = findAdjustments(plain.text);
  const reviewed = findReviewedTargets(plain.text);
  const reworded = [
    ...rewordAdjustments(plain.text, adjustments),
    ...reviewed.flatMap((one) => one.replacements),
  ];
  const inSource = (span: Spanned) => spanInSource(plain, span);
  return {
    ...replaceSynonyms(plain, findSynonyms(plain.text, reworded)),
    turns: new Set(turns),
    credit: credit && credited.text.slice(credit.start, credit.end),
    isRevising,
    pageParts,
    adjustments: {
      decisions: adjustments.decisions.map(inSource),
      passages: adjustments.passages.map(inSource),
    },
    reviewedPlans: mergePlans(
      quoted.plans.map((cell) => ({ ...spanInSource(tabbed, cell), isAdjusted: false })),
      reviewed.map(({ plan }) => ({ ...plan, ...inSource(plan) })),
    ),
  };
}

const spanInSource = (mapped: MappedText, { start, end }: Spanned): Spanned => ({
  start: toSource(mapped, start),
  end: toSource(mapped, end),
});

/** A cell takes the place of the plans that were found within it. */
const mergePlans = (cells: ReviewedPlan[], items: ReviewedPlan[]): ReviewedPlan[] =>
  [
    ...cells,
    ...items.filter(({ start }) => start >= (cells[countBefore(cells, start + 1) - 1]?.end ?? 0)),
  ].sort(byStart);

function replaceSynonyms(
  mapped: MappedText,
  found: readonly Replacement[],
): MappedText & { synonyms: Synonyms } {
  const synonyms = new Map<number, { usual: string; written: string }>();
  let shift = 0;
  for (const { start, end, text } of found) {
    synonyms.set(start + shift, { usual: text, written: mapped.text.slice(start, end) });
    shift += text.length - (end - start);
  }
  return { ...replaceSpans(mapped, found), synonyms };
}

/** Each offset within a replacement maps to the start of what it replaces. */
function replaceSpans(mapped: MappedText, spans: readonly Replacement[]): MappedText {
  if (spans.length === 0) return mapped;
  const map = new Int32Array(spans.reduce((sum, { text }) => sum + text.length, mapped.text.length + 1));
  const parts: string[] = [];
  let length = 0;
  let from = 0;
  for (const { start, end, text } of [...spans, { start: mapped.text.length, end: 0, text: '' }]) {
    for (let at = from; at < start + text.length; at++) map[length++] = toSource(mapped, Math.min(at, start));
    parts.push(mapped.text.slice(from, start), text);
    from = end;
  }
  map[length] = mapped.source.length;
  return { text: parts.join(''), source: mapped.source, map: map.subarray(0, length + 1) };
}

/** A line break takes the place of the text between the spans. */
function keepSpans(mapped: MappedText, spans: readonly Spanned[]): MappedText {
  if (spans.length === 0) return { text: '', source: mapped.source, map: null };
  const ends = [...spans.map(({ start }) => start), mapped.text.length];
  return replaceSpans(
    mapped,
    ends.map((end, i) => ({ start: spans[i - 1]?.end ?? 0, end, text: '\n' })),
  );
}

function compose(source: string): MappedText {
  if (!NEEDS_MAP.test(source)) return { text: source, source, map: null };
  const out: string[] = [];
  const map = new Int32Array(source.length + 1);
  let length = 0;
  for (let i = 0; i < source.length;) {
    const at = i;
    let cluster = source[i++] ?? '';
    let marks = 0;
    while (i < source.length && COMBINING.test(source.charAt(i))) {
      if (marks++ < MAX_MARKS) cluster += source[i];
      i++;
    }
    if (INVISIBLE.test(cluster.charAt(0))) continue;
    const composed = marks > 0 ? cluster.normalize('NFC') : cluster;
    for (let k = 0; k < composed.length && length < source.length; k++) map[length++] = at;
    out.push(composed);
  }
  map[length] = source.length;
  const text = out.join('').slice(0, length);
  return { text, source, map: map.subarray(0, length + 1) };
}

/** The source offset of a normalised offset. */
export const toSource = (normal: MappedText, offset: number): number =>
  normal.map === null
    ? offset
    : (normal.map[Math.min(offset, normal.map.length - 1)] ?? normal.source.length);

/**
 * Replaces page numbers on their own line by spaces of the same length, so that offsets stay valid. Inside a sentence
 * the surrounding line breaks are replaced too.
 */
function blankPageNumbers(text: string): string {
  if (!/\n[ \t]*(?:-|Trang|trang|Page|\d{1,3})/.test(text)) return text;
  const lines = text.split('\n');
  let changed = false;
  for (let i = 1; i < lines.length - 1; i++) {
    const line = lines[i] ?? '';
    if (line.length > 20 || !PAGE_NUMBER.test(line)) continue;
    if (line.includes('\t')) continue;
    // a lone number between filled lines of a list or a table cell is content; page breaks have blank lines around
    if (lines[i - 1]?.trim() !== '' && lines[i + 1]?.trim() !== '' && !/[-T]/.test(line.trim()[0] ?? ''))
      continue;
    if (/^\s*\d+\s*$/.test(line) && isAmongFigures(lines, i)) continue;
    lines[i] = ' '.repeat(line.length);
    changed = true;
  }
  return changed ? lines.join('\n') : text;
}

const isAmongFigures = (lines: readonly string[], at: number): boolean =>
  lines
    .slice(Math.max(0, at - SHORTEST_PAGE), at + SHORTEST_PAGE + 1)
    .filter((line) => line.length < 20 && /^\s*\d[\d.,]*\s*$/.test(line)).length > 1;
