// The draft of a review of six or nine months states that period, and rates no target of the year.
import { expect, it } from 'vitest';
import { contract as announcements } from '../../src/features/announcements/contract.ts';
import { listTodos, plainText } from '../../src/features/announcements/rules.ts';
import { contract as assessments } from '../../src/features/assessments/contract.ts';
import { contract as decisions } from '../../src/features/decisions/contract.ts';
import { contract as indicators } from '../../src/features/indicators/contract.ts';
import { contract as reports } from '../../src/features/reports/contract.ts';
import { readPaper } from '../../src/formats/read/index.ts';
import { filled } from '../harness/article.ts';
import { openSharedApp } from '../harness/index.ts';
import { acceptAll, adoptTargets, must } from '../harness/read-documents.ts';
import type { World } from '../harness/world.ts';

const { newWorld } = await openSharedApp();

const TARGETS = [
  'Tốc độ tăng trưởng kinh tế (GRDP) đạt 7,5%',
  'Kim ngạch xuất khẩu đạt 1.750 triệu USD',
  'Tổng thu ngân sách nhà nước đạt 5.900 tỷ đồng',
  'Tỷ lệ hộ nghèo giảm còn 2,3%',
];
const HALF_YEAR = `Ngày 24 tháng 6 năm 2024
BÁO CÁO
Tình hình kinh tế - xã hội 6 tháng đầu năm 2024
Trong 4 chỉ tiêu, có 1 chỉ tiêu đạt trên 50% kế hoạch, 3 chỉ tiêu đạt dưới 50%.
Tốc độ tăng trưởng kinh tế (GRDP) 6 tháng đầu năm ước đạt 5,12%. Kim ngạch xuất khẩu 6 tháng đầu năm đạt 815 triệu USD, bằng 46,6% kế hoạch, tăng 10,4% so với cùng kỳ.
Ước cả năm 2024, kim ngạch xuất khẩu đạt 1.760 triệu USD; tổng thu ngân sách nhà nước đạt 5.950 tỷ đồng.`;

const openYear = async (...reports: string[]) => {
  const world = await newWorld();
  await adoptTargets(world, TARGETS);
  for (const report of reports) await acceptAll(world, report);
  return world;
};

const compose = async (world: World, period = '2024-H1') =>
  must(await world.call('nga', announcements.composeAnnouncement, { period }));

const enterRevenue = async (world: World, period: string, value: string) => {
  const { rows } = must(await world.call('nga', assessments.getOverview, { year: 2024 }));
  const cell = { indicatorId: rows[2]?.indicator?.id ?? '', unitId: world.unit.TINH };
  must(await world.call('nga', indicators.reportValue, { ...cell, period, value }));
};

it('states the figures of six months beside the plans, not the estimates for the year', async () => {
  const { title, content, warnings } = await compose(await openYear(HALF_YEAR));
  const text = plainText(content);
  expect(title).toMatch(/năm 2024 trong 6 tháng đầu năm$/);
  expect(text).toMatch(/5,12%.*kế hoạch cả năm 7,5%/);
  expect(text).toMatch(/815 triệu USD.*10,4%.*46,6% kế hoạch cả năm/);
  expect(text).not.toMatch(/1\.760|5\.950|chưa đạt|chưa có số liệu|chỉ bằng|chỉ đạt/);
  expect(listTodos(content).filter(({ prompt }) => /bảng chỉ tiêu|số liệu/iu.test(prompt))).toEqual([]);
  expect(warnings).toEqual([]);
});

it('states a typed figure, and the sum of two quarters', async () => {
  const world = await openYear(HALF_YEAR);
  await enterRevenue(world, '2024-Q1', '1500');
  expect(plainText((await compose(world)).content)).not.toContain('1.500');
  await enterRevenue(world, '2024-Q2', '1450');
  expect(plainText((await compose(world)).content)).toMatch(/2\.950 tỷ đồng.*50% kế hoạch cả năm/);
  await enterRevenue(world, '2024-H1', '3246');
  expect(plainText((await compose(world)).content)).toMatch(/3\.246 tỷ đồng.*55,02% kế hoạch cả năm/);
});

it('gives one quarter after the first no share of the plan', async () => {
  const world = await openYear();
  await enterRevenue(world, '2024-Q3', '1450');
  const text = plainText((await compose(world, '2024-Q3')).content);
  expect(text).toContain('1.450 tỷ đồng (kế hoạch cả năm 5.900 tỷ đồng)');
});

it('is not changed by the results of the year, and its snapshot can be verified', async () => {
  const world = await openYear(HALF_YEAR);
  const { id } = await compose(world);
  const { picture } = must(await world.call('nga', announcements.previewAnnouncement, { id }));
  expect(picture.isProgress).toBe(true);
  expect(picture.targets.map(({ result }) => result?.text.vi)).toEqual([
    '5,12%',
    '815 triệu USD',
    undefined,
    undefined,
  ]);
  await enterRevenue(world, '2024', '5100');
  const snapshot = { id: picture.snapshot.id };
  expect(must(await world.call('nga', assessments.listSnapshotChanges, snapshot)).changes).toEqual([]);
  expect(must(await world.call('nga', assessments.verifySnapshot, snapshot)).ok).toBe(true);
  await enterRevenue(world, '2024-H1', '3246');
  await acceptAll(world, HALF_YEAR.replace('24 tháng 6', '10 tháng 7').replace('815', '832'));
  const { changes } = must(await world.call('nga', assessments.listSnapshotChanges, snapshot));
  expect(changes).toContainEqual(expect.objectContaining({ was: '815', is: '832' }));
});

it('reminds of a period without any figure, and offers no count of missed targets', async () => {
  const world = await openYear(HALF_YEAR);
  const { content } = await compose(world, '2024-9M');
  expect(listTodos(content)[0]?.prompt).toMatch(/^Chưa chỉ tiêu nào có số liệu 9 tháng năm 2024/);
  const { facts } = must(
    await world.call('nga', announcements.listAnnouncementFacts, { id: (await compose(world)).id }),
  );
  expect(facts.filter(({ name }) => name.vi.includes('chưa đạt'))).toEqual([]);
});

it('names the years of a plan for several', async () => {
  const world = await newWorld();
  await adoptTargets(world, [...TARGETS, 'Giai đoạn 2021 - 2025, thành lập mới 5.000 doanh nghiệp']);
  await acceptAll(world, `${HALF_YEAR}\nTrong 6 tháng đầu năm, thành lập mới 320 doanh nghiệp.`);
  const { id, content } = await compose(world);
  expect(plainText(content)).toContain('(kế hoạch giai đoạn 2021 - 2025 là 5.000 doanh nghiệp)');
  const { picture } = must(await world.call('nga', announcements.previewAnnouncement, { id }));
  expect(picture.targets.at(-1)?.plans[0]?.text.vi).toBe('5.000 doanh nghiệp (giai đoạn 2021 - 2025)');
});

it.each([
  ['vượt 4% kế hoạch 6 tháng', /4% so với kế hoạch 6 tháng/],
  ['đạt 103% kế hoạch 6 tháng và 46,6% kế hoạch năm', /103% kế hoạch 6 tháng/],
  ['đạt 103% kịch bản', /103% kịch bản/],
])('does not take "%s" for the plan of the year', async (words, stated) => {
  const report = HALF_YEAR.replace('bằng 46,6% kế hoạch', words);
  const text = plainText((await compose(await openYear(report))).content);
  expect(text).toMatch(/815 triệu USD.*46,(?:6|57)% kế hoạch cả năm/);
  expect(text).toMatch(stated);
});

it('writes the yearly report from the year, and one of six months without ratings', async () => {
  const world = await openYear(HALF_YEAR);
  const { snapshot } = await compose(world);
  const textOf = async (snapshotId: string) => {
    const { raw } = await world.call('nga', reports.downloadReport, { snapshotId, lang: 'vi' });
    return (await readPaper(new Uint8Array(raw), 'bao-cao.docx')).text;
  };
  const { snapshotId } = must(await world.call('nga', reports.draftReport, { year: 2024 }));
  expect(await textOf(snapshotId)).toContain('1.760 triệu USD');
  const ofHalf = await textOf(snapshot.id);
  expect(ofHalf).toContain('815 triệu USD');
  expect(ofHalf).not.toMatch(/chưa có số liệu|chưa đạt/iu);
});

it('shows the leader no count of targets met', async () => {
  const world = await openYear(HALF_YEAR);
  const { id } = must(await world.call('nga', announcements.saveAnnouncement, filled(await compose(world))));
  must(await world.call('nga', decisions.submitForApproval, { kind: 'announcement', recordId: id }));
  expect(must(await world.call('long', decisions.listDecisions, {})).decisions).toMatchObject([
    { bands: [] },
  ]);
});
