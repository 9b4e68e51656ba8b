// Finds the strip between two columns of running text, which can be narrower than the gap that starts a segment.
import type { Glyph } from './glyphs.ts';

/** In ems. */
export const NARROWEST_GUTTER = 0.9;
const NARROWEST_COLUMN = 12;
/** The width of the shorter side, of that of the longer one. */
const LEAST_BALANCE = 0.75;
const FEWEST_LINES = 3;

type Strip = { from: number; to: number };

/** The only wide gap of a line, between sides of about equal length. The row of a table has several, or a short cell. */
const findMiddleGap = (line: readonly Glyph[]): Strip | undefined => {
  const glyphs = line.filter(({ text }) => text.trim() !== '').sort((a, b) => a.x - b.x);
  const [first, last] = [glyphs[0], glyphs.at(-1)];
  if (!first || !last) return undefined;
  const gaps: Strip[] = [];
  let from = first.x;
  for (const { x, width, size } of glyphs) {
    if (x - from >= size * NARROWEST_GUTTER) gaps.push({ from, to: x });
    from = x + width;
  }
  const [gap] = gaps;
  if (!gap || gaps.length > 1) return undefined;
  const sides = [gap.from - first.x, from - gap.to];
  const shortest = Math.max(first.size * NARROWEST_COLUMN, Math.max(...sides) * LEAST_BALANCE);
  return Math.min(...sides) >= shortest ? gap : undefined;
};

/** A position within the strip: just before the edge where the lines of the right column begin. */
export const findGutter = (lines: readonly (readonly Glyph[])[]): number | undefined => {
  const gaps = lines.flatMap((line) => findMiddleGap(line) ?? []);
  const positions = [...new Set(gaps.map(({ to }) => Math.round(to) - 2))];
  const starts = Float64Array.from(gaps, ({ from }) => from).sort();
  const ends = Float64Array.from(gaps, ({ to }) => to).sort();
  const counts = new Map<number, number>();
  let [opened, closed] = [0, 0];
  for (const x of positions.toSorted((a, b) => a - b)) {
    while ((starts[opened] ?? Infinity) < x) opened++;
    while ((ends[closed] ?? Infinity) <= x) closed++;
    counts.set(x, opened - closed);
  }
  const most = counts.values().reduce((a, b) => Math.max(a, b), FEWEST_LINES);
  return positions.find((x) => counts.get(x) === most);
};
