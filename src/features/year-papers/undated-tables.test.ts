// The tables of a report are often sent before it has a number and a day.
import { describe, expect, it } from 'vitest';
import { openSharedApp } from '../../../test/harness/index.ts';
import { adoptTargets, must } from '../../../test/harness/read-documents.ts';
import { startReading } from '../../../test/harness/reading.ts';
import type { World } from '../../../test/harness/world.ts';
import { contract as assessments } from '../assessments/contract.ts';
import { contract } from './contract.ts';

const { newWorld } = await openSharedApp();

const table = (head: string, columns: string, cells: string) =>
  `KẾT QUẢ THỰC HIỆN CÁC CHỈ TIÊU ${head}\nTT\tChỉ tiêu\tĐVT\t${columns}\n1\tKim ngạch xuất khẩu\tTriệu USD\t${cells}`;
const blank = (month: number) => `\n(Kèm theo Báo cáo số    /BC-UBND ngày   /${month}/2024 của UBND tỉnh)`;
const DATED = '\n(Kèm theo Báo cáo số 215/BC-UBND ngày 10/12/2024 của UBND tỉnh)';
const early = (head: string) => table(head, 'Ước cả năm 2024\tThực hiện 9 tháng', '64\t45');
const late = (cited: string) => table(`NĂM 2024${cited}`, 'Ước thực hiện năm 2024', '63,1');

const list = async (world: World) => must(await world.call('nga', contract.listYearPapers, { year: 2024 }));

/** Returns the result that the page predicts, and that of the scorecard. */
const save = async (world: World, ...texts: string[]) => {
  for (const text of texts) await startReading(world, text);
  const year = await list(world);
  const papers = year.papers
    .filter(({ status }) => status === 'draft')
    .map(({ readingId, revision }) => ({ readingId, expectedRevision: revision }));
  must(await world.call('nga', contract.saveYearPapers, { year: 2024, papers }));
  const { rows } = must(await world.call('nga', assessments.getOverview, { year: 2024 }));
  return [year.columns[0]?.result?.value, rows[0]?.result?.value];
};

const openYear = async () => {
  const world = await newWorld();
  await adoptTargets(world, ['Kim ngạch xuất khẩu 64 triệu USD']);
  return world;
};

describe.each([
  ['its blank date', early(`NĂM 2024${blank(9)}`), late(DATED)],
  ['its title', early('9 THÁNG, ƯỚC CẢ NĂM 2024, KẾ HOẠCH NĂM 2025'), late(DATED)],
  ['the blank dates of both', early(`NĂM 2024${blank(9)}`), late(blank(12))],
])('a table of September, known by %s,', (_, september, december) => {
  it('gives way to that of December without a question', async () => {
    const world = await openYear();
    expect(await save(world, december, september)).toEqual(['63.1', '63.1']);
    expect((await list(world)).questions).toEqual([]);
  });

  it('does not replace it when saved later', async () => {
    const world = await openYear();
    await save(world, december);
    expect(await save(world, september)).toEqual(['63.1', '63.1']);
  });
});

it('does not take 64 for a rounding of 63,1', async () => {
  const world = await openYear();
  await startReading(world, late(DATED));
  await startReading(world, late('').replace('63,1', '64'));
  expect((await list(world)).questions.map(({ kind }) => kind)).toEqual(['two_papers']);
});
