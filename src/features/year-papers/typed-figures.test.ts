// A figure that a person typed, and a document that states another for the same year.
import { expect, it } from 'vitest';
import { openSharedApp } from '../../../test/harness/index.ts';
import { acceptAll, adoptTargets, composeDraft, must } from '../../../test/harness/read-documents.ts';
import { startReading } from '../../../test/harness/reading.ts';
import { localDay } from '../../kernel/format.ts';
import { listTodos } from '../announcements/rules.ts';
import { contract as assessments } from '../assessments/contract.ts';
import { contract as indicators } from '../indicators/contract.ts';
import { contract as submissions } from '../submissions/contract.ts';
import { contract } from './contract.ts';

const { newWorld } = await openSharedApp();

const report = (day: string, words: string) => {
  const [year, month, date] = day.split('-');
  return `Ngày ${date} tháng ${month} năm ${year}\nBÁO CÁO\nKết quả năm 2024\n\nThu ngân sách nhà nước năm 2024 ${words} tỷ đồng.`;
};
const OLDER = '2024-12-05';
/** Figures are typed today. */
const LATER = localDay(new Date(Date.now() + 2 * 86_400_000).toISOString());

const openYear = async () => {
  const world = await newWorld();
  await adoptTargets(world, ['Thu ngân sách nhà nước 5.900 tỷ đồng']);
  const overview = async () => must(await world.call('nga', assessments.getOverview, { year: 2024 }));
  const { indicator, unit } = (await overview()).rows[0]!;
  const cell = { indicatorId: indicator!.id, unitId: unit.id, period: '2024' };
  return {
    world,
    cell,
    type: async (value: string, fields = {}) =>
      must(await world.call('nga', indicators.reportValue, { ...cell, value, reason: 'Đã rà', ...fields })),
    /** Returns the result that the page showed before saving. */
    save: async (text: string) => {
      const readingId = await startReading(world, text);
      const { columns } = must(await world.call('nga', contract.listYearPapers, { year: 2024 }));
      const papers = [{ readingId, expectedRevision: 0 }];
      must(await world.call('nga', contract.saveYearPapers, { year: 2024, papers }));
      return columns[0]?.result?.value;
    },
    result: async () => (await overview()).rows[0]?.result?.value,
    findings: async () => (await overview()).findings.map(({ message }) => message.vi).join('\n'),
    reminders: async () =>
      listTodos((await composeDraft(world)).content)
        .map(({ prompt }) => prompt)
        .join('\n'),
  };
};

it.each([
  [{ vintage: 'provisional' }, OLDER, 'đạt', '6233'],
  [{ vintage: 'estimate' }, OLDER, 'đạt', '6233'],
  [{ vintage: 'final' }, LATER, 'đạt', '6233'],
  [{ vintage: 'provisional' }, LATER, 'đạt', '5800'],
  [{ vintage: 'estimate' }, LATER, 'đạt', '5800'],
  [{ vintage: 'estimate' }, LATER, 'ước đạt', '6233'],
  [{ kind: 'estimate' }, LATER, 'ước đạt', '5800'],
])('typed as %j, a report of %s with "%s" leaves %s and a finding', async (fields, day, verb, expected) => {
  const { type, save, result, findings } = await openYear();
  await type('6233', fields);
  expect([await save(report(day, `${verb} 5.800`)), await result()]).toEqual([expected, expected]);
  expect(await findings()).toMatch(/6\.233.*5\.800|5\.800.*6\.233/);
});

it('keeps a typed figure when an older report is saved alone', async () => {
  const { world, type, result, findings } = await openYear();
  await type('6233', { vintage: 'provisional' });
  await acceptAll(world, report(OLDER, 'đạt 5.800'));
  expect(await result()).toBe('6233');
  expect(await findings()).toContain('đang dùng số nhập tay 6.233, văn bản nêu 5.800');
  await type('6233', { vintage: 'final' });
  expect(await findings()).toBe('');
});

it.each([
  ['an earlier estimate', { kind: 'estimate' }, 'ước đạt 5.800', '6233'],
  ['a rounding', { vintage: 'provisional' }, 'đạt hơn 6.200', '6233'],
  ['the same figure', { vintage: 'provisional' }, 'đạt 6.233', '6233'],
  [
    'the successor of an illustrative value',
    { vintage: 'provisional', illustrative: true },
    'đạt 5.800',
    '5800',
  ],
])('has no finding for %s', async (_, fields, words, expected) => {
  const { type, save, result, findings } = await openYear();
  await type('6233', fields);
  expect([await save(report(OLDER, words)), await result()]).toEqual([expected, expected]);
  expect(await findings()).toBe('');
});

it('has no finding once the figure that replaced a typed one is final', async () => {
  const { type, save, findings } = await openYear();
  await type('6233');
  await save(report(LATER, 'đạt 5.800'));
  await type('5800', { vintage: 'final' });
  expect(await findings()).toBe('');
});

it('shows both figures where a locked estimate keeps out a later result', async () => {
  const { world, cell, type, save, result, findings, reminders } = await openYear();
  const { indicatorId, unitId, period } = cell;
  const items = [{ indicatorId, unitId }];
  must(await world.call('nga', indicators.setReportDues, { period, dueOn: LATER, items }));
  await type('5850');
  const sent = { unitId, period, expectedRevision: 0 };
  const { revision } = must(await world.call('nga', submissions.submitReport, sent));
  must(
    await world.call('nga', submissions.acceptReports, {
      reports: [{ ...sent, expectedRevision: revision }],
    }),
  );
  expect([await save(report(LATER, 'đạt 6.233')), await result()]).toEqual(['5850', '5850']);
  expect(await findings()).toContain('đang dùng số nhập tay 5.850, văn bản nêu 6.233');
  expect(await reminders()).toMatch(/dùng số nhập tay 5\.850 tỷ đồng, còn văn bản .* nêu 6\.233 tỷ đồng/);
});

it('lists the estimate of a year-end report beside an estimate that was typed after its date', async () => {
  const { world, type, findings } = await openYear();
  await type('5800', { kind: 'estimate' });
  await acceptAll(world, report('2025-01-15', 'ước đạt 6.233'));
  expect(await findings()).toContain('đang dùng số nhập tay 5.800, văn bản nêu 6.233');
});
