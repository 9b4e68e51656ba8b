// A draft says "ước" of exactly those figures that are estimates.
import { expect, it } from 'vitest';
import { plainText } from '../../src/features/announcements/rules.ts';
import { openSharedApp } from '../harness/index.ts';
import { acceptAll, adoptTargets, composeDraft, draftOf } from '../harness/read-documents.ts';

const { newWorld } = await openSharedApp();

it.each([
  ['đạt', 'ước đạt', '1/2 chỉ tiêu đạt và vượt; chỉ tiêu còn lại ước đạt từ 50 - 80%'],
  ['ước đạt', 'đạt', '1/2 chỉ tiêu ước đạt và vượt; chỉ tiêu còn lại đạt từ 50 - 80%'],
])('marks only the counts of targets that include an estimate: %s, %s', async (first, second, counts) =>
  expect(
    await draftOf(
      await newWorld(),
      ['Thu ngân sách đạt 400 tỷ đồng', 'Kim ngạch xuất khẩu đạt 200 triệu USD'],
      [
        `Năm 2024, thu ngân sách ${first} 430 tỷ đồng.`,
        `Năm 2024, kim ngạch xuất khẩu ${second} 130 triệu USD.`,
      ],
    ),
  ).toContain(counts),
);

it.each([
  ['ước đạt', /(?:cùng kỳ|năm 2023|năm trước) ước 34\.000 tấn/],
  ['đạt', /(?:cùng kỳ|năm 2023 là|năm trước) 34\.000 tấn/],
])('states the figure of last year as its report did: %s', async (verb, words) => {
  const world = await newWorld();
  await adoptTargets(world, ['Thu ngân sách đạt 400 tỷ đồng']);
  const report = (year: number, figure: string) =>
    `Số: 71/BC-UBND\nNgày 20 tháng 12 năm ${year}\nBÁO CÁO\nKết quả năm ${year}\n\nSản lượng thủy sản ${figure} tấn.`;
  await acceptAll(world, report(2023, `${verb} 34.000`), false, 2023);
  await acceptAll(world, report(2024, 'đạt 39.500'));
  expect(plainText((await composeDraft(world)).content)).toMatch(words);
});
