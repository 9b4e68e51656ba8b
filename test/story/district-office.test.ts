// The office of a district's own body brings in a workbook, a pasted block and a scan, and changes no proposed column.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { contract as assessments } from '../../src/features/assessments/contract.ts';
import { contract as forms } from '../../src/features/forms/contract.ts';
import { contract as indicators } from '../../src/features/indicators/contract.ts';
import { contract as people } from '../../src/features/people/contract.ts';
import { contract as readings } from '../../src/features/readings/contract.ts';
import { contract as resolutions } from '../../src/features/resolutions/contract.ts';
import { openTestApp, type World } from '../harness/index.ts';

const { newWorld, store } = await openTestApp();
const fileOf = (path: string) => readFileSync(join(import.meta.dirname, '..', path));

const TARGETS = [
  ['VON', 'Vốn đầu tư công', 'tỷ đồng', '40'],
  ['MUOI', 'Sản lượng muối', 'tấn', '4000'],
  ['THU', 'Thu ngân sách trên địa bàn', 'tỷ đồng', '169'],
  ['LUA', 'Sản lượng lúa', 'tấn', '67600'],
] as const;

let world: World;
let districtId: string;
const indicatorIds = new Map<string, string>();

const must = <T>({ status, body }: { status: number; body: T }): T => {
  expect(status, JSON.stringify(body)).toBe(200);
  return body;
};

/** Turns the province of the harness into a district with two offices and three communes. */
const makeDistrict = async () => {
  districtId = world.unit.TINH;
  for (const [id, code, name, kind] of [
    [districtId, 'HUYEN', 'Huyện Cồn Sậy', 'district'],
    [world.unit.STC, 'PTC', 'Phòng Tài chính', 'department'],
    [world.unit.SCT, 'PKT', 'Phòng Kinh tế', 'department'],
    [world.unit.BT, 'X1', 'Xã Bến Cỏ', 'commune'],
    [world.unit.BTX, 'X2', 'Xã Rạch Mới', 'commune'],
  ] as const)
    await store.db
      .updateTable('org_unit')
      .set({ code, name, kind, parent_id: id === districtId ? null : districtId })
      .where('id', '=', id)
      .execute();
  const town = { code: 'X3', name: 'Thị trấn Vàm Lở', kind: 'commune', parentId: districtId } as const;
  must(await world.call('quan', people.createUnit, town));
};

const adoptTargets = async () => {
  const period = '2023';
  const { id } = must(await world.call('nga', resolutions.createResolution, { title: 'Năm 2023', period }));
  const summed = { direction: 'up', area: 'economy', frequency: 'quarter', unitAggregation: 'sum' } as const;
  for (const [code, nameVi, unit, value] of TARGETS) {
    const fields = { ...summed, code, nameVi, unit, decimals: 3 };
    const indicatorId = must(await world.call('nga', indicators.createIndicator, fields)).id;
    indicatorIds.set(code, indicatorId);
    const baselines = [{ name: 'plan' as const, value }];
    must(
      await world.call('nga', resolutions.addTarget, { id, indicatorId, period, operator: 'gte', baselines }),
    );
  }
  must(await world.call('nga', resolutions.adoptResolution, { id, adoptedOn: '2022-12-20' }));
};

beforeAll(async () => {
  world = await newWorld();
  await makeDistrict();
  await adoptTargets();
});

const importTable = async (name: string, bytes: Uint8Array | string) => {
  const [file, unitId] = [{ name, bytes }, districtId];
  const { sheets } = must(await world.upload('nga', forms.lookAtTable, file, { unitId, period: '2024' }));
  const fields = { unitId, mapping: JSON.stringify(sheets[0]?.mapping), answers: '[]', mode: 'good' };
  expect(must(await world.upload('nga', forms.importTable, file, fields))).toMatchObject({
    bad: [],
    questions: [],
  });
};

const figuresOf = async (code: string) => {
  const { values } = must(
    await world.call('nga', indicators.listValues, { indicatorId: indicatorIds.get(code)! }),
  );
  return values.map(({ unit, period, value }) => `${unit.code} ${period} ${value}`).sort();
};

const overviewOf = async (code: string) => {
  const { rows } = must(await world.call('nga', assessments.getOverview, { year: 2023 }));
  return rows.find(({ indicator }) => indicator?.code === code)?.result?.value;
};

it('imports a workbook in triệu đồng with a letterhead, merged headers, a total and a signature', async () => {
  await importTable('von-2023.xlsx', fileOf('papers/workbooks/district.xlsx'));
  expect(await figuresOf('VON')).toEqual([
    'X1 2022 11.2',
    'X1 2023 12.45',
    'X2 2022 1.98',
    'X2 2023 2.021',
    'X3 2022 24.3',
    'X3 2023 26.875',
  ]);
  // 12.45 + 2.021 + 26.875
  expect(await overviewOf('VON')).toBe('41.346');
});

it('matches a pasted block by its names and title', async () => {
  await importTable(
    'bang-dan.tsv',
    'NĂM 2023\t\r\nĐơn vị\tSản lượng muối (tấn)\r\nTT. Vàm Lở\t310,25\r\nBến Cỏ\t1.204,5\r\nRạch Mới\t2.150\r\nTotal\t3.664,75\r\n',
  );
  expect(await figuresOf('MUOI')).toEqual(['X1 2023 1204.5', 'X2 2023 2150', 'X3 2023 310.25']);
  // 1204.5 + 2150 + 310.25
  expect(await overviewOf('MUOI')).toBe('3664.75');
});

it('stores the figures of a black-and-white scan for the district and their quarter', async () => {
  const file = { name: 'bao-cao.tif', bytes: fileOf('reading/scans/trang-quet.tif') };
  const { id } = must(await world.upload('nga', readings.startReading, file));
  const open = async () => must(await world.call('nga', readings.getReading, { id }));
  await expect.poll(async () => (await open()).scan?.state, { timeout: 120_000, interval: 300 }).toBe('read');
  // The two models disagree on "quý III" in the title; the office confirms it.
  const { facts, scanned } = await open();
  for (const fact of facts.filter((one) => one.kind === 'measure' && one.period !== '2023'))
    expect(scanned?.sights[fact.id]?.doubts).toEqual([{ read: 'quý III', other: 'quý II' }]);
  const decisions = facts.map((fact) => ({ factId: fact.id, state: { status: 'accepted' as const } }));
  must(await world.call('nga', readings.saveDecisions, { id, since: 0, decisions }));
  const { header, revision } = await open();
  const document = { type: header.type, title: header.title };
  must(
    await world.call('nga', readings.commitReading, {
      id,
      expectedRevision: revision,
      period: '2023',
      document,
    }),
  );
  // At 81.6% of the year's estimate, the revenue is the total since January.
  expect(await figuresOf('THU')).toEqual(['HUYEN 2023-9M 137.9']);
  expect(await figuresOf('LUA')).toEqual(['HUYEN 2023-Q3 51730']);
});
