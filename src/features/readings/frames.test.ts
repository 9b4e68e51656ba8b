import { describe, expect, it } from 'vitest';
import { openSharedApp, type World } from '../../../test/harness/index.ts';
import { must } from '../../../test/harness/read-documents.ts';
import { contract as announcements } from '../announcements/contract.ts';
import { plainText } from '../announcements/rules.ts';
import { contract as documentFigures } from '../document-figures/contract.ts';
import { contract as yearPapers } from '../year-papers/contract.ts';
import { contract, type FrameChange } from './contract.ts';

const { newWorld } = await openSharedApp();

const RESOLUTION = `NGHỊ QUYẾT
Về nhiệm vụ năm 2024

Các chỉ tiêu chủ yếu năm 2024:
- Thu ngân sách nhà nước 360 tỷ đồng
- Diện tích rừng trồng mới 500 ha`;
const FIGURES = 'Thu ngân sách nhà nước đạt 396 tỷ đồng. Diện tích rừng trồng mới đạt 512 ha.';

const upload = async (world: World, bytes: string) =>
  must(await world.upload('nga', contract.startReading, { name: 'van-ban.txt', bytes })).id;
const framesOf = async (world: World, id: string) =>
  must(await world.call('nga', contract.listReadingFrames, { id }));
const yearOf = async (world: World) =>
  must(await world.call('nga', yearPapers.listYearPapers, { year: 2024 }));

/** For the largest group, or its first `count` figures. */
const requestFor = async (world: World, id: string, count?: number) => {
  const { revision, groups } = await framesOf(world, id);
  return { id, expectedRevision: revision, factIds: groups[0]!.figures.slice(0, count).map((one) => one.id) };
};
const correct = async (world: World, id: string, change: FrameChange, count?: number) =>
  must(
    await world.call('nga', contract.correctReadingFrame, {
      ...(await requestFor(world, id, count)),
      ...change,
    }),
  );

const saveAndCompose = async (world: World) => {
  const papers = (await yearOf(world)).papers.map((one) => ({
    readingId: one.readingId,
    expectedRevision: one.revision,
  }));
  must(await world.call('nga', yearPapers.saveYearPapers, { year: 2024, papers, adoptedOn: '2023-12-08' }));
  return plainText(
    must(await world.call('nga', announcements.composeAnnouncement, { period: '2024' })).content,
  );
};

describe('correcting the frame of a reading', () => {
  it.each<[string, FrameChange, string[]]>([
    ['Kết quả năm 2023\nNgày 20/12, tỉnh họp báo.', { period: '2024' }, ['396', '512']],
    ['Một năm khởi sắc', { period: '2024' }, ['396', '512']],
    ['Mục tiêu năm 2024', { isPlan: false }, ['396', '512']],
    ['Kết quả năm 2024 của tỉnh Sơn Trà', { place: null }, ['396', '512']],
    ['Kết quả năm 2024', { period: '2024-5M' }, []],
    ['Kết quả năm 2024', { place: 'huyện Ba Tri' }, []],
  ])('below %j to %j gives a draft with %j, without a question', async (title, change, stated) => {
    const world = await newWorld();
    await upload(world, RESOLUTION);
    await correct(world, await upload(world, `${title}\n${FIGURES}`), change);
    expect((await world.events()).at(-1)).toMatchObject({
      verb: 'readings.correct_frame',
      data: { count: 2, ...change },
    });
    expect(await yearOf(world)).toMatchObject({ papers: [{}, { issuedOn: null }], questions: [] });
    expect((await saveAndCompose(world)).match(/396|512/g) ?? []).toEqual(stated);
  });

  it('makes a list that was read as results the resolution of its year', async () => {
    const world = await newWorld();
    const id = await upload(world, `Kết quả năm 2023\n${FIGURES}`);
    await correct(world, id, { period: '2024', isPlan: true });
    expect(await yearOf(world)).toMatchObject({
      newResolution: { readingId: id },
      papers: [{ frame: { period: '2024', isPlan: true, place: null } }],
      columns: [{ plans: [{ value: '396' }] }, { plans: [{ value: '512' }] }],
    });
  });

  it('leaves the figures that were not chosen, and keeps what the review has decided', async () => {
    const world = await newWorld();
    const id = await upload(world, `Kết quả năm 2024\n${FIGURES}`);
    const fact = { ...must(await world.call('nga', contract.getReading, { id })).facts[0]!, value: '397' };
    const decisions = [{ factId: fact.id, state: { status: 'accepted' as const, fact } }];
    must(await world.call('nga', contract.saveDecisions, { id, since: 0, decisions }));
    await correct(world, id, { place: 'cả nước' }, 1);
    expect((await framesOf(world, id)).groups.map(({ place }) => place)).toEqual(['cả nước', null]);
    expect(must(await world.call('nga', contract.listChanges, { id, since: 1 })).changes).toMatchObject([
      { state: { status: 'accepted', fact: { value: '397', place: 'cả nước' } } },
    ]);
  });

  it('rejects other people, bad input, an old revision and a saved reading', async () => {
    const world = await newWorld();
    const id = await upload(world, RESOLUTION);
    const request = { ...(await requestFor(world, id)), period: '2025' };
    for (const [who, status] of [
      ['mai', 403],
      ['stranger', 404],
    ] as const) {
      expect((await world.call(who, contract.listReadingFrames, { id })).status).toBe(status);
      expect((await world.call(who, contract.correctReadingFrame, request)).status).toBe(status);
    }
    const send = (more: object) => world.call('nga', contract.correctReadingFrame, { ...request, ...more });
    for (const [field, value] of Object.entries({ period: '2024-13M', factIds: ['unknown'] }))
      expect(await send({ [field]: value })).toMatchObject({ status: 400, body: { errors: [{ field }] } });
    expect((await send({ expectedRevision: 7 })).status).toBe(409);
    expect((await framesOf(world, id)).groups).toMatchObject([{ period: '2024' }]);
    await saveAndCompose(world);
    expect((await send({})).status).toBe(422);
  });
});

describe('correcting a frame and correcting it back', () => {
  const REPORT = `Ngày 18 tháng 12 năm 2024
BÁO CÁO
Kết quả năm 2024

Đến ngày 15/12, thu ngân sách nhà nước đạt 350 tỷ đồng. Diện tích rừng trồng mới năm 2024 ước đạt 512 ha.`;
  const AS_READ = [
    { value: '350', kind: 'actual', countedTo: '2024-12-15', issuedOn: '2024-12-18' },
    { value: '512', kind: 'estimate', countedTo: null },
  ];
  const listResults = async (world: World) =>
    must(await world.call('nga', documentFigures.listDocumentFigures, {})).figures.filter(
      ({ value }) => value === '350' || value === '512',
    );

  it('keeps the date, the cut-off day and the estimates of a reading', async () => {
    const world = await newWorld();
    await upload(world, RESOLUTION);
    const id = await upload(world, REPORT);
    const getHeader = async () => must(await world.call('nga', contract.getReading, { id })).header;
    const header = await getHeader();
    for (const change of [{ period: '2025' }, { isPlan: true }, { period: '2024' }, { isPlan: false }])
      await correct(world, id, change);
    expect(await getHeader()).toEqual(header);
    await saveAndCompose(world);
    expect(await listResults(world)).toMatchObject(AS_READ);
  });

  it('keeps them after saving', async () => {
    const world = await newWorld();
    for (const text of [RESOLUTION, REPORT]) await upload(world, text);
    await saveAndCompose(world);
    const id = (await listResults(world))[0]?.id ?? '';
    const changes = [{ period: '2023' }, { kind: 'target' }, { period: '2024' }, { kind: 'actual' }] as const;
    for (const change of changes)
      must(await world.call('nga', contract.correctDocumentFigure, { id, withAlike: true, ...change }));
    expect(await listResults(world)).toMatchObject(AS_READ);
  });
});
