// Minimum scores of the document reader on model-labelled documents. README.md has its accuracy on unseen ones.
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import {
  f1,
  isStrictlyRight,
  loadExamples,
  pairMeasures,
  readExample,
  scoreExamples,
  scoreFrames,
} from './score.ts';

const load = (name: string) => loadExamples(join(import.meta.dirname, name));

describe.each([
  { folder: 'held-out', values: 0.97, strict: 0.95 },
  { folder: 'practice', values: 0.98, strict: 0.97 },
])('$folder', ({ folder, values, strict }) => {
  const score = scoreExamples(load(folder));
  test('figures and units', () => expect(f1(score.values)).toBeGreaterThanOrEqual(values));
  test('also names and relations', () => expect(f1(score.strict)).toBeGreaterThanOrEqual(strict));
  test('document references, dates, counts and task groups', () => {
    for (const key of ['references', 'dates', 'counts', 'groups'] as const)
      expect(f1(score[key]), key).toBeGreaterThanOrEqual(0.95);
  });
});

describe.each([
  { folder: 'articles', values: 0.99, strict: 0.96, frames: 0.99 },
  { folder: 'articles-held-out', values: 0.98, strict: 0.9, frames: 0.95 },
])('$folder', ({ folder, values, strict, frames }) => {
  const examples = load(folder);
  const score = scoreExamples(examples);
  const { kind, period } = scoreFrames(examples);
  test('figures and units', () => expect(f1(score.values)).toBeGreaterThanOrEqual(values));
  test('also names and relations', () => expect(f1(score.strict)).toBeGreaterThanOrEqual(strict));
  test('kinds', () => expect(kind).toBeGreaterThanOrEqual(frames));
  test('periods', () => expect(period).toBeGreaterThanOrEqual(frames));
});

test('at least 90 % of the measures with a confidence of 0.9 or more are correct', () => {
  let sure = 0;
  let right = 0;
  for (const example of [...load('practice'), ...load('held-out')]) {
    const read = readExample(example).measures;
    const good = new Set(
      pairMeasures(example.text, read, example.gold.measures).flatMap(([g, t]) =>
        t !== null && isStrictlyRight(g, t) ? [t] : [],
      ),
    );
    for (const measure of read.filter((m) => m.confidence >= 0.9)) {
      sure++;
      if (good.has(measure)) right++;
    }
  }
  expect(sure).toBeGreaterThan(150);
  expect(right / sure).toBeGreaterThanOrEqual(0.9);
});
