// A draft states the parts of a total behind it, and only while that total holds.
import { expect, it } from 'vitest';
import { plainText } from '../../src/features/announcements/rules.ts';
import { contract as resolutions } from '../../src/features/resolutions/contract.ts';
import { openSharedApp } from '../harness/index.ts';
import { composeDraft, must, readIn } from '../harness/read-documents.ts';

const { newWorld } = await openSharedApp();

const RESOLUTION = `NGHỊ QUYẾT
Về nhiệm vụ năm 2024

Các chỉ tiêu chủ yếu năm 2024:
- Thu ngân sách nhà nước: 5.200 tỷ đồng
- Sản lượng muối: 40.000 tấn
- Tốc độ tăng GRDP: 7%`;

const report = (day: string, body: string): string => `Ngày ${day}\nBÁO CÁO\nKết quả năm 2024\n\n${body}`;
const SALT = 'Sản lượng muối đạt 41.800 tấn.';
const SENTENCE = `Thu ngân sách nhà nước ước đạt 5.400 tỷ đồng, trong đó thu nội địa 4.100 tỷ đồng, thu xuất nhập khẩu 1.300 tỷ đồng. ${SALT}`;
const TABLE = `Chỉ tiêu\tĐVT\tƯớc thực hiện
Thu ngân sách nhà nước\ttỷ đồng\t5.400
- Thu nội địa\ttỷ đồng\t4.100
- Thu xuất nhập khẩu\ttỷ đồng\t1.300
Sản lượng muối\ttấn\t41.800`;

const draftOf = async (estimate: string, finalRevenue?: string): Promise<string> => {
  const world = await newWorld();
  const { resolutionId } = await readIn(world, 'nghi-quyet.txt', RESOLUTION, true);
  must(await world.call('nga', resolutions.adoptResolution, { id: resolutionId!, adoptedOn: '2023-12-08' }));
  await readIn(world, 'uoc.txt', report('25 tháng 11 năm 2024', estimate));
  if (finalRevenue) {
    const body = `Thu ngân sách nhà nước năm 2024 đạt ${finalRevenue} tỷ đồng.`;
    await readIn(world, 'chinh-thuc.txt', report('08 tháng 01 năm 2025', body));
  }
  return plainText((await composeDraft(world)).content);
};

it.each([
  ['a sentence', SENTENCE],
  ['a table', TABLE],
])('states the parts from %s behind their total', async (_, estimate) =>
  expect(await draftOf(estimate)).toMatch(
    /5\.400 tỷ đồng.{0,90}\. Trong đó, thu nội địa[^;]* 4\.100 tỷ đồng; thu xuất nhập khẩu[^;]* 1\.300 tỷ đồng\./u,
  ),
);

it('keeps the parts where the final total differs little', async () =>
  expect(await draftOf(SENTENCE, '5.421')).toMatch(/5\.421 tỷ đồng.*Trong đó, thu nội địa/u));

it('leaves out the parts of an estimate that the final total replaced', async () => {
  const draft = await draftOf(SENTENCE, '5.980');
  expect(draft).toContain('5.980 tỷ đồng');
  expect(draft).not.toMatch(/4\.100|1\.300/);
});
