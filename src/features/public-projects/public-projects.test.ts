import { describe, expect, it } from 'vitest';
import { publishMonth } from '../../../test/harness/disbursement.ts';
import { openTestApp, type World } from '../../../test/harness/index.ts';
import { addPlan, addProject, bodyOf } from '../../../test/harness/investment.ts';
import { contract as plans, STEPS } from '../capital-plans/contract.ts';
import { contract as disbursements } from '../disbursements/contract.ts';
import { saveProjects } from '../projects/index.ts';
import { contract, PACKAGE_SIZE } from './contract.ts';

const { app, newWorld } = await openTestApp();

const setUp = async () => {
  const world = await newWorld();
  const id = await addProject(world, 'DA-01', {
    name: 'Cầu <b>Rạch Miễu</b> 2',
    isPublic: true,
    sector: 'economy',
    size: '=17,6 km',
    place: 'Châu Thành',
    latitude: '10.3',
    longitude: '106.3',
    totalCost: '5000',
    startsOn: '2021-03-01',
    note: 'Ghi chú nội bộ',
    milestones: [
      { name: 'Khởi công', plannedOn: '2021-03-01', actualOn: '2021-03-02', note: 'Ghi chú nội bộ' },
    ],
  });
  const hidden = await addProject(world, 'DA-02', { name: 'Kho kín' });
  const plan = await addPlan(world, {
    lines: [
      { projectId: id, source: 'central', assigned: '600.000001' },
      { projectId: hidden, source: 'central', assigned: '400' },
    ],
  });
  const pay = async (month: number, paid: string) => {
    const figures = plan.lines.map((line) => ({ lineId: line.id, month, paid, accepted: paid }));
    bodyOf(await world.call('nga', disbursements.reportDisbursements, { figures }));
  };
  const read = async () =>
    bodyOf(await world.call('nobody', contract.getPublicProject, { body: world.slug, id })).project;
  return { world, id, hidden, planId: plan.id, pay, read };
};

const assignPlan = async (world: World, id: string) => {
  for (const step of STEPS)
    bodyOf(
      await world.call('nga', plans.recordCapitalStep, {
        id,
        step,
        decidedOn: '2020-12-15',
        documentNumber: '12/QĐ',
      }),
    );
};

const visit = (world: World, path: string) => app.inject(`/cong-khai/${world.slug}${path}`);
const packageOf = (world: World, input = {}) =>
  world.call('nobody', contract.downloadProjectPackage, { body: world.slug, ...input });
const linesOf = async (world: World, table: 'projects' | 'capital') =>
  (await world.call('nobody', contract.downloadProjectTable, { body: world.slug, table })).raw
    .toString()
    .split(/\r?\n/);

describe('public projects', () => {
  it('show a plan once it is assigned, and payments while their month is published', async () => {
    const { world, planId, pay, read } = await setUp();
    await pay(3, '100');
    expect(await read()).toMatchObject({ capital: [], allotted: null, paid: null });
    await assignPlan(world, planId);
    expect(await read()).toMatchObject({ allotted: '600.000001', paid: null });
    await publishMonth(world, 2021, 3);
    await pay(4, '250');
    expect(await read()).toMatchObject({ paid: '100', capital: [{ source: 'central', paidMonth: 3 }] });
    bodyOf(
      await world.call('nga', disbursements.reopenDisbursement, { year: 2021, month: 3, reason: 'Sai số' }),
    );
    expect((await read()).paid).toBeNull();
  });

  it('contain no internal note and no project that is not public, in any page or file', async () => {
    const { world, id, hidden, planId } = await setUp();
    await assignPlan(world, planId);
    const pages = await Promise.all(['', '/du-an', `/du-an/${id}`].map((path) => visit(world, path)));
    const list = await world.call('nobody', contract.listPublicProjects, { body: world.slug });
    const files = [
      list.raw,
      (await packageOf(world)).raw,
      await linesOf(world, 'projects'),
      await linesOf(world, 'capital'),
    ];
    for (const text of [...pages.map(({ body }) => body), ...files.map(String)]) {
      expect(text).toContain('Rạch Miễu');
      expect(text).not.toMatch(/nội bộ|Kho kín/);
    }
    for (const { body } of pages) expect(body).not.toContain('<b>Rạch');
    expect((await visit(world, `/du-an/${hidden}`)).statusCode).toBe(404);
    expect((await packageOf(world, { id: hidden })).status).toBe(404);
    expect((await visit(await newWorld(), `/du-an/${id}`)).statusCode).toBe(404);
  });

  it('are searched without diacritics, and a mistyped address filters nothing', async () => {
    const { world } = await setUp();
    const has = async (query: string) => (await visit(world, `/du-an?${query}`)).body.includes('Rạch Miễu');
    expect(await has('tim=chau+thanh&nganh=&loai=')).toBe(true);
    expect(await has('nganh=health')).toBe(false);
    expect(await has('nganh=x&trang=-1&don-vi=1&tim=a&tim=b')).toBe(true);
    expect((await visit(world, '/du-an?lang=en')).body).toContain(
      '1 project with a total cost of 5.0 billion',
    );
  });

  it('are divided into pages and packages without a gap', async () => {
    const world = await newWorld();
    const drafts = Array.from({ length: PACKAGE_SIZE + 1 }, (_, at) => ({
      code: `DA-${1000 + at}`,
      name: `Công trình số ${at}`,
      kind: 'public_investment' as const,
      ownerUnitId: world.unit.STC,
      isPublic: true,
    }));
    await world.run('nga', (ctx) => saveProjects(ctx, drafts, { reason: 'Nhập' }));
    const last = bodyOf(
      await world.call('nobody', contract.listPublicProjects, { body: world.slug, page: 999 }),
    );
    expect(last).toMatchObject({ page: 21, total: 501, projects: [{ code: 'DA-1500' }] });
    expect((await visit(world, '/du-an?tim=cong&trang=2&lang=en')).body).toContain(
      'du-an?tim=cong&amp;trang=3&amp;lang=en',
    );
    expect(JSON.parse((await packageOf(world, { page: 2 })).raw.toString()).projects).toHaveLength(1);
    expect(new Set(await linesOf(world, 'projects')).size).toBe(502);
  });
});

describe('open data', () => {
  it('is an OC4IDS package in đồng, without empty values', async () => {
    const { world, id, planId, pay } = await setUp();
    await assignPlan(world, planId);
    await pay(2, '100');
    await publishMonth(world, 2021, 2);
    const text = (await packageOf(world)).raw.toString();
    expect(text).not.toMatch(/null|""|\[\]|\{\}/);
    expect(JSON.parse(text)).toMatchObject({
      uri: expect.stringMatching(/^ni:\/\/\/sha-256;/),
      version: '0.9',
      publishedDate: expect.stringMatching(/^\d{4}-\d\d-\d\dT.*Z$/),
      publisher: { name: 'Tỉnh ủy Bến Tre' },
      projects: [
        {
          id: `plenum-${world.slug}-${id}`,
          status: 'implementation',
          sector: ['economy'],
          period: { startDate: '2021-03-01T00:00:00+07:00' },
          locations: [{ id: '1', geometry: { type: 'Point', coordinates: [106.3, 10.3] } }],
          publicAuthority: { id: world.unit.STC },
          parties: [{ id: world.unit.STC, roles: ['publicAuthority'] }],
          budget: {
            amount: { amount: 5_000_000_000, currency: 'VND' },
            budgetBreakdowns: [
              { id: 'yearly', budgetBreakdown: [{ id: '2021-central', amount: { amount: 600_000_001 } }] },
            ],
          },
          metrics: [
            {
              id: 'financialProgress',
              observations: [
                {
                  measure: 2,
                  value: { amount: 100_000_000 },
                  period: { endDate: '2021-02-28T23:59:59+07:00' },
                },
              ],
            },
          ],
          milestones: [{ title: 'Khởi công', status: 'met' }],
        },
      ],
    });
    expect((await linesOf(world, 'capital'))[1]).toContain(
      'Ngân sách trung ương;không;600,000001;100;28/02/2021',
    );
    expect((await linesOf(world, 'projects'))[1]).toContain(";'=17,6 km;");
  });

  it('uses the prefix and the licence that the office has set', async () => {
    const { world, id } = await setUp();
    const set = (input: object) => world.call('nga', contract.setOpenDataSettings, input);
    expect((await set({ prefix: 'ben tre' })).body.errors?.[0]?.field).toBe('prefix');
    expect((await set({ licenseUrl: 'javascript:alert(1)' })).body.errors?.[0]?.field).toBe('licenseUrl');
    const saved = bodyOf(await set({ prefix: 'oc4ids-abc123', licenseUrl: 'https://example.vn/giay-phep' }));
    expect(saved.projects).toEqual({ all: 2, public: 1 });
    expect((await world.events()).at(-1)?.verb).toBe('open_data.set');
    expect(JSON.parse((await packageOf(world)).raw.toString())).toMatchObject({
      license: 'https://example.vn/giay-phep',
      projects: [{ id: `oc4ids-abc123-${id}` }],
    });
    expect(bodyOf(await world.call('stranger', contract.getOpenDataSettings, {})).prefix).toBeNull();
  });
});
