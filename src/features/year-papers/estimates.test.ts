// An estimate that follows a result, on the page of the year, in the scorecard and in the draft.
import { expect, it } from 'vitest';
import { openSharedApp } from '../../../test/harness/index.ts';
import { adoptTargets, composeDraft, must } from '../../../test/harness/read-documents.ts';
import { startReading } from '../../../test/harness/reading.ts';
import { plainText } from '../announcements/rules.ts';
import { contract as assessments } from '../assessments/contract.ts';
import { contract as indicators } from '../indicators/contract.ts';
import { contract } from './contract.ts';

const { newWorld } = await openSharedApp();

it('calls the same figures estimates before saving, after it and in the draft', async () => {
  const world = await newWorld();
  await adoptTargets(world, [
    'Thu ngân sách 5.000 tỷ đồng',
    'Xuất khẩu 900 triệu USD',
    'Sản lượng lúa 50.000 tấn',
  ]);
  for (const [day, text] of [
    ['5 tháng 12 năm 2024', 'Thu ngân sách đạt 5.100 tỷ đồng. Xuất khẩu đạt 950 triệu USD.'],
    ['5 tháng 1 năm 2025', 'Sản lượng lúa đạt 50.400 tấn.'],
    [
      '20 tháng 1 năm 2025',
      'Thu ngân sách ước đạt 5.200 tỷ đồng. Xuất khẩu ước đạt 950 triệu USD. Sản lượng lúa ước đạt 49.900 tấn.',
    ],
  ])
    await startReading(world, `Ngày ${day}\nBÁO CÁO\nKết quả năm 2024\n\n${text}`);
  const list = async () => must(await world.call('nga', contract.listYearPapers, { year: 2024 }));
  const listResults = async () =>
    (await list()).columns.map(({ result }) => `${result?.isEstimate ? 'ước ' : ''}${result?.value}`);
  expect(await listResults()).toEqual(['ước 5200', '950', '50400']);

  const papers = (await list()).papers
    .filter(({ status }) => status === 'draft')
    .map(({ readingId, revision }) => ({ readingId, expectedRevision: revision }));
  must(await world.call('nga', contract.saveYearPapers, { year: 2024, papers, adoptedOn: null }));
  expect(await listResults()).toEqual(['ước 5200', '950', '50400']);
  const text = plainText((await composeDraft(world)).content);
  expect(text).toMatch(/ngân sách ước \D+5\.200/u);
  expect(text).toMatch(/khẩu (?:đạt|thực hiện) 950/u);
  expect(text).toMatch(/lúa đạt 50\.400/u);

  const { rows } = must(await world.call('nga', assessments.getOverview, { year: 2024 }));
  expect(rows[0]?.result?.vintage).toBe('estimate');
  const cell = { indicatorId: rows[0]!.indicator!.id, unitId: world.unit.TINH, period: '2024' };
  const values = [{ ...cell, kind: 'actual', vintage: 'final', value: '5230' } as const];
  must(await world.call('nga', indicators.reportValues, { values }));
  expect(await listResults()).toEqual(['5230', '950', '50400']);
});

it('lists a table under its own year, although the column of the year before comes first', async () => {
  const world = await newWorld();
  await startReading(
    world,
    `BIỂU CHỈ TIÊU NĂM 2024
Chỉ tiêu\tĐơn vị tính\tThực hiện 2023\tKế hoạch 2024\tThực hiện 2024
Thu ngân sách\tTỷ đồng\t4.700\t5.000\t5.200
Xuất khẩu\tTriệu USD\t850\t900\t950
Sản lượng lúa\tTấn\t49.100\t50.000\t50.400`,
  );
  const { papers } = must(await world.call('nga', contract.listYearPapers, { year: 2024 }));
  expect(papers[0]?.frame).toMatchObject({ period: '2024', isPlan: false });
});

it.each([
  [3, '2024'],
  [1, '2023'],
])('lists a table with four figures of 2023 and %i of its own year under %s', async (count, period) => {
  const world = await newWorld();
  const rows = [
    ['Thu ngân sách\tTỷ đồng\t4.700', '5.200'],
    ['Xuất khẩu\tTriệu USD\t850', '950'],
    ['Sản lượng lúa\tTấn\t49.100', '50.400'],
    ['Trồng rừng\tHa\t1.200', '1.300'],
  ].map(([before, own], i) => `${before}\t${i < count ? own : ''}`);
  const head = 'BIỂU CHỈ TIÊU NĂM 2024\nChỉ tiêu\tĐơn vị tính\tThực hiện 2023\tThực hiện 2024';
  await startReading(world, [head, ...rows].join('\n'));
  const { papers } = must(await world.call('nga', contract.listYearPapers, { year: Number(period) }));
  expect(papers[0]?.frame).toMatchObject({ period, isPlan: false });
});

it('takes the final result after an estimate and a total up to mid-December, without a question', async () => {
  const world = await newWorld();
  await adoptTargets(world, ['Thu ngân sách 4.200 tỷ đồng']);
  const add = async (day: string, text: string) => {
    await startReading(world, `Ngày ${day}\nBÁO CÁO\nKết quả năm 2024\n\n${text}`);
    const { papers, questions } = must(await world.call('nga', contract.listYearPapers, { year: 2024 }));
    expect(questions).toEqual([]);
    const drafts = papers
      .filter(({ status }) => status === 'draft')
      .map(({ readingId, revision }) => ({ readingId, expectedRevision: revision }));
    must(await world.call('nga', contract.saveYearPapers, { year: 2024, papers: drafts, adoptedOn: null }));
  };
  await add('7 tháng 12 năm 2024', 'Thu ngân sách năm 2024 ước đạt 4.150 tỷ đồng.');
  await add('28 tháng 12 năm 2024', 'Đến ngày 15/12, thu ngân sách đạt 4.050 tỷ đồng.');
  await add('25 tháng 2 năm 2025', 'Thu ngân sách năm 2024 đạt 4.410 tỷ đồng.');
  const text = plainText((await composeDraft(world)).content);
  expect(text).toMatch(/ngân sách (?:đạt|thực hiện) 4\.410/u);
  expect(text).not.toContain('ước');
});
