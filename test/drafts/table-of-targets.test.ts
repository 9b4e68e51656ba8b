// The table under an announcement states each result as its document and the text do.
import { expect, it } from 'vitest';
import { contract as announcements } from '../../src/features/announcements/contract.ts';
import { contract as resolutions } from '../../src/features/resolutions/contract.ts';
import { contract as yearPapers } from '../../src/features/year-papers/contract.ts';
import { openSharedApp } from '../harness/index.ts';
import { adoptTargets, composeDraft, must, readIn } from '../harness/read-documents.ts';

const { newWorld } = await openSharedApp();

const rowOf = async (plan: string, ...reports: [year: number, text: string][]) => {
  const world = await newWorld();
  const resolution = `NGHỊ QUYẾT\nVề nhiệm vụ năm 2024\n\nCác chỉ tiêu chủ yếu năm 2024:\n- ${plan}`;
  const { resolutionId } = await readIn(world, 'nghi-quyet.txt', resolution, true);
  must(await world.call('nga', resolutions.adoptResolution, { id: resolutionId!, adoptedOn: '2023-12-08' }));
  for (const [year, text] of reports)
    await readIn(
      world,
      `${year}.txt`,
      `Ngày 20 tháng 12 năm ${year}\nBÁO CÁO\nKết quả năm ${year}\n\n${text}.`,
    );
  const { id } = await composeDraft(world);
  return must(await world.call('nga', announcements.previewAnnouncement, { id })).picture.targets[0]!;
};

const EXPORTS = 'Kim ngạch xuất khẩu';

it.each([
  [EXPORTS, '900 triệu USD', '990 triệu USD', '', '110%'],
  [EXPORTS, '900 triệu USD', 'trên 990 triệu USD', '', '110%'],
  [EXPORTS, '900 triệu USD', 'gần 900 triệu USD', '', undefined],
  [EXPORTS, '900 triệu USD', '950 – 980 triệu USD', '', undefined],
  [EXPORTS, '2 tỷ USD', 'trên 3 tỷ USD', ', đạt 171% kế hoạch', undefined],
  ['Tỷ lệ hộ nghèo', 'dưới 3%', '2,5%', '', '120%'],
])('%s: plan %s, result %s%s', async (name, plan, result, comparison, share) => {
  const row = await rowOf(`${name} ${plan}`, [2024, `${name} đạt ${result}${comparison}`]);
  const cells = [row.plans[0]?.text, row.result?.text, row.plans[0]?.attainment];
  expect(cells.map((cell) => cell?.vi.replace(/\s/g, ' '))).toEqual([plan, result, share]);
});

it.each([
  ['1.012 triệu USD', 'tăng 25,25%'],
  ['1.012 triệu USD, bằng 118% so với năm 2023', undefined],
])('computes a growth only where the document states no other: %s', async (result, change) => {
  const row = await rowOf(
    `${EXPORTS} 900 triệu USD`,
    [2023, `${EXPORTS} đạt 808 triệu USD`],
    [2024, `${EXPORTS} đạt ${result}`],
  );
  expect(row.change?.text.vi).toBe(change);
});

it('marks the change of a growth target as its result', async () => {
  const name = 'Giá trị sản xuất công nghiệp';
  const { change } = await rowOf(`${name} tăng 9%`, [2024, `${name} tăng 7,38%`]);
  expect(change).toMatchObject({ text: { vi: 'tăng 7,38%' }, isResult: true });
});

it('does not give a planned amount the bound of its growth', async () => {
  const { plans } = await rowOf(`${EXPORTS} 900 triệu USD, tăng trên 10%`);
  expect(plans[0]?.text.vi).toMatch(/^900/);
});

it('names a planned fall and a planned growth in the tables of the year and the announcement', async () => {
  const world = await newWorld();
  await adoptTargets(world, ['Giá trị sản xuất công nghiệp tăng 9%', 'Tỷ lệ hộ nghèo giảm 1,6%']);
  const names = expect.arrayContaining([
    'Tốc độ tăng giá trị sản xuất công nghiệp',
    'Mức giảm tỷ lệ hộ nghèo',
  ]);
  const { columns } = must(await world.call('nga', yearPapers.listYearPapers, { year: 2024 }));
  expect(columns.map(({ name }) => name)).toEqual(names);
  const { id } = await composeDraft(world);
  const { picture } = must(await world.call('nga', announcements.previewAnnouncement, { id }));
  expect(picture.targets.map(({ name }) => name.vi)).toEqual(names);
});
