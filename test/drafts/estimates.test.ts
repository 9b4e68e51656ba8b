// A draft says "ước" of exactly those figures that are estimates.
import { expect, it } from 'vitest';
import { openSharedApp } from '../harness/index.ts';
import { draftOf } from '../harness/read-documents.ts';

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
