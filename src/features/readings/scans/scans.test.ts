import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { imageSize } from 'image-size';
import { describe, expect, it } from 'vitest';
import { openTestApp, type World } from '../../../../test/harness/index.ts';
import { makePdf } from '../../../../test/papers/make-pdf.ts';
import { writePicturesPdf } from '../../../web/pages/readings/pictures-pdf.ts';
import { contract as notices } from '../../notices/contract.ts';
import { contract } from '../contract.ts';
import { notifyOfScan } from './notify-of-scan.ts';

const { newWorld, store } = await openTestApp();
const SCAN = readFileSync(join(import.meta.dirname, '../../../../test/reading/scans/trang-quet.jpg'));

const upload = (world: World, bytes: Uint8Array = SCAN, name = 'bao-cao.jpg') =>
  world.upload('nga', contract.startReading, { name, bytes });
const open = async (world: World, id: string) => (await world.call('nga', contract.getReading, { id })).body;
const waitUntilRead = async (world: World, id: string) => {
  for (;;) {
    const reading = await open(world, id);
    if (reading.scan?.state !== 'reading') return reading;
    await setTimeout(200);
  }
};

describe('uploading a scan', () => {
  it('answers at once, reads it in the background, and shows where each fact is seen', async () => {
    const world = await newWorld();
    const { status, body } = await upload(world);
    expect(status).toBe(200);
    expect(body).toMatchObject({
      status: 'draft',
      factCount: 0,
      scan: { state: 'reading', pages: 1, done: 0 },
    });
    const reading = await waitUntilRead(world, body.id);
    expect(reading.scan).toMatchObject({ state: 'read', done: 1, problem: null });
    const revenue = reading.facts.find((fact) => fact.kind === 'measure' && fact.value === '137.9');
    // 81.6% of the year's estimate, in the report of the third quarter, is the total since January.
    expect(revenue).toMatchObject({ unit: 'tỷ đồng', period: '2023-9M' });
    const sight = reading.scanned?.sights[revenue?.id ?? ''];
    expect(sight).toMatchObject({ page: 1, doubts: [] });
    expect(sight?.boxes[0]?.x1).toBeGreaterThan(0.4);
    expect(reading.scanned?.pages).toMatchObject([{ page: 1, isPoor: false }]);
    expect((await world.events()).at(-1)).toMatchObject({ verb: 'readings.scan', object_id: body.id });

    const page = { id: body.id, page: 1 };
    expect((await world.call('nga', contract.getScannedPage, page)).status).toBe(200);
    expect((await world.call('nga', contract.getScannedPage, { ...page, page: 2 })).status).toBe(404);
    expect((await world.call('stranger', contract.getScannedPage, page)).status).toBe(404);
  });

  it('is refused above the limit of pages, and for pictures that are no scans', async () => {
    const world = await newWorld();
    const long = await upload(world, makePdf(Array.from({ length: 201 }, () => ({ texts: [] }))), 'dai.pdf');
    expect(long.status).toBe(413);
    expect(JSON.stringify(long.body)).toContain('200 trang');
    const gif = await upload(world, Buffer.from('GIF89a....................'), 'a.gif');
    expect(gif.status).toBe(422);
  });
});

it('reads photographs joined into one file as the pages of one document', async () => {
  const world = await newWorld();
  const page = { ...imageSize(SCAN), jpeg: new Uint8Array(SCAN) };
  const file = new Uint8Array(await writePicturesPdf([page, page]).arrayBuffer());
  const { body } = await upload(world, file, 'IMG_1 (2 trang).pdf');
  expect(body.scan).toMatchObject({ state: 'reading', pages: 2 });
  const reading = await waitUntilRead(world, body.id);
  expect(reading.scanned?.pages).toMatchObject([{ isPoor: false }, { isPoor: false }]);
  expect(reading.text.match(/137,9/g)).toHaveLength(2);
  expect((await world.call('nga', contract.getScannedPage, { id: body.id, page: 2 })).status).toBe(200);
});

it('notifies the person who uploaded it once it is read, until it is saved or thrown away', async () => {
  const world = await newWorld();
  const { body } = await upload(world);
  const listNotices = async (who: 'nga' | 'hoa') => (await world.call(who, notices.listNotices)).body.notices;
  expect(await listNotices('nga')).toEqual([]);
  await waitUntilRead(world, body.id);
  expect(await listNotices('nga')).toMatchObject([
    {
      kind: 'scan_read',
      link: `/readings/${body.id}`,
      title: { vi: 'Đã đọc xong bản quét bao-cao.jpg, chờ xem lại' },
    },
  ]);
  expect(await listNotices('hoa')).toEqual([]);
  await world.call('nga', contract.throwAwayReading, { id: body.id });
  expect(await listNotices('nga')).toEqual([]);

  const other = await upload(world, SCAN, 'mo.jpg');
  await world.call('nga', contract.stopScan, { id: other.body.id });
  await world.run(null, (ctx) => notifyOfScan(ctx, other.body.id, 'failed'));
  expect(await listNotices('nga')).toMatchObject([{ title: { vi: 'Chưa đọc được bản quét mo.jpg' } }]);
});

it('stops, and goes on where it was', async () => {
  const world = await newWorld();
  const { body } = await upload(world);
  const stopped = await world.call('nga', contract.stopScan, { id: body.id });
  expect(stopped.body.scan?.state).toBe('stopped');
  expect((await world.call('stranger', contract.stopScan, { id: body.id })).status).toBe(404);
  expect((await open(world, body.id)).facts).toEqual([]);
  const going = await world.call('nga', contract.continueScan, { id: body.id });
  expect(going.body.scan?.state).toBe('reading');
  expect((await waitUntilRead(world, body.id)).facts.length).toBeGreaterThan(3);
  expect((await world.events()).map(({ verb }) => verb)).toEqual(
    expect.arrayContaining(['readings.stop_scan', 'readings.continue_scan', 'readings.scan']),
  );
});

it('cannot be saved before it is read', async () => {
  const world = await newWorld();
  const { body } = await upload(world);
  await world.call('nga', contract.stopScan, { id: body.id });
  const { status, body: problem } = await world.call('nga', contract.commitReading, {
    id: body.id,
    expectedRevision: 0,
    period: '2023',
    document: { type: 'bao_cao', title: 'Báo cáo' },
  });
  expect(status).toBe(422);
  expect(JSON.stringify(problem)).toContain('scan_unread');
});

it('goes on after the process that read it has ended', async () => {
  const world = await newWorld();
  const { body } = await upload(world);
  await world.call('nga', contract.stopScan, { id: body.id });
  // As an ended process leaves it: claimed, and no longer renewed.
  await store.db
    .updateTable('reading_scan')
    .set({ state: 'reading', claimed_until: '2020-01-01T00:00:00Z' })
    .where('reading_id', '=', body.id)
    .execute();
  const { readWaitingScans } = await import('./read-scans.ts');
  await readWaitingScans(store, { complain: () => {} });
  expect((await open(world, body.id)).scan?.state).toBe('read');
});
