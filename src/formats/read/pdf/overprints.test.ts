import { expect, it } from 'vitest';
import { fillBlanks, type GlyphRow } from './overprints.ts';

const row = (text: string, x: number, y: number): GlyphRow => ({
  y,
  size: 10,
  glyphs: [...text].map((letter, at) => ({ text: letter, x: x + at * 5, y, width: 5, size: 10 })),
});

it.each([
  [8, 1],
  [60, 2],
])('joins a row of digits to a letterhead only if it is short: %i digits', (digits, rows) =>
  expect(fillBlanks([row('Số: /BC', 0, 100), row('7'.repeat(digits), 50, 106)])).toHaveLength(rows),
);
