// A target with several parts is one target in the counts, the reminder and the table.
import { expect, it } from 'vitest';
import { contract } from '../../src/features/announcements/contract.ts';
import { listTodos, plainText } from '../../src/features/announcements/rules.ts';
import { contract as resolutions } from '../../src/features/resolutions/contract.ts';
import { openSharedApp } from '../harness/index.ts';
import { acceptAll, composeDraft, must } from '../harness/read-documents.ts';

const { newWorld } = await openSharedApp();
const world = await newWorld();
const TARGETS = [
  'Cơ cấu kinh tế: nông nghiệp 20%; công nghiệp - xây dựng 45%; dịch vụ 35%',
  'Thu ngân sách đạt 400 tỷ đồng',
  'Kim ngạch xuất khẩu đạt 200 triệu USD',
  'Tỷ lệ che phủ rừng đạt 42%',
  'Tỷ lệ đô thị hóa đạt 31%',
  'Sản lượng lương thực đạt 90.000 tấn',
  'Tỷ lệ lao động qua đào tạo đạt 68%',
];
const { resolutionId } = await acceptAll(
  world,
  `NGHỊ QUYẾT\nVề nhiệm vụ năm 2024\nĐiều 1. Các chỉ tiêu chủ yếu năm 2024\n${TARGETS.map((one, i) => `${i + 1}. ${one}.`).join('\n')}`,
  true,
);
const resolution = { id: resolutionId ?? '' };
const { targets } = must(await world.call('nga', resolutions.getResolution, resolution));
const targetIds = targets.slice(0, 3).map((target) => target.id);
must(
  await world.call('nga', resolutions.combineTargets, { ...resolution, title: 'Cơ cấu kinh tế', targetIds }),
);
must(await world.call('nga', resolutions.adoptResolution, { ...resolution, adoptedOn: '2023-12-08' }));
await acceptAll(world, 'Năm 2024, thu ngân sách đạt 430 tỷ đồng.');
const { id, content } = await composeDraft(world);

it('reminds of as many targets without a figure as it counts', () => {
  expect(plainText(content)).toContain('6/7 chỉ tiêu chưa có số liệu');
  expect(listTodos(content)[0]?.prompt).toMatch(/^Chưa có số liệu: (?:“[^”]+”,? ){5}và 1 chỉ tiêu khác/);
});

it('does not name the target as a count in the table', async () => {
  const { picture } = must(await world.call('nga', contract.previewAnnouncement, { id }));
  expect(JSON.stringify(picture)).toContain('"Cơ cấu kinh tế"');
  expect(JSON.stringify(picture)).not.toContain('Số cơ cấu');
});
