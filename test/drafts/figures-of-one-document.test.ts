// A growth or an amount in another currency is joined only to the figure that its own document states it with.
import { expect, it } from 'vitest';
import { openSharedApp } from '../harness/index.ts';
import { draftOf } from '../harness/read-documents.ts';

const { newWorld } = await openSharedApp();

const BUDGET = 'Thu ngân sách đạt 400 tỷ đồng';
const PER_HEAD = 'GRDP bình quân đầu người đạt 60 triệu đồng';

/** Each report is a day newer than the one before it. */
const draft = async (target: string, ...reports: string[]): Promise<string> =>
  draftOf(
    await newWorld(),
    [target],
    reports.map((text, i) => `Ngày ${20 + i} tháng 12 năm 2024\nBÁO CÁO\nKết quả năm 2024\n\n${text}`),
  );

it.each([
  ['65.000', false],
  ['64.000', true],
  ['64.200', true],
])('keeps the growth of 64.180 only for a rounding of it: %s', async (later, isKept) => {
  const text = await draft(
    BUDGET,
    'Quy mô kinh tế đạt khoảng 64.180 tỷ đồng, tăng 9,4% so với năm 2023.',
    `Quy mô kinh tế ước đạt ${later} tỷ đồng.`,
  );
  expect(text).toContain('Quy mô kinh tế');
  expect(text.includes('9,4%')).toBe(isKept);
});

const CONVERTED = 'GRDP bình quân đầu người đạt 62,48 triệu đồng, tương đương 2.499 USD.';

it.each([PER_HEAD, BUDGET])('leaves out the dollars of a slightly revised amount (%s)', async (target) => {
  const text = await draft(target, CONVERTED, 'GRDP bình quân đầu người đạt 61,73 triệu đồng.');
  expect(text).toContain('61,73 triệu đồng');
  expect(text).not.toContain('2.499');
});

it.each([PER_HEAD, BUDGET])('keeps the dollars of an amount that is repeated (%s)', async (target) =>
  expect(await draft(target, CONVERTED, 'GRDP bình quân đầu người đạt 62,5 triệu đồng.')).toMatch(
    /62,5 triệu đồng[^.]*tương đương 2\.499 USD/,
  ),
);

it.each([PER_HEAD, BUDGET])('does not equate amounts that no document equates (%s)', async (target) => {
  const text = await draft(
    target,
    'GRDP bình quân đầu người đạt 2.499 USD.',
    'GRDP bình quân đầu người đạt 61,73 triệu đồng.',
  );
  expect(text).toContain('61,73 triệu đồng');
  expect(text).toMatch(/GRDP bình quân đầu người đạt 2\.499 USD/);
});
