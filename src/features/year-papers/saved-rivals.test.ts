// A new document that disagrees with results that are saved already.
import { expect, it } from 'vitest';
import { openSharedApp } from '../../../test/harness/index.ts';
import { acceptAll, adoptTargets, must } from '../../../test/harness/read-documents.ts';
import { startReading } from '../../../test/harness/reading.ts';
import type { World } from '../../../test/harness/world.ts';
import { contract as assessments } from '../assessments/contract.ts';
import { contract as readings } from '../readings/contract.ts';
import { contract } from './contract.ts';
import { listRivalPairs } from './rules.ts';

const { newWorld } = await openSharedApp();

const report = (year: number, day: number, text: string) =>
  `Ngày ${day} tháng 1 năm ${year + 1}\nBÁO CÁO\nKết quả năm ${year}\n\n${text}`;
const revenue = (amount: number) => `Thu ngân sách nhà nước đạt ${amount} tỷ đồng.`;

const openYear = async (amounts: Record<number, number>) => {
  const world = await newWorld();
  await adoptTargets(world, ['Thu ngân sách nhà nước 130 tỷ đồng']);
  for (const [day, amount] of Object.entries(amounts))
    await acceptAll(world, report(2024, Number(day), revenue(amount)));
  return world;
};

const list = async (world: World, readingId: string) =>
  must(await world.call('nga', contract.listYearPapers, { readingId }));

const listPairs = async (world: World, readingId: string) =>
  listRivalPairs((await list(world, readingId)).questions, readingId).map(({ own, other }) => [
    own.value,
    other.value,
  ]);

/** `answerId`: the answer to the only question; none leaves it open. */
const save = async (world: World, id: string, answerId?: string) => {
  const { year, questions } = await list(world, id);
  const answer = questions[0]?.answers.find((one) => one.id === answerId);
  const decisions = answer?.decisions.map(({ factId, state }) => ({ factId, state })) ?? [];
  const { revision } = answer
    ? must(await world.call('nga', readings.saveDecisions, { id, since: 0, decisions }))
    : { revision: 0 };
  const papers = [{ readingId: id, expectedRevision: revision }];
  must(await world.call('nga', contract.saveYearPapers, { year, papers }));
};

const getResult = async (world: World, year: number) =>
  must(await world.call('nga', assessments.getOverview, { year })).rows[0]?.result?.value;

it('compares it only with the saved result that is in use', async () => {
  const world = await openYear({ 6: 133, 10: 143 });
  const id = await startReading(world, report(2024, 9, revenue(142)));
  expect(await listPairs(world, id)).toEqual([['142', '143']]);
  await save(world, id, 'use-older');
  expect(await getResult(world, 2024)).toBe('142');
});

it('compares it with an older result that was preferred to a later one', async () => {
  const world = await openYear({ 10: 143 });
  await save(world, await startReading(world, report(2024, 6, revenue(133))), 'use-older');
  expect(await listPairs(world, await startReading(world, report(2024, 12, revenue(138))))).toEqual([
    ['138', '133'],
  ]);
});

const restate = async (amount: number) => {
  const world = await openYear({ 6: 132 });
  await adoptTargets(world, ['Thu ngân sách nhà nước 140 tỷ đồng'], 2025);
  const annex = `Chỉ tiêu\tĐVT\tThực hiện năm 2024\tThực hiện năm 2025\nThu ngân sách nhà nước\tTỷ đồng\t${amount}\t146`;
  return { world, id: await startReading(world, report(2025, 8, annex)) };
};

it.each([
  ['use-older', '132'],
  ['use-newer', '128'],
  [undefined, '132'],
])('asks before a column of the next year changes a result; %s leaves %s', async (answer, result) => {
  const { world, id } = await restate(128);
  expect(await listPairs(world, id)).toEqual([['128', '132']]);
  expect((await list(world, id)).columns).toMatchObject([{ result: { value: '146' }, isWaiting: false }]);
  await save(world, id, answer);
  expect([await getResult(world, 2024), await getResult(world, 2025)]).toEqual([result, '146']);
});

it('asks nothing where that column repeats the result', async () => {
  const { world, id } = await restate(132);
  expect((await list(world, id)).questions).toEqual([]);
});
