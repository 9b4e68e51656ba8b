// A year whose later articles state figures that cannot be revisions of the reported ones.
import { beforeAll, describe, expect, it } from 'vitest';
import { plainText } from '../../src/features/announcements/rules.ts';
import { contract as readings } from '../../src/features/readings/contract.ts';
import { contract as resolutions } from '../../src/features/resolutions/contract.ts';
import { contract as yearPapers } from '../../src/features/year-papers/contract.ts';
import { openSharedApp, type World } from '../harness/index.ts';
import { composeDraft, must, readIn } from '../harness/read-documents.ts';
import { open, startReading } from '../harness/reading.ts';

const { newWorld } = await openSharedApp();

const RESOLUTION = `NGHỊ QUYẾT
Về nhiệm vụ năm 2024

Các chỉ tiêu chủ yếu năm 2024:
- Tốc độ tăng GRDP đạt 9 - 9,5%, phấn đấu trên 10%;
- Tổng vốn đầu tư toàn xã hội đạt 23.500 tỷ đồng;
- Tổng thu ngân sách nhà nước: Trung ương giao 5.820 tỷ đồng, địa phương phấn đấu 5.900 tỷ đồng;
- Lượng khách du lịch: 5,3 triệu lượt;
- Kim ngạch xuất khẩu: 1.600 triệu USD;
- Tỷ lệ hộ nghèo giảm 1,5 - 2%;
- Thu nội địa tỉnh giao 168 tỷ đồng, HĐND huyện giao 195 tỷ đồng;
- Sản lượng muối 2.050 tấn (tỉnh giao 2.010 tấn);
- Số vụ cháy giảm 20%;
- Doanh thu du lịch: 1.000 tỷ đồng;
- Tỷ lệ che phủ rừng: 66%;
- Tỷ lệ đô thị hóa: 39,5%;
- Có thêm 2 xã đạt chuẩn nông thôn mới.`;

const report = (day: string, text: string) => `Ngày ${day}\nBÁO CÁO\nKết quả năm 2024\n\n${text}`;

const ESTIMATES = report(
  '5 tháng 12 năm 2024',
  `Lượng khách du lịch ước đạt 6,5 triệu lượt. Kim ngạch xuất khẩu ước đạt 410 triệu USD.
Tổng vốn đầu tư toàn xã hội ước đạt 19.680 tỷ đồng, bằng 122% dự toán Trung ương giao.
Doanh thu du lịch ước đạt 580 tỷ đồng.
Ước số hộ cận nghèo còn 1.178 hộ, chiếm 0,32% tổng số hộ.`,
);
const OF_ONE_SITE = report('3 tháng 1 năm 2025', 'Lượng khách du lịch đạt 1,37 triệu lượt.');

const DOCUMENTS = [
  'Ngày 9 tháng 1 năm 2024\nBÁO CÁO\nKết quả năm 2023\n\nTỷ lệ che phủ rừng đạt gần 67%.',
  ESTIMATES,
  report('2 tháng 1 năm 2025', 'Thu ngân sách đạt 6.100 tỷ đồng.\nThu ngân sách vượt 4,4% kế hoạch.'),
  OF_ONE_SITE,
  report(
    '8 tháng 1 năm 2025',
    `Kim ngạch xuất khẩu đạt 1.655 triệu USD. Tổng thu ngân sách nhà nước đạt 6.490 tỷ đồng.
Tổng vốn đầu tư toàn xã hội đạt trên 20.000 tỷ đồng. Tỷ lệ che phủ rừng đạt 66,38%. Tỷ lệ đô thị hóa đạt gần 40%.
Tỷ lệ hộ nghèo còn 3,34%, giảm 1,95% so với năm 2023 (KH giảm 1,5 - 2%). Tỷ lệ hộ cận nghèo còn 0,21%.
Thu nội địa đạt 221,7 tỷ đồng. Sản lượng muối đạt 2.091 tấn. Số vụ cháy giảm 3%. Doanh thu du lịch đạt 1.820 tỷ đồng.
Tốc độ tăng GRDP đạt 9,52%. Có 6/8 xã đạt chuẩn nông thôn mới.`,
  ),
  'Tân Lập: thêm một năm được mùa\n10/01/2025\nNăm 2024, Tân Lập có sản lượng lúa đạt 48.300 tấn.',
];

const adopt = async (): Promise<World> => {
  const world = await newWorld();
  const { resolutionId } = await readIn(world, 'nghi-quyet.txt', RESOLUTION, true);
  must(await world.call('nga', resolutions.adoptResolution, { id: resolutionId!, adoptedOn: '2023-12-08' }));
  return world;
};

describe('the draft', () => {
  let text: string;
  beforeAll(async () => {
    const world = await adopt();
    for (const [i, document] of DOCUMENTS.entries()) await readIn(world, `${i}.txt`, document);
    text = plainText((await composeDraft(world)).content);
  });

  it.each([
    ['the estimate that is near the plan, not a later fraction of it', '6,5 triệu lượt', '1,37'],
    ['a later figure that is nearer to the plan', '1.655 triệu USD', '410'],
    ['both plans of the budget', '110% dự toán địa phương phấn đấu', '343,64'],
    ['the plan, not its stretch goal', '9,52% (kế hoạch 9 - 9,5%)', 'kế hoạch 10%'],
    ['one target for two assigners', '113,69% dự toán HĐND huyện giao', 'địa tỉnh giao'],
    ['one target for two outputs', '104,03% dự toán tỉnh giao', 'muối tỉnh giao'],
    ['a later figure where the earlier one was far from the plan too', '1.820 tỷ đồng', '580'],
    ['a missed fall as one', 'mức giảm số vụ cháy', 'tốc độ tăng số vụ cháy'],
    ['no comparison that a document made of a replaced figure', '6.490 tỷ đồng', '4,4%'],
    ['no share of an estimate below its lower bound', 'trên 20.000 tỷ đồng', '122%'],
    ['the reduction, not the level, for a target of reduction', 'giảm 1,95%', 'giảm 3,34%'],
    ['no change on a rough figure', '66,38%', '0,62'],
    ['no share of a plan from a rough rate', 'gần 40%', '101,27'],
    ['the reviewed rate, not the count estimated before it', '0,21%', '1.178'],
    ['no total of all years against a target of additions', '6/8 xã', '300%'],
  ])('states %s', (_, right, wrong) => {
    expect(text).toContain(right);
    expect(text).not.toContain(wrong);
  });

  it('leaves out an article whose headline is about another place', () =>
    expect(text).not.toContain('48.300'));
});

it('saves the figure that a person chooses over two documents that contradict it', async () => {
  const world = await newWorld();
  const repeated = report('20 tháng 12 năm 2024', 'Lượng khách du lịch ước đạt 6,5 triệu lượt.');
  for (const [i, text] of [RESOLUTION, ESTIMATES, repeated, OF_ONE_SITE].entries())
    await startReading(world, text, `${i}.txt`);
  const list = async () => must(await world.call('nga', yearPapers.listYearPapers, { year: 2024 }));
  const question = (await list()).questions.find(({ kind }) => kind === 'two_papers');
  for (const { readingId: id, factId, state } of question!.answers.at(-1)!.decisions)
    must(await world.call('nga', readings.saveDecisions, { id, since: 0, decisions: [{ factId, state }] }));
  const papers = (await list()).papers.map(({ readingId, revision }) => ({
    readingId,
    expectedRevision: revision,
  }));
  must(await world.call('nga', yearPapers.saveYearPapers, { year: 2024, papers, adoptedOn: '2023-12-08' }));
  expect(plainText((await composeDraft(world)).content)).toContain('1,37 triệu lượt');
});

describe('a figure that contradicts the saved one', () => {
  let world: World;
  let id: string;
  beforeAll(async () => {
    world = await adopt();
    await readIn(world, 'uoc.txt', ESTIMATES);
    id = await startReading(world, OF_ONE_SITE);
  });

  it('is not preselected in its review, which names the saved figure', async () =>
    expect(Object.values((await open(world, id)).suggestions).flat()).toContainEqual(
      expect.objectContaining({ nameVi: 'Lượng khách du lịch', score: 0.68, differsFrom: '6.5' }),
    ));

  it("is a question on the year's page, whose answer can link it", async () => {
    const { questions } = must(await world.call('nga', yearPapers.listYearPapers, { year: 2024 }));
    const question = questions.find(({ kind }) => kind === 'two_papers');
    expect(question?.answers.at(-1)?.decisions).toContainEqual(
      expect.objectContaining({
        readingId: id,
        state: expect.objectContaining({ link: expect.objectContaining({ to: 'indicator' }) }),
      }),
    );
  });

  it('is linked as usual in the report of one unit', async () => {
    const ofUnit = await startReading(
      world,
      'Huyện Ba Tri tổng kết năm 2024\n03/01/2025\nNăm 2024, huyện Ba Tri có lượng khách du lịch đạt 1,9 triệu lượt.',
      'ba-tri.txt',
    );
    const [best] = Object.values((await open(world, ofUnit)).suggestions).flat();
    expect(best?.score).toBeGreaterThan(0.72);
  });
});
