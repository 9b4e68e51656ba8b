// The year of a report that restates a result of the year before, uploaded with the documents of that year.
import { expect, it } from 'vitest';
import { openSharedApp } from '../../../test/harness/index.ts';
import { must } from '../../../test/harness/read-documents.ts';
import { startReading } from '../../../test/harness/reading.ts';
import { contract } from './contract.ts';

const { newWorld } = await openSharedApp();

it('is the year of which it reports a part', async () => {
  const world = await newWorld();
  for (const day of [5, 12, 20])
    await startReading(
      world,
      `Ngày ${day} tháng 12 năm 2024\nBÁO CÁO\nKết quả năm 2024\n\nThu ngân sách đạt 6.1${day} tỷ đồng.`,
    );
  const readingId = await startReading(
    world,
    `Ngày 27 tháng 3 năm 2025\nBÁO CÁO\nTình hình kinh tế - xã hội quý I năm 2025\n
Thu ngân sách quý I đạt 1.820 tỷ đồng. Kim ngạch xuất khẩu quý I đạt 410 triệu USD.
Theo kết quả rà soát cuối năm 2024, tỷ lệ hộ nghèo của tỉnh là 2,01%.`,
  );
  const { year, papers } = must(await world.call('nga', contract.listYearPapers, { readingId }));
  expect([year, papers.length]).toEqual([2025, 1]);
});
