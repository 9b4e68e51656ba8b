// A body that was formed on 1 July sets targets for the rest of the year.
import { expect, it } from 'vitest';
import { openSharedApp } from '../../../test/harness/index.ts';
import { must } from '../../../test/harness/read-documents.ts';
import { startReading } from '../../../test/harness/reading.ts';
import { contract } from './contract.ts';

const { newWorld } = await openSharedApp();

const table = (head: string, columns: string, cells: string) =>
  `${head}\nTT\tChỉ tiêu\tĐVT\t${columns}\n1\tDiện tích trồng rừng\tHa\t${cells}`;
const TARGETS = table(
  'CÁC CHỈ TIÊU CHỦ YẾU 6 THÁNG CUỐI NĂM 2024\n(Kèm theo Nghị quyết số 04-NQ/TU ngày 28/7/2024)',
  'Kế hoạch 6 tháng cuối năm 2024',
  '50',
);

it.each([
  ['Thực hiện 6 tháng cuối năm 2024\tƯớc thực hiện cả năm 2024', '42\t70', '42', 'over_80'],
  ['Ước thực hiện cả năm 2024', '70', '70', 'no_data'],
])(
  'rates a target of six months only by a result of those months: %s',
  async (columns, cells, value, band) => {
    const world = await newWorld();
    await startReading(world, TARGETS);
    await startReading(world, table('KẾT QUẢ THỰC HIỆN CÁC CHỈ TIÊU NĂM 2024', columns, cells));
    const list = async () => must(await world.call('nga', contract.listYearPapers, { year: 2024 }));
    const before = await list();
    expect(before.columns).toMatchObject([{ result: { value }, band }]);
    const papers = before.papers.map(({ readingId, revision }) => ({
      readingId,
      expectedRevision: revision,
    }));
    must(await world.call('nga', contract.saveYearPapers, { year: 2024, papers, adoptedOn: '2024-07-28' }));
    expect((await list()).columns).toMatchObject([{ result: { value }, band }]);
  },
);
