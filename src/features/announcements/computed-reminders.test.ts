// Reminders for results that Plenum computed from shorter periods.
import { expect, it } from 'vitest';
import { openSharedApp } from '../../../test/harness/index.ts';
import { acceptAll, adoptTargets, composeDraft, must } from '../../../test/harness/read-documents.ts';
import { contract as assessments } from '../assessments/contract.ts';
import { contract as indicators } from '../indicators/contract.ts';

const { newWorld } = await openSharedApp();
const world = await newWorld();

await adoptTargets(world, [
  'Kim ngạch xuất khẩu đạt 800 triệu USD',
  'Số người tham gia bảo hiểm xã hội tự nguyện đạt 20.000 người',
  'Tổng mức bán lẻ hàng hóa đạt 400 tỷ đồng',
  'Sản lượng thủy sản đạt 500 tấn',
  'Doanh thu du lịch đạt 900 tỷ đồng',
]);
const { rows } = must(await world.call('nga', assessments.getOverview, { year: 2024 }));
const retail = rows.find(({ name }) => name.vi.includes('bán lẻ'));
const MORE = [
  'Doanh thu du lịch quý I đạt 200 tỷ đồng.',
  '',
  '',
  `Trong quý IV, số người tham gia bảo hiểm xã hội tự nguyện đạt 900 người.
Cả năm 2024, sản lượng thủy sản đạt 520 tấn.`,
];
for (const [at, quarter] of ['I', 'II', 'III', 'IV'].entries()) {
  const n = at + 1;
  await acceptAll(
    world,
    `Số: ${n}/BC-CTK\nNgày 27 tháng ${n * 3} năm 2024\nBÁO CÁO\nTình hình kinh tế - xã hội quý ${quarter} năm 2024\n
Kim ngạch xuất khẩu quý ${quarter} đạt trên 2${n}0 triệu USD. Sản lượng thủy sản quý ${quarter} đạt 1${n}0 tấn.\n${MORE[at]}`,
  );
  const cell = { indicatorId: retail?.indicator?.id ?? '', unitId: retail?.unit.id ?? '' };
  must(await world.call('nga', indicators.reportValue, { ...cell, period: `2024-Q${n}`, value: '110' }));
}
const { content } = await composeDraft(world);
const reminders =
  JSON.stringify(content).match(/“[^”]+”: bảng chỉ tiêu (?:cộng từ|tính từ|lấy số)[^"]+/gu) ?? [];
const reminderOf = (name: string) => reminders.find((prompt) => prompt.includes(name));

it('asks to check a sum of figures that were read from documents', () =>
  expect(reminderOf('xuất khẩu')).toMatch(/cộng từ 4 quý.*Kiểm tra.*lũy kế/u));

it('asks to check a level that was taken from the last quarter', () =>
  expect(reminderOf('bảo hiểm')).toMatch(/lấy số của quý IV.*Kiểm tra/u));

it('has none for typed figures, a reported year or an incomplete sum', () =>
  expect(reminders).toHaveLength(2));
