import { describe, expect, it } from 'vitest';
import { openSharedApp, type World } from '../../../test/harness/index.ts';
import { adoptTargets, must } from '../../../test/harness/read-documents.ts';
import { named, open, startReading } from '../../../test/harness/reading.ts';
import { contract as assessments } from '../assessments/contract.ts';
import { contract as documentFigures } from '../document-figures/contract.ts';
import { contract, type FactState } from './contract.ts';

const { newWorld } = await openSharedApp();

const NAME = 'Sản lượng dưa hấu';

const openYear = async () => {
  const world = await newWorld();
  await adoptTargets(world, [
    'Sản lượng tôm nuôi đạt 700 tấn',
    'Sản lượng muối đạt 650 tấn',
    'Giá trị sản xuất công nghiệp tăng 9%',
  ]);
  const { rows } = must(await world.call('nga', assessments.getOverview, { year: 2024 }));
  const [shrimp = '', salt = '', industry = ''] = rows.map(({ indicator }) => indicator?.id);
  return { world, shrimp, salt, industry };
};

const read = (world: World, day: number, text = `${NAME} đạt ${700 + day} tấn.`) =>
  startReading(world, `Ngày ${day} tháng 12 năm 2024\nBÁO CÁO\nKết quả năm 2024\n\n${text}`);

const saveReading = async (world: World, id: string, link?: FactState['link']) => {
  const { facts, revision } = await open(world, id);
  const factId = named(facts, '').id;
  const decisions = [{ factId, state: { status: 'accepted' as const, ...(link && { link }) } }];
  must(await world.call('nga', contract.saveDecisions, { id, since: revision, decisions }));
  const { documentId } = must(
    await world.call('nga', contract.commitReading, {
      id,
      expectedRevision: (await open(world, id)).revision,
      period: '2024',
      document: { type: 'bao_cao', title: 'Kết quả năm 2024' },
    }),
  );
  return must(await world.call('nga', documentFigures.listDocumentFigures, { documentId })).figures[0]!;
};

const save = async (world: World, day: number, link?: FactState['link']) =>
  saveReading(world, await read(world, day), link);

const link = async (world: World, { id }: { id: string }, indicatorId: string | null) =>
  must(await world.call('nga', contract.correctDocumentFigure, { id, indicatorId }));
const withdraw = async (world: World, { id }: { id: string }) =>
  must(await world.call('nga', contract.withdrawDocumentFigures, { ids: [id] }));
const restore = async (world: World, { id }: { id: string }) =>
  must(await world.call('nga', contract.restoreDocumentFigures, { ids: [id] }));

const learnedFor = async (world: World, name = NAME, unit = 'tấn') =>
  must(await world.call('nga', contract.suggestIndicators, { id: await read(world, 1), name, unit }))
    .suggestions.filter(({ why }) => why === 'learned')
    .map(({ indicatorId }) => indicatorId);

describe('a name that a user linked to an indicator', () => {
  it('is forgotten when the figure is unlinked, although a later figure has followed it', async () => {
    const { world, shrimp } = await openYear();
    const first = await save(world, 10);
    await link(world, first, shrimp);
    expect((await save(world, 12)).subjectId).toBe(shrimp);
    await link(world, first, null);
    expect((await save(world, 14)).subjectId).not.toBe(shrimp);

    await link(world, first, shrimp);
    expect(await learnedFor(world)).toEqual([shrimp]);
  });

  it('leads only to the new indicator after a relink, of a saved figure or in a review', async () => {
    const { world, shrimp, salt } = await openYear();
    await link(world, await save(world, 10, { to: 'indicator', indicatorId: shrimp }), salt);
    expect(await learnedFor(world)).toEqual([salt]);
    await save(world, 12, { to: 'indicator', indicatorId: shrimp });
    expect(await learnedFor(world)).toEqual([shrimp]);
  });

  it('is forgotten when a review links it to nothing', async () => {
    const { world, shrimp } = await openYear();
    await link(world, await save(world, 10), shrimp);
    await save(world, 12, { to: 'nothing' });
    expect((await save(world, 14)).subjectId).not.toBe(shrimp);
  });

  it('stays when only one of two figures of that name in a document is refused', async () => {
    const { world, shrimp } = await openYear();
    await link(world, await save(world, 10), shrimp);
    const id = await read(world, 12, `${NAME} đạt 690 tấn.\n\n${NAME} đạt 720 tấn.`);
    const { facts, revision } = await open(world, id);
    const decisions = [{ factId: facts[1]!.id, state: { status: 'accepted' as const } }];
    must(await world.call('nga', contract.saveDecisions, { id, since: revision, decisions }));
    await saveReading(world, id, { to: 'nothing' });
    expect(await learnedFor(world)).toEqual([shrimp]);
  });

  it('is not used while every figure that a user linked is withdrawn', async () => {
    const { world, shrimp } = await openYear();
    const corrected = await save(world, 10);
    await link(world, corrected, shrimp);
    const reviewed = await save(world, 12, { to: 'indicator', indicatorId: shrimp });
    await withdraw(world, await save(world, 14));
    await save(world, 16);
    await withdraw(world, corrected);
    expect(await learnedFor(world)).toEqual([shrimp]);
    await withdraw(world, reviewed);
    expect((await save(world, 18)).subjectId).not.toBe(shrimp);
    await restore(world, corrected);
    expect(await learnedFor(world)).toEqual([shrimp]);
  });

  it('is forgotten where only the growth of the figure was linked', async () => {
    const { world, industry } = await openYear();
    const name = 'Doanh thu làng nghề';
    const figure = await saveReading(world, await read(world, 10, `${name} đạt 82 tỷ đồng, tăng 11%.`));
    await link(world, figure, industry);
    expect(await learnedFor(world, name, '%')).toEqual([industry]);
    await withdraw(world, figure);
    expect(await learnedFor(world, name, '%')).toEqual([]);
    await restore(world, figure);
    expect(await learnedFor(world, name, '%')).toEqual([industry]);
    await link(world, figure, null);
    expect(await learnedFor(world, name, '%')).toEqual([]);
  });
});
