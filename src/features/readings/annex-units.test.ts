import { expect, it } from 'vitest';
import { openSharedApp } from '../../../test/harness/index.ts';
import { acceptAll, adoptTargets, must } from '../../../test/harness/read-documents.ts';
import { contract as assessments } from '../assessments/contract.ts';
import { contract as documentFigures } from '../document-figures/contract.ts';
import { contract } from './contract.ts';

const { newWorld } = await openSharedApp();

const saveReport = async (sentence: string, column = 'Thực hiện 2024') => {
  const world = await newWorld();
  await adoptTargets(world, ['Tổng thu ngân sách trên địa bàn đạt 21.000 triệu đồng']);
  const { documentId } = await acceptAll(
    world,
    `BÁO CÁO\nKết quả năm 2024\n${sentence}\nPHỤ LỤC
TT\tChỉ tiêu\tĐơn vị tính\tKế hoạch 2024\t${column}
1\tThu ngân sách nhà nước trên địa bàn\tTriệu đồng\t21.000\t22.400
2\tTỷ lệ che phủ rừng\t%\t41\t42`,
  );
  const { figures } = must(await world.call('nga', documentFigures.listDocumentFigures, { documentId }));
  const result = async () =>
    must(await world.call('nga', assessments.getOverview, { year: 2024 })).rows[0]?.result?.value;
  const [text, row] = [figures[0]!, figures.find(({ value }) => value === '22400')!];
  return { world, result, text, row };
};

it('links a figure of the text that the annex repeats in another unit', async () => {
  const { world, result, text, row } = await saveReport(
    'Thu ngân sách nhà nước trên địa bàn đạt 22,4 tỷ đồng.',
  );
  expect(text).toMatchObject({ value: '22.4', indicator: { id: row.subjectId } });
  must(await world.call('nga', contract.withdrawDocumentFigures, { ids: [row.id] }));
  expect(await result()).toBe('22400');
  must(await world.call('nga', contract.correctDocumentFigure, { id: text.id, value: '22.9' }));
  expect(await result()).toBe('22900');
});

it('links a result of the text beside its estimate in another unit', async () => {
  const { result, text, row } = await saveReport(
    'Thu ngân sách nhà nước trên địa bàn đạt 22,7 tỷ đồng.',
    'Ước thực hiện 2024',
  );
  expect(text.subjectId).toBe(row.subjectId);
  expect(await result()).toBe('22700');
});
