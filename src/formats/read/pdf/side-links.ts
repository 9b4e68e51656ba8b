// A printed web page can have a column of links beside its article, or a link between its paragraphs. Their headlines
// would mix into its lines, with figures of other places and times.
import type { Glyph, Rule } from './glyphs.ts';
import { type Line, lineText, toLines } from './lines.ts';

/** Of the page's width: how far a side column reaches in from the edge. */
const SIDE = 0.42;
const FEWEST_LINKS = 3;
const MAX_LINKS = 500;
/** Little but a heading and dates is outside the links. */
const LEAST_LINKED = 0.6;
const LEAST_ALIGNED = 0.8;
/** In points: the room for the column's heading, and the least gap beside the article. */
const HEADING = 40;
const GUTTER = 6;

const holds = ({ x1, x2, y1, y2 }: Rule, { x, y, width }: Glyph): boolean =>
  x + width > x1 && x < x2 && y >= y1 && y <= y2;

/** Cells share a baseline with the rest of their row, or are centered beside it; headlines do so only by chance. */
const isTableColumn = (column: Glyph[], left: Glyph[]): boolean => {
  const [lines, others] = [toLines(column), toLines(left)];
  const level = lines.filter(({ y }) => others.some((other) => Math.abs(other.y - y) < 1));
  const rows = others.filter(({ segments }) => segments.length > 1);
  const besideRows = lines.filter(({ y, size }) =>
    rows.some((row) => Math.abs(row.size - size) < 0.1 && Math.abs(row.y - y) < size * 1.5),
  );
  return new Set([...level, ...besideRows]).size >= lines.length * LEAST_ALIGNED;
};

const dropColumn = (glyphs: Glyph[], links: readonly Rule[]): Glyph[] => {
  const box = {
    x1: Math.min(...links.map(({ x1 }) => x1)),
    x2: Math.max(...links.map(({ x2 }) => x2)),
    y1: Math.min(...links.map(({ y1 }) => y1)),
    y2: Math.max(...links.map(({ y2 }) => y2)),
  };
  const isClear = (area: Rule) => {
    const wider = { ...area, x1: area.x1 - GUTTER, x2: area.x2 + GUTTER };
    return glyphs.every((glyph) => holds(wider, glyph) === holds(area, glyph));
  };
  const inside = glyphs.filter((glyph) => holds(box, glyph));
  const linked = inside.filter((glyph) => links.some((link) => holds(link, glyph)));
  if (linked.length < inside.length * LEAST_LINKED) return glyphs;
  const left = glyphs.filter(({ x }) => x < box.x1 - GUTTER);
  if (isTableColumn(inside, left)) return glyphs;
  const column = [{ ...box, y1: box.y1 - HEADING }, box].find(isClear);
  return column ? glyphs.filter((glyph) => !holds(column, glyph)) : glyphs;
};

/** Only the right side is searched: links on the left can be the names in the rows of a table. */
export const dropSideLinks = (glyphs: Glyph[], links: readonly Rule[], width: number): Glyph[] => {
  const beside = links.slice(0, MAX_LINKS).filter(({ x1 }) => x1 > width * (1 - SIDE));
  // Headlines are wider than linked figures.
  const isColumn = (stack: Rule[]) =>
    stack.filter(({ x1, x2 }) => x2 - x1 > width * 0.14).length >= FEWEST_LINKS;
  return [...Map.groupBy(beside, ({ x1 }) => Math.round(x1)).values()]
    .filter(isColumn)
    .reduce(dropColumn, glyphs);
};

const HEADLINE = /^\p{Lu}(?:\S* ){4,}\S*[^.:;,]$/u;

/** A link that is a paragraph of its own, after a sentence. The page's own headline follows none, or is larger. */
export const dropLoneLinks = (glyphs: Glyph[], links: readonly Rule[]): Glyph[] => {
  if (links.length === 0 || links.length > MAX_LINKS) return glyphs;
  const lines = toLines(glyphs);
  const linkOf = ({ y, size, segments: [only, second] }: Line) =>
    only && !second
      ? links.find(({ x1, x2, y1, y2 }) => y >= y1 && y <= y2 && x1 < only.x1 + size && x2 > only.x2 - size)
      : undefined;
  const lone = lines.flatMap((above, i) => {
    if (!/\.["”]?$/.test(lineText(above)) || linkOf(above)) return [];
    let end = i + 1;
    while (end < lines.length && linkOf(lines[end] as Line)) end++;
    const [linked, below] = [lines.slice(i + 1, end), lines[end]];
    const isLone =
      HEADLINE.test(linked.map(lineText).join(' ')) &&
      linked.every(({ size }) => size <= above.size * 1.1) &&
      below?.segments.length === 1 &&
      /^["“]?\p{Lu}/u.test(lineText(below));
    return isLone ? linked.flatMap((line) => linkOf(line) ?? []) : [];
  });
  return glyphs.filter((glyph) => !lone.some((link) => holds(link, glyph)));
};
