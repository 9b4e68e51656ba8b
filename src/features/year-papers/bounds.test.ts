import { expect, it } from 'vitest';
import { openSharedApp } from '../../../test/harness/index.ts';
import { must } from '../../../test/harness/read-documents.ts';
import { startReading } from '../../../test/harness/reading.ts';
import { contract } from './contract.ts';

const { newWorld } = await openSharedApp();

const TARGETS = [
  ['Tốc độ tăng trưởng GRDP đạt trên 9%', '> 9'],
  ['Thu ngân sách nhà nước đạt hơn 4.200 tỷ đồng', '> 4200'],
  ['Tỷ lệ thất nghiệp dưới 2,50%', '< 2.5'],
  ['Tỷ lệ che phủ rừng đạt 45% trở lên', '>= 45'],
  ['Chỉ số giá tiêu dùng tăng không quá 4%', '<= 4'],
  ['Số vụ tai nạn giao thông giảm trên 5%', '< -5'],
  ['Kim ngạch xuất khẩu đạt 800 triệu USD', '800'],
  ['Đạt 10 bác sĩ trên 10.000 dân', '10'],
] as const;

it('gives a plan the bound that the resolution states, before and after saving', async () => {
  const world = await newWorld();
  const items = TARGETS.map(([words], i) => `${i + 1}. ${words}.`).join('\n');
  await startReading(
    world,
    `NGHỊ QUYẾT\nVề nhiệm vụ năm 2024\nĐiều 1. Các chỉ tiêu chủ yếu năm 2024\n${items}`,
  );
  const list = async () => must(await world.call('nga', contract.listYearPapers, { year: 2024 }));
  const listPlans = async () =>
    (await list()).columns.map(({ plans: [plan] }) =>
      `${plan?.qualifier ?? ''} ${Number(plan?.value)}`.trim(),
    );
  const expected = TARGETS.map(([, plan]) => plan);
  expect(await listPlans()).toEqual(expected);

  const papers = (await list()).papers.map(({ readingId, revision }) => ({
    readingId,
    expectedRevision: revision,
  }));
  must(await world.call('nga', contract.saveYearPapers, { year: 2024, papers, adoptedOn: '2023-12-08' }));
  expect((await list()).resolution?.status).toBe('adopted');
  expect(await listPlans()).toEqual(expected);
});

it('marks the targets for which less is better, also where only the name says so', async () => {
  const world = await newWorld();
  await startReading(
    world,
    'NGHỊ QUYẾT\nCác chỉ tiêu chủ yếu năm 2024\n1. Tỷ lệ hộ nghèo 3,5%.\n2. Tỷ lệ che phủ rừng 42%.',
  );
  const { columns } = must(await world.call('nga', contract.listYearPapers, { year: 2024 }));
  expect(columns.map(({ isCeiling }) => isCeiling)).toEqual([true, undefined]);
});
