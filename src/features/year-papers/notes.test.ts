// Notes that limit a figure, from reading to the scorecard.
import { expect, it } from 'vitest';
import { openSharedApp } from '../../../test/harness/index.ts';
import { adoptTargets, must } from '../../../test/harness/read-documents.ts';
import { startReading } from '../../../test/harness/reading.ts';
import { contract as assessments } from '../assessments/contract.ts';
import { contract } from './contract.ts';

const { newWorld } = await openSharedApp();

it('rates no target by a figure that its note limits, and quotes a note that needs a decision', async () => {
  const world = await newWorld();
  await adoptTargets(world, [
    'Thu ngân sách 5.000 tỷ đồng',
    'Tỷ lệ che phủ rừng 45%',
    'Sản lượng lúa 50.000 tấn',
    'Xuất khẩu 900 triệu USD',
  ]);
  await startReading(
    world,
    [
      'Ngày 20 tháng 12 năm 2024\nBÁO CÁO\nKết quả năm 2024\n',
      'Chỉ tiêu\tĐVT\tThực hiện 2024\tGhi chú',
      'Thu ngân sách\ttỷ đồng\t4.100\tSố liệu 9 tháng',
      'Tỷ lệ che phủ rừng\t%\t44\tSố liệu năm 2023',
      'Sản lượng lúa\ttấn\t41.000\tCòn 4 huyện chưa báo cáo',
      'Xuất khẩu\ttriệu USD\t950\tSở Công Thương',
    ].join('\n'),
  );
  const { questions, papers } = must(await world.call('nga', contract.listYearPapers, { year: 2024 }));
  expect(questions).toMatchObject([
    { kind: 'doubtful', note: 'Còn 4 huyện chưa báo cáo', figures: [{ value: '41000' }] },
  ]);

  const drafts = papers
    .filter(({ status }) => status === 'draft')
    .map(({ readingId, revision }) => ({ readingId, expectedRevision: revision }));
  must(await world.call('nga', contract.saveYearPapers, { year: 2024, papers: drafts, adoptedOn: null }));
  const { rows } = must(await world.call('nga', assessments.getOverview, { year: 2024 }));
  expect(rows.map(({ band }) => band)).toEqual(['no_data', 'no_data', 'no_data', 'met_or_exceeded']);
});
