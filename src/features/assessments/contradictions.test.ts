// Two documents with different figures for one target are a contradiction until a person has settled it.
import { expect, it } from 'vitest';
import { openSharedApp } from '../../../test/harness/index.ts';
import { adoptTargets, must, readIn } from '../../../test/harness/read-documents.ts';
import { saveOnYearPage } from '../../../test/harness/year-page.ts';
import { contract as documentFigures } from '../document-figures/contract.ts';
import { contract as indicators } from '../indicators/contract.ts';
import { contract as readings } from '../readings/contract.ts';
import { contract } from './contract.ts';

const { newWorld } = await openSharedApp();

const report = (day: number, amount: number) =>
  `Ngày ${day} tháng 01 năm 2025\nBÁO CÁO\nKết quả năm 2024\n\nKim ngạch xuất khẩu đạt ${amount} triệu USD.`;

const openYear = async () => {
  const world = await newWorld();
  await adoptTargets(world, ['Kim ngạch xuất khẩu 900 triệu USD']);
  const overview = async () => must(await world.call('nga', contract.getOverview, { year: 2024 }));
  return {
    world,
    overview,
    /** Saves a report without a review, and returns the id of its figure. */
    save: async (day: number, amount: number) => {
      const { documentId } = await readIn(world, `bao-cao-${day}.txt`, report(day, amount));
      const { figures } = must(await world.call('nga', documentFigures.listDocumentFigures, { documentId }));
      return figures[0]!.id;
    },
    pairs: async () =>
      (await overview()).findings.map(({ message }) => message.vi.replace(/.*cùng một kỳ, /, '')),
  };
};

it.each([
  ['earlier', 0],
  ['later', 1],
])('lists two figures, except while the %s one is withdrawn', async (_, at) => {
  const { world, save, pairs } = await openYear();
  const ids = [[await save(10, 910), await save(20, 930)][at]!];
  expect(await pairs()).toEqual(['930 và 910']);
  must(await world.call('nga', readings.withdrawDocumentFigures, { ids }));
  expect(await pairs()).toEqual([]);
  must(await world.call('nga', readings.restoreDocumentFigures, { ids }));
  expect(await pairs()).toEqual(['930 và 910']);
});

it('does not list a round figure that a later report states with more digits', async () => {
  const { save, pairs } = await openYear();
  await save(10, 910);
  await save(20, 914);
  expect(await pairs()).toEqual([]);
  await save(25, 916);
  expect(await pairs()).toEqual(['916 và 914']);
});

it('keeps the contradiction between two others when a third figure is withdrawn', async () => {
  const { world, save, pairs } = await openYear();
  await save(10, 910);
  await save(15, 920);
  must(await world.call('nga', readings.withdrawDocumentFigures, { ids: [await save(20, 930)] }));
  expect(await pairs()).toEqual(['920 và 910']);
});

it.each([
  ['earlier', 0, '930'],
  ['later', 1, '910'],
])('does not list the old value of the %s figure after its correction', async (_, at, value) => {
  const { world, save, pairs } = await openYear();
  const id = [await save(10, 910), await save(20, 930)][at]!;
  must(await world.call('nga', readings.correctDocumentFigure, { id, value }));
  expect(await pairs()).toEqual([]);
});

it.each([
  ['later', 10, 20, 'use-newer'],
  ['earlier', 20, 10, 'use-older'],
])(
  'does not list a figure over which a person chose that of the %s report',
  async (_, saved, day, answer) => {
    const { world, save, pairs, overview } = await openYear();
    await save(saved, 910);
    expect(await saveOnYearPage(world, report(day, 930), answer)).toEqual(['two_papers']);
    expect((await overview()).rows[0]?.result?.value).toBe('930');
    expect(await pairs()).toEqual([]);
    await save(25, 950);
    expect(await pairs()).toEqual(['950 và 930']);
  },
);

it('does not list figures that a person has replaced by an entered value', async () => {
  const { world, save, pairs, overview } = await openYear();
  await save(10, 910);
  await save(20, 930);
  const { indicator, unit, result } = (await overview()).rows[0]!;
  const cell = { indicatorId: indicator!.id, unitId: unit.id, period: '2024', vintage: result!.vintage! };
  must(
    await world.call('nga', indicators.reportValue, {
      ...cell,
      kind: 'actual',
      value: '925',
      reason: 'Đã rà',
    }),
  );
  expect(await pairs()).toEqual([]);
});

it('does not list a pair that was decided in a document whose facts are compressed', async () => {
  const { world, save, pairs } = await openYear();
  await save(10, 910);
  const cited = Array.from({ length: 1_001 }, (_, i) => `Căn cứ Quyết định số ${i + 1}/QĐ-UBND.`);
  const text = [report(20, 930), ...cited].join('\n');
  expect(await saveOnYearPage(world, text, 'use-newer')).toEqual(['two_papers']);
  expect(await pairs()).toEqual([]);
});
