// A growth or an amount in another currency belongs to the figure that its own document states it with.
import { expect, it } from 'vitest';
import { contract as announcements } from '../../src/features/announcements/contract.ts';
import { listTodos, plainText } from '../../src/features/announcements/rules.ts';
import { contract as documentFigures } from '../../src/features/document-figures/contract.ts';
import { contract as readings } from '../../src/features/readings/contract.ts';
import { openSharedApp } from '../harness/index.ts';
import { composeDraft, draftOf, must } from '../harness/read-documents.ts';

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

it('does not keep the share of the plan that was stated with a hedged figure before its correction', async () => {
  const world = await newWorld();
  const reports = toReports(['Thu ngân sách nhà nước đạt trên 12.000 tỷ đồng, vượt 20% kế hoạch.']);
  expect(await draftOf(world, ['Thu ngân sách nhà nước 10.000 tỷ đồng'], reports)).toContain('kế hoạch');
  const { figures } = must(await world.call('nga', documentFigures.listDocumentFigures, { year: 2024 }));
  const id = figures.find(({ value }) => value === '12000')?.id ?? '';
  must(await world.call('nga', readings.correctDocumentFigure, { id, value: '10200' }));
  const { content } = must(await world.call('nga', announcements.composeAnnouncement, { period: '2024' }));
  expect(plainText(content)).toMatch(/10\.200 tỷ đồng.*102%/);
  expect(plainText(content)).not.toContain('vượt 20%');
});
