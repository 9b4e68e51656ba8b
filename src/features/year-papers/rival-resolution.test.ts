// The body's own resolution arrives after another document has set the targets of the year.
import { describe, expect, it } from 'vitest';
import { openSharedApp } from '../../../test/harness/index.ts';
import { composeDraft, must } from '../../../test/harness/read-documents.ts';
import { startReading } from '../../../test/harness/reading.ts';
import { contract as announcements } from '../announcements/contract.ts';
import { contract as readings } from '../readings/contract.ts';
import { firstSaveForm, toCommit } from '../readings/rules.ts';
import { contract as resolutions } from '../resolutions/contract.ts';
import { contract } from './contract.ts';
import { joinParts } from './rules.ts';

const { newWorld } = await openSharedApp();
type World = Awaited<ReturnType<typeof newWorld>>;

const TARGETS = [
  'Thu ngân sách nhà nước đạt 420 tỷ đồng',
  'Sản lượng lương thực có hạt đạt 42.000 tấn',
  'Diện tích trồng rừng mới đạt 800 ha',
  'Tổng đàn lợn đạt 36.000 con',
  'Giải quyết việc làm mới cho 1.800 lao động',
  'Thu nhập bình quân đầu người đạt 56 triệu đồng',
  'Tỷ lệ gia đình văn hóa đạt 90%',
];
const paper = (issuer: string, symbol: string, title: string, count: number) => `${issuer}
Số: ${symbol}
Ngày 18 tháng 12 năm 2023
${title}
I. CÁC CHỈ TIÊU CHỦ YẾU NĂM 2024
${TARGETS.slice(0, count)
  .map((target, i) => `${i + 1}. ${target}.`)
  .join('\n')}
II. NHIỆM VỤ, GIẢI PHÁP
Phấn đấu đón 50.000 lượt khách du lịch.`;
const OF_YEAR = 'NGHỊ QUYẾT\nvề phương hướng, nhiệm vụ năm 2024';
const PLAN = paper('ỦY BAN NHÂN DÂN', '210/KH-UBND', 'KẾ HOẠCH\nPhát triển kinh tế - xã hội năm 2024', 6);
const own = (title: string, count = 7) => paper('TỈNH ỦY', '25-NQ/TU', title, count);

const openYear = async (world: World) =>
  must(await world.call('nga', contract.listYearPapers, { year: 2024 }));

const saveOnPage = async (world: World, text: string) => {
  const papers = [{ readingId: await startReading(world, text), expectedRevision: 0 }];
  const input = { year: 2024, papers, adoptedOn: '2023-12-18' };
  return must(await world.call('nga', contract.saveYearPapers, input));
};

const adopt = async (text: string) => {
  const world = await newWorld();
  const { resolution } = await saveOnPage(world, text);
  expect(resolution?.status).toBe('adopted');
  return { world, id: resolution?.id ?? '' };
};

/** As the single review saves it, with "adopted" as the only answer. */
const adoptInReview = async (world: World, id: string, documentId: string | null = null) => {
  const { header, revision } = must(await world.call('nga', readings.getReading, { id }));
  const form = firstSaveForm({ header, documentId }, { targetPeriod: '2024', thisYear: '2024' });
  const input = toCommit(id, revision, { ...form, isAdopted: true, adoptedOn: '2023-12-18' });
  return must(await world.call('nga', readings.commitReading, input));
};

const reopen = (world: World, id: string) =>
  world.call('nga', resolutions.reopenResolution, { id, reason: 'Nhầm văn bản' });

describe('a resolution that arrives after a plan has set the targets', () => {
  it('is named with the plan until it replaces it, although a draft announcement exists', async () => {
    const { world, id } = await adopt(PLAN);
    must(await world.call('nga', announcements.composeAnnouncement, { period: '2024' }));
    const readingId = await startReading(world, own(OF_YEAR));
    const rival = {
      current: { symbol: '210/KH-UBND', targets: 6 },
      proposed: { readingId, symbol: '25-NQ/TU', targets: 7 },
    };
    expect((await openYear(world)).rivalResolution).toMatchObject(rival);
    must(await reopen(world, id));
    expect((await openYear(world)).rivalResolution).toMatchObject(rival);

    const { resolutionId } = await adoptInReview(world, readingId);
    const year = await openYear(world);
    expect(year).toMatchObject({ resolution: { id: resolutionId, status: 'adopted' }, targetCount: 7 });
    expect(year.rivalResolution).toBeUndefined();
  });

  it('does not replace a resolution whose figures a conference has frozen', async () => {
    const { world, id } = await adopt(PLAN);
    await composeDraft(world);
    expect((await reopen(world, id)).status).toBe(422);
    await adoptInReview(world, await startReading(world, own(OF_YEAR)));
    expect((await openYear(world)).resolution?.id).toBe(id);
  });

  it('counts each target once after its file was read twice', async () => {
    const { world, id } = await adopt(PLAN);
    const { papers } = await saveOnPage(world, own(OF_YEAR));
    must(await reopen(world, id));
    await adoptInReview(world, await startReading(world, own(OF_YEAR)), papers[0]?.documentId);
    const [row] = joinParts((await openYear(world)).papers);
    expect(row?.targetColumns).toHaveLength(7);
  });

  it('is not one that amends, has a single subject or comes from above', async () => {
    const { world } = await adopt(PLAN);
    for (const text of [
      own('NGHỊ QUYẾT\nvề điều chỉnh một số chỉ tiêu năm 2024'),
      own('NGHỊ QUYẾT\nvề phát triển nông nghiệp năm 2024'),
      own(OF_YEAR, 2),
      paper('BAN CHẤP HÀNH TRUNG ƯƠNG', '40-NQ/TW', OF_YEAR, 7),
      paper('CHÍNH PHỦ', '01/NQ-CP', OF_YEAR, 7),
      paper('QUỐC HỘI', '103/2023/QH15', OF_YEAR, 7),
    ]) {
      await startReading(world, text);
      expect((await openYear(world)).rivalResolution, text).toBeUndefined();
    }
  });
});

it('names no rival that is only as good as the resolution', async () => {
  const { world } = await adopt(own(OF_YEAR, 6));
  await startReading(world, PLAN);
  await startReading(world, paper('TỈNH ỦY', '26-NQ/TU', OF_YEAR, 7));
  expect((await openYear(world)).rivalResolution).toBeUndefined();
});

describe('two resolutions of the body for one year', () => {
  const later = (title: string) =>
    paper('TỈNH ỦY', '31-NQ/TU', title, 6).replace('18 tháng 12 năm 2023', '24 tháng 7 năm 2024');
  const openBoth = async (...texts: string[]) => {
    const world = await newWorld();
    for (const text of texts) await startReading(world, text);
    return openYear(world);
  };

  it('are both named, and the later sets the targets', async () => {
    expect(await openBoth(own(OF_YEAR), later(OF_YEAR))).toMatchObject({
      targetCount: 6,
      rivalResolution: {
        current: { symbol: '31-NQ/TU', targets: 6, issuedOn: '2024-07-24' },
        proposed: { symbol: '25-NQ/TU', targets: 7, issuedOn: '2023-12-18' },
      },
    });
  });

  it('are both named where the earlier is saved', async () => {
    const { world } = await adopt(own(OF_YEAR));
    await startReading(world, later(OF_YEAR));
    expect((await openYear(world)).rivalResolution?.proposed.symbol).toBe('31-NQ/TU');
  });

  it.each([
    'về phát triển nông nghiệp năm 2024',
    'về nhiệm vụ kinh tế - xã hội 6 tháng cuối năm 2024',
    'về bổ sung một số chỉ tiêu năm 2024',
  ])('do not include one “%s”', async (title) => {
    const { targetCount, rivalResolution } = await openBoth(later(`NGHỊ QUYẾT\n${title}`), own(OF_YEAR));
    expect([targetCount, rivalResolution]).toEqual([7, undefined]);
  });
});
