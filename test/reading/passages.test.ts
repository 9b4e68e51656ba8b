import { expect, test } from 'vitest';
import { scorePassages } from './passages.ts';

test.each([
  ['time', 123, 21],
  ['scope', 129, 29],
  ['sector-news', 278, 48],
])('the passages on %s give at least %i results and at most %i other figures', (name, least, most) => {
  const { results, others } = scorePassages(new URL(`passages/${name}.txt`, import.meta.url));
  expect(results.taken).toBeGreaterThanOrEqual(least);
  expect(others.taken).toBeLessThanOrEqual(most);
});
