import { expect, it } from 'vitest';
import { openSharedApp } from '../../../test/harness/index.ts';
import { adoptTargets, must, readIn } from '../../../test/harness/read-documents.ts';
import { open, startReading } from '../../../test/harness/reading.ts';
import type { World } from '../../../test/harness/world.ts';
import { contract as documents } from '../documents/contract.ts';
import { contract as yearPapers } from '../year-papers/contract.ts';
import { contract } from './contract.ts';
import { factOfSelection, isContradiction, listUnread, withWordsBefore } from './rules.ts';

const { newWorld } = await openSharedApp();

const RESULTS =
  'Thu ngân sách đạt 396 tỷ đồng. Tỷ lệ hộ nghèo giảm 4,23% xuống còn 24,71%, tương ứng 5.349 hộ thoát nghèo. Xuất khẩu lỡ hẹn với mốc 350 triệu USD.';
const TABLE = 'Chỉ tiêu\tĐVT\tThực hiện năm 2024\nSản lượng lúa\ttấn\t41.200\nĐàn bò\tcon\t9.100 và 320 bê';
const report = (text: string) => `Ngày 20 tháng 12 năm 2024\nBÁO CÁO\nKết quả năm 2024\n\n${text}`;

const listYear = async (world: World) =>
  must(await world.call('nga', yearPapers.listYearPapers, { year: 2024 }));

const countUnread = async (world: World) =>
  (await listYear(world)).papers.flatMap(({ unread }) => unread ?? []);

const openDocument = async (world: World, documentId: string) => {
  const { text, fileId } = must(await world.call('nga', documents.getDocumentText, { id: documentId }));
  const file = { documentId, fileId: fileId! };
  const list = async () =>
    must(await world.call('nga', contract.listUnreadPassages, file)).passages.map(({ start, end }) =>
      text.slice(start, end),
    );
  return { text, file, list };
};

const saveReport = async (content: string) => {
  const world = await newWorld();
  return {
    world,
    ...(await openDocument(world, (await readIn(world, 'a.txt', report(content))).documentId)),
  };
};

it('lists the figures and cells of a saved document that were not read, and counts them on the page of the year', async () => {
  const { world, file, list } = await saveReport(`${RESULTS}\n\n${TABLE}`);
  expect(await list()).toEqual(['5.349 hộ', '350 triệu USD', '9.100 và 320 bê']);
  const { passages } = must(await world.call('nga', contract.listUnreadPassages, file));
  expect(passages.map(({ reason }) => reason)).toEqual([null, null, expect.stringContaining('Đàn bò')]);
  expect(await countUnread(world)).toEqual([3]);
});

it('omits only the number that was added from a longer passage, until it is withdrawn', async () => {
  const { world, text, file, list } = await saveReport(RESULTS);
  const { id } = must(
    await world.call('nga', contract.addDocumentFigure, {
      ...file,
      ...{ start: text.indexOf(RESULTS), end: text.length },
      ...{ name: 'Số hộ thoát nghèo', value: '5349', unit: 'hộ', kind: 'actual', period: '2024' },
    }),
  );
  expect(await list()).toEqual(['350 triệu USD']);
  expect(await countUnread(world)).toEqual([1]);
  must(await world.call('nga', contract.withdrawDocumentFigures, { ids: [id] }));
  expect(await list()).toEqual(['5.349 hộ', '350 triệu USD']);
});

it('gives a target the figure that was added in the review, and no longer lists it after saving', async () => {
  const world = await newWorld();
  await adoptTargets(world, ['Số hộ thoát nghèo 5.000 hộ']);
  const id = await startReading(world, report(RESULTS));
  const { text, facts, findings, revision } = await open(world, id);
  expect(await countUnread(world)).toEqual([2]);

  const span = withWordsBefore(text, listUnread(findings)[0]!);
  const proposed = factOfSelection(text, span, { id: 'n-1', period: '2024', facts })!;
  const state = { status: 'accepted' as const, fact: { ...proposed, indicator: 'Số hộ thoát nghèo' } };
  const decisions = [{ factId: 'n-1', state }];
  const saved = must(await world.call('nga', contract.saveDecisions, { id, since: revision, decisions }));
  expect(await countUnread(world)).toEqual([1]);
  expect((await listYear(world)).columns[0]?.result?.value).toBe('5349');

  const papers = [{ readingId: id, expectedRevision: saved.revision }];
  must(await world.call('nga', yearPapers.saveYearPapers, { year: 2024, papers }));
  expect((await listYear(world)).columns[0]?.result?.value).toBe('5349');
  const { list } = await openDocument(world, (await open(world, id)).documentId!);
  expect(await list()).toEqual(['350 triệu USD']);
});

it('counts them once for a document that was saved in part', async () => {
  const world = await newWorld();
  const id = await startReading(world, report(`${RESULTS} Doanh thu du lịch đạt 1,250 tỷ đồng.`));
  const papers = [{ readingId: id, expectedRevision: 0 }];
  must(await world.call('nga', yearPapers.saveYearPapers, { year: 2024, papers }));
  expect((await listYear(world)).papers).toHaveLength(2);
  expect(await countUnread(world)).toEqual([2]);
});

it('lists none for a file that was attached without reading it', async () => {
  const { world, file } = await saveReport(RESULTS);
  const annex = { name: 'phu-luc.txt', bytes: RESULTS };
  const { id } = must(await world.upload('nga', documents.addDocumentFile, annex, { id: file.documentId }));
  expect(
    must(await world.call('nga', contract.listUnreadPassages, { ...file, fileId: id })).passages,
  ).toEqual([]);
});

it('is refused without the right, for a document of another body, and without a file', async () => {
  const { world, file } = await saveReport(RESULTS);
  expect((await world.call('mai', contract.listUnreadPassages, file)).status).toBe(403);
  expect((await (await newWorld()).call('nga', contract.listUnreadPassages, file)).status).toBe(404);
  expect((await world.call('nga', contract.listUnreadPassages, { ...file, fileId: 'x' })).status).toBe(400);
});

it('casts no doubt on a group of tasks that has an unread number', async () => {
  const world = await newWorld();
  const text = `NGHỊ QUYẾT
Về nhiệm vụ năm 2024
II. NHIỆM VỤ, GIẢI PHÁP CHỦ YẾU
1. Tập trung phát triển nông nghiệp. Phấn đấu ba vùng lần lượt chiếm 38,6%; 29,03% và 27,31%.
2. Đẩy mạnh cải cách hành chính.`;
  const { facts, findings } = await open(world, await startReading(world, text));
  expect(facts.filter(({ kind }) => kind === 'task_group')).toHaveLength(2);
  expect(findings).toMatchObject([{ code: 'unread_figure', factIds: [] }]);
  expect(findings.filter(isContradiction)).toEqual([]);
});

it('does not list the starting level that a fall was read with', async () => {
  const { list } = await saveReport('Tỷ lệ hộ nghèo giảm 4,23%, từ 28,94% xuống còn 24,71%.');
  expect(await list()).toEqual([]);
});

it('lists a range of counts', async () => {
  const { list } = await saveReport(
    'Thu ngân sách đạt 396 tỷ đồng. Mỗi ngày có 350-400 lượt xe làm thủ tục nhập cảnh.',
  );
  expect(await list()).toEqual(['350-400 lượt xe']);
});
