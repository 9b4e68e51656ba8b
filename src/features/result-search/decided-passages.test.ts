// The search does not ask again about what a person has answered or corrected.
import { describe, expect, it } from 'vitest';
import { openSharedApp } from '../../../test/harness/index.ts';
import { acceptAll, adoptTargets, must, readIn, saveReading } from '../../../test/harness/read-documents.ts';
import { open, startReading } from '../../../test/harness/reading.ts';
import { saveOnYearPage } from '../../../test/harness/year-page.ts';
import { contract as assessments } from '../assessments/contract.ts';
import { contract as documentFigures } from '../document-figures/contract.ts';
import { contract as readings } from '../readings/contract.ts';
import { contract } from './contract.ts';

const { newWorld } = await openSharedApp();

const year = 2024;
const report = (text: string) => `Ngày 20 tháng 01 năm 2025\nBÁO CÁO\nKết quả năm 2024\n\n${text}`;

const openYear = async () => {
  const world = await newWorld();
  await adoptTargets(world, ['Tổng đàn hươu 35.000 con']);
  const { rows } = must(await world.call('nga', assessments.getOverview, { year }));
  const ofTarget = { year, indicatorId: rows[0]!.indicator!.id };
  return {
    world,
    listed: async () =>
      must(await world.call('nga', contract.listResultCandidates, ofTarget)).candidates.flatMap(
        ({ value }) => value ?? [],
      ),
    asked: async () =>
      must(await world.call('nga', contract.listOverlookedResults, { year })).results.map(
        ({ candidate }) => candidate.value,
      ),
    firstFigure: async (documentId: string) =>
      must(await world.call('nga', documentFigures.listDocumentFigures, { documentId })).figures[0]!,
  };
};

describe('a number of another place', () => {
  const neighbour = (text: string) =>
    `Hà Tĩnh: chăn nuôi năm 2024 khởi sắc\nNgày 15/01/2025, UBND tỉnh Hà Tĩnh họp tổng kết năm 2024. ${text}`;
  const HERD = 'Cả năm 2024, tổng đàn hươu đạt 36.100 con.';
  const OWN = report('Nghề nuôi hươu vẫn lên. Đợt kiểm đếm vừa xong ghi nhận 39.420 con.');

  it('is asked about while only the reader has named the place', async () => {
    const { world, asked } = await openYear();
    await readIn(world, 'bai-bao.txt', neighbour(HERD));
    expect(await asked()).toEqual(['36100']);
  });

  it.each([
    ['was read', HERD],
    ['was not read', 'Đàn lợn đạt 400.000 con. Tổng đàn hươu cả năm 2024, chốt sổ, 36.100 con là số cuối.'],
  ])('that %s is listed last and not asked about, once a person has confirmed the place', async (_, text) => {
    const { world, asked, listed } = await openYear();
    expect(await saveOnYearPage(world, neighbour(text), 'document_only')).toEqual(['place']);
    expect(await asked()).toEqual([]);
    await acceptAll(world, OWN);
    expect((await listed()).slice(0, 2)).toEqual(['39420', '36100']);
  });

  it('is listed last once a person has moved its figure there', async () => {
    const { world, listed, firstFigure } = await openYear();
    await acceptAll(world, OWN);
    const { id } = await firstFigure((await acceptAll(world, report(HERD))).documentId);
    must(await world.call('nga', readings.correctDocumentFigure, { id, place: 'tỉnh Hà Tĩnh' }));
    expect(await listed()).toEqual(['39420', '36100']);
  });
});

describe('a passage that a person has corrected', () => {
  const TEXT = report(
    'Đàn bò đạt 900 con. Tổng đàn hươu cả năm ước đạt 36.200 con, tăng 6% so với năm 2023.',
  );

  it.each([
    { value: '36500' },
    { value: '36500', kind: 'actual' as const },
    { value: '36500', period: '2023' },
    { value: '36500', place: 'tỉnh Hà Tĩnh' },
    { kind: 'target' as const },
  ])('to %o is not asked about, but is still listed', async (change) => {
    const { world, asked, listed } = await openYear();
    const { documentId } = await acceptAll(world, TEXT);
    const { figures } = must(await world.call('nga', documentFigures.listDocumentFigures, { documentId }));
    const { id } = figures.find(({ value }) => value === '36200')!;
    must(await world.call('nga', readings.correctDocumentFigure, { id, ...change }));
    expect(await asked()).toEqual([]);
    expect(await listed()).toContain('36200');
  });

  it.each([
    { value: '36500' },
    { period: '2023' },
    { place: 'tỉnh Hà Tĩnh' },
    { measureKind: 'target' as const },
  ])('to %o before saving is not asked about', async (change) => {
    const { world, asked } = await openYear();
    const id = await startReading(world, TEXT);
    const { facts, revision } = await open(world, id);
    const fact = facts.filter((one) => one.kind === 'measure').find(({ value }) => value === '36200')!;
    const state = { status: 'accepted' as const, fact: { ...fact, ...change } };
    const decisions = [{ factId: fact.id, state }];
    must(await world.call('nga', readings.saveDecisions, { id, since: revision, decisions }));
    await saveReading(world, id, false);
    expect(await asked()).toEqual([]);
  });

  it('does not hide the number of a later document', async () => {
    const { world, asked, firstFigure } = await openYear();
    const earlier = report('Tổng đàn hươu ước đạt 35.200 con.').replace('20 tháng', '05 tháng');
    const { id } = await firstFigure((await acceptAll(world, earlier)).documentId);
    must(await world.call('nga', readings.correctDocumentFigure, { id, value: '35600' }));
    await acceptAll(world, report('Nghề nuôi hươu vẫn lên. Đợt kiểm đếm vừa xong ghi nhận 36.420 con.'));
    expect(await asked()).toEqual(['36420']);
  });
});
