import { expect, it } from 'vitest';
import { openSharedApp } from '../../../test/harness/index.ts';
import { acceptAll, adoptTargets, composeDraft, must, readIn } from '../../../test/harness/read-documents.ts';
import { contract as resolutions } from '../resolutions/contract.ts';
import { contract } from './contract.ts';
import { listRuns, plainText } from './rules.ts';

const { newWorld } = await openSharedApp();
const world = await newWorld();

const RESOLUTION =
  'NGHỊ QUYẾT\nVề nhiệm vụ năm 2024\n\nCác chỉ tiêu chủ yếu năm 2024:\n- Thu ngân sách nhà nước 360 tỷ đồng';
const REPORT = `Ngày 20 tháng 12 năm 2024
BÁO CÁO
Kết quả năm 2024

Kinh tế phục hồi. Thu ngân sách nhà nước đạt 396 tỷ đồng.
Tổng sản lượng lương thực đạt 32.000 tấn, bằng 98% kế hoạch. Sản lượng thóc đạt 18.200 tấn.`;

const { resolutionId } = await readIn(world, 'nghi-quyet.txt', RESOLUTION, true);
must(await world.call('nga', resolutions.adoptResolution, { id: resolutionId!, adoptedOn: '2023-12-08' }));
await readIn(world, 'bao-cao.txt', REPORT);
const draft = must(await world.call('nga', contract.composeAnnouncement, { period: '2024' }));

it('composes from the figures of a year without speaking of a conference', () => {
  expect(draft).toMatchObject({ conference: null, snapshot: { period: '2024' } });
  expect(JSON.stringify(draft.content)).not.toContain('hội nghị');
  expect(plainText(draft.content)).toContain('396 tỷ đồng');
});

it('refuses to compose for a year without a resolution', async () =>
  expect((await world.call('nga', contract.composeAnnouncement, { period: '2019' })).status).toBe(422));

it('states a whole before its parts, also where it fell short', () =>
  expect(plainText(draft.content)).toMatch(
    /Tổng sản lượng lương thực đạt 32\.000 tấn.*thóc đạt 18\.200 tấn/,
  ));

it('gives every number of the text its origin, with the passage of its document', async () => {
  const { facts, quotes } = must(await world.call('nga', contract.listAnnouncementOrigins, { id: draft.id }));
  const numbers = listRuns(draft.content).filter(({ factId }) => factId);
  const origins = numbers.map(({ factId }) => facts.find(({ id }) => id === factId));
  expect(origins).not.toContain(undefined);
  const revenue = origins[numbers.findIndex(({ text }) => text.includes('396'))];
  expect(revenue?.reportedBy?.name).toBe('Nguyễn Thị Nga');
  expect(quotes[revenue?.quote ?? -1]).toMatchObject({
    issuedOn: '2024-12-20',
    passage: { before: 'Kinh tế phục hồi. ', marked: 'Thu ngân sách nhà nước đạt 396 tỷ đồng', after: '.' },
  });
  expect(origins.find((one) => one?.part === 'count')?.quote).toBeNull();
});

it('leads from a computed growth to the figures of both years', async () => {
  const own = await newWorld();
  await adoptTargets(own, ['Kim ngạch xuất khẩu đạt 70 triệu USD']);
  const report = (year: number, value: string) =>
    `Số: 9/BC-UBND\nNgày 20 tháng 12 năm ${year}\nBÁO CÁO\nKết quả năm ${year}\n\nKim ngạch xuất khẩu đạt ${value} triệu USD.`;
  await acceptAll(own, report(2023, '64,3'), false, 2023);
  await acceptAll(own, report(2024, '72,5'));
  const { id, content } = await composeDraft(own);
  const { facts, quotes } = must(await own.call('nga', contract.listAnnouncementOrigins, { id }));
  const originOf = (number: string) =>
    facts.find((fact) => fact.id === listRuns(content).find(({ text }) => text === number)?.factId);
  const growth = originOf('12,75%');
  expect(quotes[growth?.quote ?? -1]?.passage?.marked).toContain('72,5');
  expect(growth?.label.vi).toContain('Plenum tính từ kết quả này và 64,3 triệu USD của năm 2023');
  expect(quotes[growth?.baseQuote ?? -1]?.passage?.marked).toContain('64,3');
  expect(originOf('72,5 triệu USD')?.baseQuote).toBeNull();
});

it('hides the origins from reporters and other bodies', async () => {
  const ask = async (who: 'mai' | 'stranger') =>
    (await world.call(who, contract.listAnnouncementOrigins, { id: draft.id })).status;
  expect([await ask('mai'), await ask('stranger')]).toEqual([403, 404]);
});
