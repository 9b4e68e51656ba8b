// Orders the lines of a page for reading. Text side by side (two columns, the halves of an official header, the
// signature next to the recipients) is read left column first; lines that align in three or more columns are a table.
import { findAlignedTables } from './aligned-tables.ts';
import type { PdfPage } from './glyphs.ts';
import { type Line, lineText, type Segment, toLines } from './lines.ts';
import { dropWatermark } from './overprints.ts';
import { findRuledTables } from './ruled-tables.ts';
import { dropLoneLinks, dropSideLinks } from './side-links.ts';

/** Left and right edge of a column's lines, and the distance between them. */
export type Column = { left: number; right: number; pitch: number; isJustified?: boolean };
export type TextLine = {
  kind: 'line';
  text: string;
  marks: string[];
  x1: number;
  x2: number;
  y: number;
  size: number;
  column: Column;
  isPlain: boolean;
};
export type PageItem = TextLine | { kind: 'table'; rows: string[][]; y: number; xs?: number[] };

type Gutter = { from: number; to: number };

const MIN_GUTTER = 0.9;

const narrow = (gutter: Gutter, line: Line): Gutter | null => {
  let { from, to } = gutter;
  for (const segment of line.segments) {
    const middle = (from + to) / 2;
    if (segment.x2 <= middle) from = Math.max(from, segment.x2);
    else if (segment.x1 >= middle) to = Math.min(to, segment.x1);
    else if (segment.x2 - from < to - segment.x1) from = Math.max(from, segment.x2);
    else to = Math.min(to, segment.x1);
  }
  const isClear = line.segments.every((segment) => segment.x2 <= from + 0.1 || segment.x1 >= to - 0.1);
  return isClear && to - from >= line.size * MIN_GUTTER ? { from, to } : null;
};

/** The gap between the first two segments, or between a line and a neighbour that overlaps it in height. */
const startGutter = (line: Line, next: Line | undefined): Gutter | null => {
  const [a, b] = line.segments;
  if (a && b) return { from: a.x2, to: b.x1 };
  const c = next?.segments[0];
  if (!a || !c || !next || next.y - line.y > line.size * 0.95 || next.segments.length > 1) return null;
  if (a.x2 + line.size < c.x1) return { from: a.x2, to: c.x1 };
  return c.x2 + line.size < a.x1 ? { from: c.x2, to: a.x1 } : null;
};

/** A centered title ends the columns above it. */
const isCentered = (line: Line, before: Line, center: number): boolean => {
  const [only] = line.segments;
  if (!only || line.segments.length > 1 || line.y - before.y < line.size) return false;
  return Math.abs((only.x1 + only.x2) / 2 - center) < line.size;
};

/** How many lines from `start` keep one gutter free. */
const runLength = (
  lines: Line[],
  start: number,
  center: number,
): { length: number; gutter: Gutter } | null => {
  const first = lines[start] as Line;
  let gutter = startGutter(first, lines[start + 1]);
  if (!gutter) return null;
  let length = 0;
  let isTwoSided = false;
  for (let i = start; i < lines.length; i++) {
    const line = lines[i] as Line;
    const before = lines[i - 1];
    if (i > start && before && (line.y - before.y > line.size * 4 || isCentered(line, before, center))) break;
    const next = narrow(gutter, line);
    if (!next) break;
    gutter = next;
    length++;
    const middle = (gutter.from + gutter.to) / 2;
    isTwoSided ||= line.segments.some((segment) => segment.x1 > middle);
  }
  return isTwoSided && length > 0 ? { length, gutter } : null;
};

/** A table of words; those of figures are found before. */
const asTable = (run: Line[]): string[][] | null => {
  const wide = run.filter((line) => line.segments.length >= 3);
  if (wide.length < 2 || wide.length < run.length * 0.5) return null;
  const columns: Segment[] = [];
  for (const segment of wide.flatMap((line) => line.segments)) {
    const column = columns.find((other) => segment.x1 < other.x2 && other.x1 < segment.x2);
    if (column)
      Object.assign(column, { x1: Math.min(column.x1, segment.x1), x2: Math.max(column.x2, segment.x2) });
    else columns.push({ ...segment });
  }
  columns.sort((a, b) => a.x1 - b.x1);
  return run.map((line) => {
    const row = columns.map(() => '');
    for (const segment of line.segments) {
      const at = Math.max(
        0,
        columns.findIndex((column) => segment.x1 < column.x2 && column.x1 < segment.x2),
      );
      row[at] = row[at] ? `${row[at]} ${segment.text}` : segment.text;
    }
    return row;
  });
};

type Side = { y: number; size: number; segment: Segment };

export const percentile = (values: number[], share: number): number => {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))] ?? 0;
};

/** The left edge is where most lines begin; a heading may begin elsewhere. */
export const commonest = (values: number[]): number => {
  const counts = new Map<number, number>();
  for (const value of values) counts.set(Math.round(value), (counts.get(Math.round(value)) ?? 0) + 1);
  return [...counts].sort((a, b) => b[1] - a[1] || a[0] - b[0])[0]?.[0] ?? 0;
};

const toColumn = (sides: Side[], isPlain: boolean): TextLine[] => {
  const steps = sides.slice(1).map((side, i) => (side.y - (sides[i] as Side).y) / side.size);
  const column: Column = {
    left: commonest(sides.map((side) => side.segment.x1)),
    right: percentile(
      sides.map((side) => side.segment.x2),
      0.9,
    ),
    pitch:
      percentile(
        steps.filter((step) => step > 0.8 && step < 2.2),
        0.25,
      ) || 1.3,
  };
  return sides.map(({ y, size, segment }) => ({
    kind: 'line',
    text: segment.text,
    marks: segment.marks,
    x1: segment.x1,
    x2: segment.x2,
    y,
    size,
    column,
    isPlain,
  }));
};

/** An entry of a table of contents, which only repeats the headings. */
const CONTENTS_ENTRY = /(?:\.\s?){6,}\s*\d{1,4}$/;

const joinSegments = (line: Line): Side => ({
  y: line.y,
  size: line.size,
  segment: {
    x1: line.segments[0]?.x1 ?? 0,
    x2: line.segments.at(-1)?.x2 ?? 0,
    text: line.segments.map((segment) => segment.text).join(' '),
    marks: line.segments.flatMap(({ marks }) => marks),
  },
});

export const layOutPage = (page: PdfPage): PageItem[] => {
  const { tables, rest } = findRuledTables({ ...page, glyphs: dropWatermark(page.glyphs) });
  const { links = [] } = page;
  const glyphs = dropLoneLinks(dropSideLinks(rest, links, page.width), links);
  const linesOf = (isTable: boolean) =>
    toLines(glyphs, isTable).filter((line) => !CONTENTS_ENTRY.test(lineText(line)));
  const all = linesOf(false);
  const aligned = findAlignedTables(linesOf(true), page.rules, tables);
  const lines = all.filter((_, i) => aligned.every(({ from, to }) => i < from || i >= to));
  const edges = all.flatMap((line) => line.segments);
  const center =
    (Math.min(...edges.map((segment) => segment.x1)) + Math.max(...edges.map((segment) => segment.x2))) / 2;
  const items: PageItem[] = tables.map((table) => ({
    kind: 'table',
    rows: [...table.rows, ...(aligned.find(({ below }) => below === table)?.rows ?? [])],
    y: table.y1,
    xs: table.xs,
  }));
  for (const { from, rows, below } of aligned)
    if (!below) items.push({ kind: 'table', rows, y: all[from]?.y ?? 0 });
  const plain: Side[] = [];
  for (let i = 0; i < lines.length;) {
    const line = lines[i] as Line;
    const run = runLength(lines, i, center);
    if (!run) {
      plain.push(joinSegments(line));
      i++;
      continue;
    }
    const inRun = lines.slice(i, i + run.length);
    const rows = asTable(inRun);
    if (rows) items.push({ kind: 'table', rows, y: line.y });
    else {
      const middle = (run.gutter.from + run.gutter.to) / 2;
      const sides = inRun.flatMap(({ y, size, segments }) =>
        segments.map((segment) => ({ y, size, segment })),
      );
      for (const isLeft of [true, false]) {
        const side = sides.filter(({ segment }) => segment.x1 < middle === isLeft);
        // Both sides sort where the run begins, left before right.
        items.push(...toColumn(side, false).map((one) => ({ ...one, order: line.y + (isLeft ? 0 : 0.001) })));
      }
    }
    i += run.length;
  }
  items.push(...toColumn(plain, true));
  const orderOf = (item: PageItem): number => ('order' in item ? (item.order as number) : item.y);
  return items.sort((a, b) => orderOf(a) - orderOf(b));
};
