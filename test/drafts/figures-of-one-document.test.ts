// A growth or an amount in another currency belongs to the figure that its own document states it with.
import { expect, it } from 'vitest';
import { listTodos } from '../../src/features/announcements/rules.ts';
import { openSharedApp } from '../harness/index.ts';
import { composeDraft, draftOf } from '../harness/read-documents.ts';

const { newWorld } = await openSharedApp();

const BUDGET = 'Thu ngân sách đạt 400 tỷ đồng';
const PER_HEAD = 'GRDP bình quân đầu người đạt 60 triệu đồng';

/** Each report is a day newer than the one before it. */
const toReports = (texts: readonly string[]): string[] =>
  texts.map((text, i) => `Ngày ${20 + i} tháng 12 năm 2024\nBÁO CÁO\nKết quả năm 2024\n\n${text}`);

const draft = async (target: string, ...reports: string[]): Promise<string> =>
  draftOf(await newWorld(), [target], toReports(reports));

it.each([
  ['66.000', false, false],
  ['65.000', true, true],
  ['64.000', true, false],
  ['64.200', true, false],
])('gives %s the growth of 64.180: %s, with a reminder: %s', async (later, isKept, isReminded) => {
  const world = await newWorld();
  const text = await draftOf(
    world,
    [BUDGET],
    toReports([
      'Quy mô kinh tế đạt khoảng 64.180 tỷ đồng, tăng 9,4% so với năm 2023.',
      `Quy mô kinh tế ước đạt ${later} tỷ đồng.`,
    ]),
  );
  expect(text).toContain('Quy mô kinh tế');
  expect(text.includes('9,4%')).toBe(isKept);
  const reminders = listTodos((await composeDraft(world)).content);
  expect(reminders.some(({ prompt }) => prompt.includes('nêu cho 64.180 tỷ đồng'))).toBe(isReminded);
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
