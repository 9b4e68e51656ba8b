// A further file with the number of a registered document: a new version of it, or an annex.
import { expect, it } from 'vitest';
import { openSharedApp } from '../../../test/harness/index.ts';
import { adoptTargets, composeDraft, must } from '../../../test/harness/read-documents.ts';
import { commit, startReading } from '../../../test/harness/reading.ts';
import type { World } from '../../../test/harness/world.ts';
import { contract as announcements } from '../announcements/contract.ts';
import { contract as assessments } from '../assessments/contract.ts';
import { contract as figures } from '../document-figures/contract.ts';
import { contract as documents } from '../documents/contract.ts';
import { contract as readings } from '../readings/contract.ts';
import { contract as search } from '../result-search/contract.ts';
import { contract } from './contract.ts';
import { joinParts } from './rules.ts';

const { newWorld } = await openSharedApp();

const report = (text: string) =>
  `ỦY BAN NHÂN DÂN\nSố: 305/BC-UBND\nBến Tre, ngày 05 tháng 12 năm 2024\nBÁO CÁO\nTình hình kinh tế - xã hội năm 2024\n${text}`;
const pigs = (count: string) => `Tổng đàn lợn đạt ${count} con. Sản lượng lúa đạt 42.600 tấn.`;
const EXPORTS = 'Kim ngạch xuất khẩu đạt 48 triệu USD.';
const FIRST = report(`${pigs('37.200')} ${EXPORTS} Về nước sạch, con số là 82 trên một trăm hộ.`);

const list = async (world: World) => must(await world.call('nga', contract.listYearPapers, { year: 2024 }));

const saveAll = async (world: World, options: { adoptedOn?: string } = {}) => {
  const papers = (await list(world)).papers
    .filter(({ status }) => status === 'draft')
    .map(({ readingId, revision }) => ({ readingId, expectedRevision: revision }));
  const saved = must(await world.call('nga', contract.saveYearPapers, { year: 2024, papers, ...options }));
  expect(saved.papers.flatMap(({ problem }) => problem ?? [])).toEqual([]);
  return saved;
};

const openYear = async () => {
  const world = await newWorld();
  await adoptTargets(world, ['Tổng đàn lợn 36.000 con', 'Kim ngạch xuất khẩu 45 triệu USD']);
  return world;
};

const saveFirst = async (text = FIRST) => {
  const world = await openYear();
  await startReading(world, text, 'v1.txt');
  return { world, documentId: (await saveAll(world)).papers[0]?.documentId ?? '' };
};

const answer = async (world: World, id: string, savedAs: 'version' | 'annex') => {
  const decisions = [{ factId: 'registered', state: { status: 'open' as const, savedAs } }];
  must(await world.call('nga', readings.saveDecisions, { id, since: 0, decisions }));
};

const listResults = async (world: World) =>
  must(await world.call('nga', assessments.getOverview, { year: 2024 })).rows.map(
    ({ result }) => result?.value ?? null,
  );

const listStored = async (world: World, documentId: string) =>
  must(await world.call('nga', figures.listDocumentFigures, { documentId, withWithdrawn: 'true' })).figures;

const listInUse = async (world: World, documentId: string) =>
  (await listStored(world, documentId)).flatMap((one) => (one.withdrawnAt ? [] : one.value)).sort();

const countRow = async (world: World, documentId: string) => {
  const row = joinParts((await list(world)).papers).find((one) => one.documentId === documentId);
  return row && row.counts.full + row.counts.other + row.counts.waiting;
};

it('waits for an answer where the number belongs to a document with figures', async () => {
  const { world, documentId } = await saveFirst();
  await startReading(world, report(pigs('35.200')), 'v2.txt');
  const { papers, questions, columns, total } = await list(world);
  expect(await saveAll(world)).toMatchObject({ papers: [], waiting: 2 });
  expect(papers.at(-1)?.registered).toEqual({
    documentId,
    symbol: '305/BC-UBND',
    fileNames: ['v1.txt'],
    savedAs: null,
  });
  expect([questions, total.figures, columns[0]?.result?.value]).toEqual([[], 0, '37200']);
});

it('replaces the saved figures with those of a new version, and can restore one', async () => {
  const { world, documentId } = await saveFirst();
  const start = FIRST.indexOf('82 trên');
  const added = { name: 'Tỷ lệ hộ dùng nước sạch', value: '82', kind: 'actual', period: '2024' } as const;
  must(await world.call('nga', readings.addDocumentFigure, { documentId, start, end: start + 2, ...added }));
  await answer(world, await startReading(world, report(pigs('35.200')), 'v2.txt'), 'version');
  const { questions, columns } = await list(world);
  expect([questions, columns.map(({ result }) => result?.value)]).toEqual([[], ['35200', undefined]]);
  await saveAll(world);
  expect(await listResults(world)).toEqual(['35200', null]);
  expect(await listInUse(world, documentId)).toEqual(['35200', '42600']);
  expect(await countRow(world, documentId)).toBe(2);
  expect(must(await world.call('nga', search.listOverlookedResults, { year: 2024 })).results).toEqual([]);

  const ids = (await listStored(world, documentId)).flatMap(({ id, value }) => (value === '48' ? id : []));
  must(await world.call('nga', readings.restoreDocumentFigures, { ids }));
  expect(await listResults(world)).toEqual(['35200', '48']);
  expect(await countRow(world, documentId)).toBe(3);

  await answer(world, await startReading(world, report(pigs('35.900')), 'v3.txt'), 'version');
  await saveAll(world);
  expect(await listResults(world)).toEqual(['35900', null]);
  expect(await countRow(world, documentId)).toBe(2);
});

it('shows the text of the new version, and marks the old file', async () => {
  const { world, documentId: id } = await saveFirst();
  await answer(world, await startReading(world, report(pigs('35.200')), 'v2.txt'), 'version');
  await saveAll(world);
  const { files } = must(await world.call('nga', documents.getDocument, { id }));
  expect(files.map(({ fileName, replacedAt }) => [fileName, Boolean(replacedAt)])).toEqual([
    ['v2.txt', false],
    ['v1.txt', true],
  ]);
  const textOf = async (fileId?: string) =>
    must(await world.call('nga', documents.getDocumentText, { id, fileId })).text;
  expect(await textOf()).toContain('35.200');
  expect(await textOf(files[1]?.id)).toContain('37.200');
});

it('offers the levels that a new version of the resolution changes as adjustments', async () => {
  const resolution = (level: string) =>
    `TỈNH ỦY BẾN TRE\nSố: 15-NQ/TU\nBến Tre, ngày 08 tháng 12 năm 2023\nNGHỊ QUYẾT\nVề nhiệm vụ năm 2024\nĐiều 1. Các chỉ tiêu chủ yếu năm 2024\n1. Tổng đàn lợn ${level} con.\n2. Kim ngạch xuất khẩu 45 triệu USD.`;
  const world = await newWorld();
  await startReading(world, resolution('36.000'));
  await saveAll(world, { adoptedOn: '2023-12-08' });
  await answer(world, await startReading(world, resolution('38.000')), 'version');
  await saveAll(world);
  const { adjustments } = await list(world);
  expect(adjustments.map(({ plan, adjusted }) => [plan.value, adjusted.value])).toEqual([['36000', '38000']]);
  must(
    await world.call('nga', contract.adjustYearTargets, { year: 2024, adoptedOn: '2023-12-08', adjustments }),
  );
  const after = await list(world);
  expect(after.columns.map(({ plans }) => plans[0]?.value)).toEqual(['38000', '45']);
  expect(after.adjustments).toEqual([]);
});

it('counts the unread passages of an annex, and names its file', async () => {
  const { world, documentId: id } = await saveFirst(report(pigs('37.200')));
  const annex = report(`${EXPORTS} Vào mùa cao điểm, các cơ sở chế biến cần 2.400 lao động.`);
  await answer(world, await startReading(world, annex, 'phu-luc.txt'), 'annex');
  await saveAll(world);
  const { files } = must(await world.call('nga', documents.getDocument, { id }));
  expect(joinParts((await list(world)).papers).at(-1)).toMatchObject({
    unread: 1,
    unreadFileId: files[1]?.id,
  });
});

it('offers an announcement the remarks of the latest version only', async () => {
  const version = (count: string, shortcoming: string) =>
    report(`I. KẾT QUẢ\n${pigs(count)}\nII. TỒN TẠI, HẠN CHẾ\n${shortcoming}`);
  const old = 'Công tác giải phóng mặt bằng một số dự án còn chậm, chưa đáp ứng yêu cầu.';
  const { world } = await saveFirst(version('37.200', old));
  for (const text of [
    version('37.100', old),
    version('37.000', old),
    version('35.200', 'Tình trạng ô nhiễm môi trường ở một số làng nghề chưa được khắc phục triệt để.'),
  ]) {
    await answer(world, await startReading(world, text), 'version');
    await saveAll(world);
  }
  const { id } = await composeDraft(world);
  const { remarks } = must(await world.call('nga', announcements.listAnnouncementRemarks, { id }));
  expect(remarks.map(({ text }) => text)).toEqual([expect.stringContaining('làng nghề')]);
});

it('keeps the saved figures beside those of an annex', async () => {
  const { world, documentId } = await saveFirst(report(pigs('37.200')));
  await answer(world, await startReading(world, report(EXPORTS), 'phu-luc.txt'), 'annex');
  await saveAll(world);
  expect(await listResults(world)).toEqual(['37200', '48']);
  expect(await listInUse(world, documentId)).toEqual(['37200', '42600', '48']);
});

it('names the files where an annex and its document state different figures', async () => {
  const { world } = await saveFirst();
  await answer(world, await startReading(world, report(pigs('35.200')), 'phu-luc.txt'), 'annex');
  expect((await list(world)).questions[0]?.figures.map(({ file }) => file)).toEqual([
    { name: 'v1.txt', isSaved: true },
    { name: 'phu-luc.txt', isSaved: false },
  ]);
});

it('discards the waiting figures of the replaced version', async () => {
  const { world, documentId } = await saveFirst(report(`${pigs('37.200')} Tổng đàn lợn đạt 39.000 con.`));
  expect((await list(world)).total.drafts).toBe(1);
  await answer(world, await startReading(world, report(pigs('35.200')), 'v2.txt'), 'version');
  await saveAll(world);
  expect((await list(world)).total.drafts).toBe(0);
  expect(await listInUse(world, documentId)).toEqual(['35200', '42600']);
});

it('saves the first of two files with one number, and asks about the second', async () => {
  const world = await openYear();
  await startReading(world, report(pigs('37.200')), 'v1.txt');
  await startReading(world, report(EXPORTS), 'v2.txt');
  expect(await saveAll(world)).toMatchObject({ figures: 2, waiting: 1 });
  expect((await list(world)).papers.at(-1)?.registered?.savedAs).toBeNull();
});

it('saves into a registered document without figures, and asks nothing', async () => {
  const world = await openYear();
  const { header } = must(
    await world.call('nga', readings.getReading, { id: await startReading(world, FIRST) }),
  );
  const { type, symbol, issuer, issuedOn, title } = header;
  const { id } = must(
    await world.call('nga', documents.createDocument, { type, symbol, issuer, issuedOn, title }),
  );
  expect((await saveAll(world)).papers.map(({ documentId }) => documentId)).toEqual([id]);
});

it('replaces from the review of one document, which must name the registered one', async () => {
  const { world, documentId } = await saveFirst();
  const id = await startReading(world, report(pigs('35.200')));
  expect((await commit(world, id, { savedAs: 'version' })).status).toBe(400);
  must(await commit(world, id, { documentId, period: '2024', savedAs: 'version' }));
  expect(await listInUse(world, documentId)).toEqual(['35200', '42600']);
});
