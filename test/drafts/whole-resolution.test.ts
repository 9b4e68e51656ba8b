// A resolution with figures among its tasks, and reports with slips, up to the draft of the announcement.
import { expect, it } from 'vitest';
import { plainText } from '../../src/features/announcements/rules.ts';
import { contract as readings } from '../../src/features/readings/contract.ts';
import { contract as resolutions } from '../../src/features/resolutions/contract.ts';
import { contract as yearPapers } from '../../src/features/year-papers/contract.ts';
import { openSharedApp } from '../harness/index.ts';
import { composeDraft, must, readIn } from '../harness/read-documents.ts';

const { newWorld } = await openSharedApp();

const RESOLUTION = `NGHỊ QUYẾT
Về nhiệm vụ năm 2024
I. CHỈ TIÊU CHỦ YẾU
- GRDP tăng 7%.
- Tốc độ tăng giá trị sản xuất 9%.
- Thu ngân sách nhà nước 3.600 tỷ đồng.
- Tỷ lệ che phủ rừng 51%.
- Kết nạp 900 đảng viên.
II. NHIỆM VỤ VÀ GIẢI PHÁP
1. Về kinh tế. Cải tạo 350 ha vườn tạp. Xây dựng 50 km đường nông thôn.`;

it.each([
  [true, 5],
  [false, 6],
])(
  'adopts the listed targets, and a figure of the tasks only on request (left there: %s)',
  async (isInTasks, targets) => {
    const world = await newWorld();
    const { id } = must(
      await world.upload('nga', readings.startReading, { name: 'nq.txt', bytes: RESOLUTION }),
    );
    const { facts } = must(await world.call('nga', readings.getReading, { id }));
    const fact = { ...facts.findLast(({ kind }) => kind === 'measure')!, isInTasks };
    const decisions = [{ factId: fact.id, state: { status: 'accepted' as const, fact } }];
    const { revision } = must(await world.call('nga', readings.saveDecisions, { id, since: 0, decisions }));
    const year = must(await world.call('nga', yearPapers.listYearPapers, { year: 2024 }));
    expect(year.total).toMatchObject({ targets, figures: 7 - targets });
    const papers = [{ readingId: id, expectedRevision: revision }];
    expect(must(await world.call('nga', yearPapers.saveYearPapers, { year: 2024, papers })).targets).toBe(
      targets,
    );
  },
);

it('leaves impossible amounts and a revised growth out of the draft', async () => {
  const world = await newWorld();
  const { resolutionId } = await readIn(world, 'nq.txt', RESOLUTION, true);
  must(await world.call('nga', resolutions.adoptResolution, { id: resolutionId!, adoptedOn: '2023-12-08' }));
  const reports = [
    'Ngày 2/10/2024\nKết quả 9 tháng năm 2024\nDoanh thu du lịch đạt 2.400 tỷ đồng. Kim ngạch xuất khẩu đạt 610 triệu USD.',
    'Ngày 5/12/2024\nKết quả năm 2024\nGRDP ước đạt 19.050 tỷ đồng, tăng 7,14%. Doanh thu du lịch đạt 315 tỷ đồng. Kim ngạch xuất khẩu đạt 870 triệu USD.',
    'Ngày 30/12/2024\nKết quả năm 2024\nGRDP tăng 7,12%. Tốc độ tăng giá trị sản xuất (GO) đạt 12,4%. Thu nhập bình quân đầu người đạt 69,8%.',
  ];
  for (const [i, text] of reports.entries()) await readIn(world, `${i}.txt`, text);
  const draft = plainText((await composeDraft(world)).content);
  for (const stated of ['7,12%', '19.050', '870 triệu', '12,4% (kế hoạch 9%)'])
    expect(draft).toContain(stated);
  expect(draft).not.toMatch(/7,14|315|69,8/);
});
