// Text that is added to a finished page: a watermark, and the number and day that electronic signing fills in.
import type { Glyph } from './glyphs.ts';

/** Of the usual size of the page's text. */
const SMALLEST_WATERMARK = 2.5;
/** In ems. */
const CAPITAL_HEIGHT = 0.65;
const FEWEST_COVERED = 5;
const MOST_LARGE_GLYPHS = 200;

const covers = (large: Glyph, { x, y, width }: Glyph): boolean =>
  x > large.x &&
  x + width < large.x + large.width &&
  y < large.y &&
  y > large.y - large.size * CAPITAL_HEIGHT;

/** Large words that lie over the text. A title has its own room, and large figures are content. */
export const dropWatermark = (glyphs: Glyph[]): Glyph[] => {
  const usual = Float32Array.from(glyphs, ({ size }) => size).sort()[glyphs.length >> 1] ?? 0;
  const isLarge = ({ size }: Glyph) => size >= usual * SMALLEST_WATERMARK;
  const large = glyphs.filter(isLarge);
  if (large.length === 0 || large.length > MOST_LARGE_GLYPHS) return glyphs;
  const small = glyphs.filter((glyph) => !isLarge(glyph));
  const isWatermark = (row: Glyph[]) =>
    row.length > 1 &&
    !row.some(({ text }) => /\d/.test(text)) &&
    small.filter((glyph) => row.some((letter) => covers(letter, glyph))).length >= FEWEST_COVERED;
  const marks = new Set(
    [...Map.groupBy(large, ({ y }) => Math.round(y)).values()].filter(isWatermark).flat(),
  );
  return glyphs.filter((glyph) => !marks.has(glyph));
};

export type GlyphRow = { y: number; size: number; glyphs: Glyph[] };

/** Without spaces. */
const HAS_BLANK = /Số:?\/|ngàytháng|thángnăm/u;
/** In ems. */
const FARTHEST_ENTRY = 0.9;
/** More than a number and a date have. Each digit is compared with each glyph of its row. */
const MOST_DIGITS = 24;

const isSpace = ({ text }: Glyph): boolean => text.trim() === '';
const overlaps = (a: Glyph, b: Glyph): boolean =>
  Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x) > Math.min(a.width, b.width) / 3;

const hasBlankFor = (row: GlyphRow, y: number, digits: readonly Glyph[]): boolean => {
  if (Math.abs(row.y - y) > row.size * FARTHEST_ENTRY) return false;
  const printed = row.glyphs.filter((glyph) => !isSpace(glyph)).sort((a, b) => a.x - b.x);
  return (
    HAS_BLANK.test(
      printed
        .map(({ text }) => text)
        .join('')
        .normalize(),
    ) && !printed.some((glyph) => digits.some((digit) => overlaps(glyph, digit)))
  );
};

/** A row of digits just above or below the blanks of a letterhead joins that row. */
export const fillBlanks = (rows: GlyphRow[]): GlyphRow[] =>
  rows.filter((entry, i) => {
    if (!entry.glyphs.every(({ text }) => /^[\d\s]*$/.test(text))) return true;
    const typed = entry.glyphs.filter((glyph) => !isSpace(glyph));
    if (typed.length > MOST_DIGITS) return true;
    const row = [rows[i + 1], rows[i - 1]].find((other) => other && hasBlankFor(other, entry.y, typed));
    if (!row) return true;
    const digits = typed.map((digit) => ({ ...digit, y: row.y }));
    row.glyphs = [
      ...row.glyphs.filter((glyph) => !isSpace(glyph) || !digits.some((digit) => overlaps(glyph, digit))),
      ...digits,
    ];
    return false;
  });
