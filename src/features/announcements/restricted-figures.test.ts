// Publishing opens the table of targets and computed numbers too, so their restricted sources are named before.
import { expect, it } from 'vitest';
import { filled } from '../../../test/harness/article.ts';
import { openSharedApp } from '../../../test/harness/index.ts';
import { acceptAll, adoptTargets, must } from '../../../test/harness/read-documents.ts';
import type { World } from '../../../test/harness/world.ts';
import { contract as assessments } from '../assessments/contract.ts';
import { contract as documents } from '../documents/contract.ts';
import { contract } from './contract.ts';
import { plainText } from './rules.ts';

const { newWorld } = await openSharedApp();

const openYear = async () => {
  const world = await newWorld();
  await adoptTargets(world, ['Kim ngạch xuất khẩu đạt 1.500 triệu USD']);
  return world;
};

const save = async (world: World, period: string, text: string): Promise<string> =>
  (await acceptAll(world, `BÁO CÁO\nKết quả ${period}\n${text}`)).documentId;
const exportsOf = (amount: string) => `Kim ngạch xuất khẩu đạt ${amount} triệu USD.`;

const restrict = async (world: World, id: string): Promise<void> => {
  const { type, title, revision } = must(await world.call('nga', documents.getDocument, { id }));
  must(
    await world.call('nga', documents.updateDocument, {
      id,
      type,
      title,
      confidentiality: 'restricted',
      expectedRevision: revision,
    }),
  );
};

const compose = async (world: World) =>
  must(await world.call('nga', contract.composeAnnouncement, { period: '2024' }));

const countRestricted = async (world: World, id: string): Promise<number> =>
  must(await world.call('nga', contract.listAnnouncementSources, { id })).internalParts.filter(
    ({ kind, isRestricted }) => kind === 'figures' && isRestricted,
  ).length;

it('names the source of a result that only the table of targets has', async () => {
  const world = await openYear();
  await restrict(world, await save(world, 'năm 2024', exportsOf('1.600')));
  const { id, title, official, revision } = await compose(world);
  const content = { lead: '', sections: [{ heading: 'Kết quả', blocks: [] }] };
  must(
    await world.call('nga', contract.saveAnnouncement, {
      id,
      title,
      official,
      content,
      expectedRevision: revision,
    }),
  );
  expect(await countRestricted(world, id)).toBe(1);
});

it('names the source of the year before, from which a growth was computed', async () => {
  const world = await openYear();
  await restrict(world, await save(world, 'năm 2023', exportsOf('1.234')));
  await save(world, 'năm 2024', exportsOf('1.600'));
  const { id, content } = await compose(world);
  expect(plainText(content)).toContain('29,66%');
  expect(await countRestricted(world, id)).toBe(1);
});

it('names the source of a quarter that was added to the year', async () => {
  const world = await openYear();
  for (const quarter of ['I', 'II', 'III']) await save(world, `quý ${quarter} năm 2024`, exportsOf('400'));
  await restrict(world, await save(world, 'quý IV năm 2024', exportsOf('411')));
  const { id, content } = await compose(world);
  expect(plainText(content)).toContain('1.611');
  expect(await countRestricted(world, id)).toBe(1);
});

it('neither states nor offers what was restricted after the figures were frozen', async () => {
  const world = await openYear();
  const before = await save(world, 'năm 2023', 'Thu ngân sách đạt 2.777 tỷ đồng.');
  const poverty = await save(world, 'giảm nghèo năm 2024', 'Tỷ lệ hộ nghèo giảm còn 2,67%.');
  await save(world, 'năm 2024', 'Thu ngân sách đạt 3.100 tỷ đồng.');
  const { id: snapshotId } = must(
    await world.call('nga', assessments.takeSnapshot, { period: '2024', reason: 'Chốt' }),
  );
  const offered = async () => {
    const { id, content } = must(await world.call('nga', contract.composeAnnouncement, { snapshotId }));
    const { results } = must(await world.call('nga', contract.listAnnouncementResults, { id }));
    const text = [plainText(content), ...results.flatMap(({ runs }) => runs.map((run) => run.text))].join();
    return ['3.100', '2.777', '2,67'].filter((figure) => text.includes(figure));
  };
  expect(await offered()).toEqual(['3.100', '2.777', '2,67']);
  for (const id of [before, poverty]) await restrict(world, id);
  expect(await offered()).toEqual(['3.100']);
});

it('tells the public the quarters of a sum, with the value only of a public document', async () => {
  const world = await openYear();
  const ids = [];
  for (const [at, quarter] of ['I', 'II', 'III', 'IV'].entries())
    ids.push(await save(world, `quý ${quarter} năm 2024`, exportsOf(`41${at}`)));
  const [opened = '', , , hidden = ''] = ids;
  await restrict(world, hidden);
  const draft = await compose(world);
  const { id } = draft;
  const listNamed = async () =>
    must(await world.call('nga', contract.listAnnouncementSources, { id })).internalParts.flatMap(
      ({ documentId }) => documentId ?? [],
    );
  expect(await listNamed()).toContain(opened);
  must(await world.call('nga', documents.setDocumentPublic, { id: opened, isPublic: true }));
  expect(await listNamed()).not.toContain(opened);
  const { revision } = must(await world.call('nga', contract.saveAnnouncement, filled(draft)));
  must(
    await world.call('nga', contract.publishAnnouncement, {
      id,
      expectedRevision: revision,
      confirmsInternal: true,
    }),
  );

  const { picture } = must(await world.call('nobody', contract.getPublicTargets, { body: world.slug }));
  const factId = picture?.targets[0]?.result?.factId ?? '';
  const { inputs = [] } = must(
    await world.call('nobody', contract.getPublicFact, { body: world.slug, factId }),
  );
  expect(inputs.map(({ label, source }) => [label.vi, Boolean(source?.title)])).toEqual([
    ['Quý I/2024: 410 triệu USD', true],
    ['Quý II/2024', false],
    ['Quý III/2024', false],
    ['Quý IV/2024', false],
  ]);
});

it('quotes no figure in a reminder that was restricted after the figures were frozen', async () => {
  const world = await openYear();
  await acceptAll(
    world,
    'Ngày 24 tháng 6 năm 2024\nBÁO CÁO\nKết quả 6 tháng năm 2024\nƯớc cả năm 2024, kim ngạch xuất khẩu đạt 1.450 triệu USD.',
  );
  const later = await save(world, '10 tháng năm 2024', exportsOf('1.577'));
  const { id: snapshotId } = must(
    await world.call('nga', assessments.takeSnapshot, { period: '2024', reason: 'Chốt' }),
  );
  const draft = async () =>
    JSON.stringify(must(await world.call('nga', contract.composeAnnouncement, { snapshotId })).content);
  expect(await draft()).toContain('1.577');
  await restrict(world, later);
  expect(await draft()).not.toContain('1.577');
});
