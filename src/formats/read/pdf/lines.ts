// Glyphs → lines of text. A line falls into segments where it leaves more room than a stretched space would.
import { raisedText } from '../raised.ts';
import { withPlainMarker } from './bullets.ts';
import type { Glyph } from './glyphs.ts';
import { findGutter, NARROWEST_GUTTER } from './gutter.ts';
import { fillBlanks, type GlyphRow } from './overprints.ts';

/** `marks`: the numbers of the footnotes that it refers to, which are left out of its text. */
export type Segment = { x1: number; x2: number; text: string; marks: string[] };
export type Line = { y: number; size: number; segments: Segment[] };

const isBlank = (text: string) => /^[\s\u00a0]*$/.test(text);
/** In ems: more than this between two letters is a space; more than that starts a segment. */
const SPACE_GAP = 0.24;
/** For pages set without space characters, as TeX does. */
const TIGHT_SPACE_GAP = 0.12;
const SEGMENT_GAP = 2.2;
/** The cells of a table can be nearer to each other. Some producers end each with a space. */
const CELL_GAP = { bare: 0.5, spaced: 0.85 };

type Base = { y: number; size: number };
/** Smaller than the line and above its foot: the mark of a note, or a power. */
const isRaised = (glyph: Glyph, line: Base): boolean =>
  glyph.size < line.size * 0.8 && line.y - glyph.y > line.size * 0.15;

/** The number that opens a footnote is its text, and no mark. */
const isMark = ({ text }: Segment, glyph: Glyph): boolean =>
  !/^[([]?\d{0,2}$/.test(text) && raisedText(text, glyph.text) === '';

const toSegments = (
  glyphs: Glyph[],
  line: Base,
  spaceGap: number,
  isTable: boolean,
  gutter = -1,
): Segment[] => {
  const segments: Segment[] = [];
  let last: Glyph | undefined;
  let mark: Glyph | undefined;
  let spaced = false;
  for (const glyph of glyphs.sort((a, b) => a.x - b.x)) {
    if (isBlank(glyph.text)) {
      spaced = true;
      continue;
    }
    // Bold made by drawing twice.
    if (last && last.text === glyph.text && glyph.x - last.x < glyph.size * 0.12) continue;
    const gap = last ? glyph.x - (last.x + last.width) : 0;
    const segment = segments.at(-1);
    const crossesGutter = glyph.x > gutter && glyph.x - gap < gutter;
    const inProse = crossesGutter ? NARROWEST_GUTTER : SEGMENT_GAP;
    const widest = isTable ? CELL_GAP[spaced ? 'spaced' : 'bare'] : inProse;
    if (!segment || gap > glyph.size * widest)
      segments.push({ x1: glyph.x, x2: glyph.x + glyph.width, text: glyph.text, marks: [] });
    else if (isRaised(glyph, line) && isMark(segment, glyph)) {
      const goesOn = mark !== undefined && glyph.x - (mark.x + mark.width) < glyph.size * spaceGap;
      segment.marks.push((goesOn ? segment.marks.pop() : '') + glyph.text);
      mark = glyph;
      // The mark takes the room of letters, and is no space.
      if (last) last = { ...last, width: glyph.x + glyph.width - last.x };
      segment.x2 = Math.max(segment.x2, glyph.x + glyph.width);
      continue;
    } else {
      segment.text += (spaced || gap > glyph.size * spaceGap ? ' ' : '') + glyph.text;
      segment.x2 = Math.max(segment.x2, glyph.x + glyph.width);
    }
    last = glyph;
    mark = undefined;
    spaced = false;
  }
  return segments;
};

const MARKER = /^(?:[-–+•\uf020-\uf0ff]|\(?(?:\d{1,2}(?:\.\d{1,2})*|[a-zđ]|[IVX]{1,5})[.)])$/u;
const WIDEST_TAB = 4;

/** The tab after the number of a paragraph opens no second column. */
const joinMarker = (segments: Segment[], size: number): Segment[] => {
  const [marker, rest, third] = segments;
  if (!marker || !rest || third || !MARKER.test(marker.text)) return segments;
  const isItem = rest.x1 - marker.x2 < size * WIDEST_TAB && /\p{L}/u.test(rest.text);
  return isItem ? [{ ...rest, x1: marker.x1, text: `${marker.text} ${rest.text}` }] : segments;
};

const median = (values: number[]): number => values.sort((a, b) => a - b)[values.length >> 1] ?? 0;

/** `isTable`: the segments are those that cells would be. The lines are the same. */
export const toLines = (glyphs: Glyph[], isTable = false): Line[] => {
  const spaceGap =
    glyphs.length > 40 && !glyphs.some((glyph) => isBlank(glyph.text)) ? TIGHT_SPACE_GAP : SPACE_GAP;
  const lines: GlyphRow[] = [];
  for (const glyph of [...glyphs].sort((a, b) => a.y - b.y)) {
    const line = lines.at(-1);
    if (line && glyph.y - line.y < Math.max(line.size, glyph.size) * 0.45) {
      line.glyphs.push(glyph);
      // The baseline is that of the largest letters, not of a superscript.
      if (glyph.size > line.size * 1.1) Object.assign(line, { y: glyph.y, size: glyph.size });
    } else lines.push({ y: glyph.y, size: glyph.size, glyphs: [glyph] });
  }
  const gutter = isTable ? undefined : findGutter(lines.map((line) => line.glyphs));
  return fillBlanks(lines)
    .map((line) => {
      const segments = toSegments(line.glyphs, line, spaceGap, isTable, gutter);
      return {
        y: line.y,
        size: median(line.glyphs.map((glyph) => glyph.size)),
        segments: (isTable ? segments : joinMarker(segments, line.size)).map((segment) => ({
          ...segment,
          text: withPlainMarker(segment.text),
        })),
      };
    })
    .filter((line) => line.segments.length > 0);
};

export const lineText = (line: Line): string => line.segments.map((segment) => segment.text).join(' ');
