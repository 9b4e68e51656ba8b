// A change on last year that no document states, and that is too large for one territory.
import { expect, it } from 'vitest';
import { listTodos } from '../../src/features/announcements/rules.ts';
import { openSharedApp } from '../harness/index.ts';
import { acceptAll, adoptTargets, composeDraft } from '../harness/read-documents.ts';

const { newWorld } = await openSharedApp();

const report = (year: number, lines: readonly string[]) =>
  `Ngày 28 tháng 12 năm ${year}\nBÁO CÁO\nKết quả năm ${year}\n\n${lines.join('\n')}`;
const table = (rows: readonly string[]) =>
  ['Chỉ tiêu|ĐVT|Thực hiện năm 2023|Thực hiện năm 2024', ...rows].map((row) => row.replaceAll('|', '\t'));

it('asks whether both years cover the same territory', async () => {
  const world = await newWorld();
  await adoptTargets(world, [
    'Tổng thu ngân sách nhà nước đạt 9.000 tỷ đồng',
    'Sản lượng thủy sản đạt 5.000 tấn',
    'Kim ngạch xuất khẩu đạt 700 triệu USD',
    'Doanh thu du lịch đạt 800 tỷ đồng',
    'Số sản phẩm OCOP được công nhận đạt 6 sản phẩm',
    'Số vụ tai nạn giao thông không quá 90 vụ',
  ]);
  await acceptAll(
    world,
    report(2024, [
      'Doanh thu du lịch đạt 842 tỷ đồng, tăng 100% so với năm 2023.',
      ...table([
        'Tổng thu ngân sách nhà nước|Tỷ đồng|3.120|9.360',
        'Sản lượng thủy sản|Tấn|10.240|5.120',
        'Kim ngạch xuất khẩu|Triệu USD|615|738',
        'Doanh thu du lịch|Tỷ đồng|421|842',
        'Số sản phẩm OCOP được công nhận|Sản phẩm|3|7',
        'Số vụ tai nạn giao thông|Vụ|160|82',
      ]),
    ]),
  );
  const { content } = await composeDraft(world);
  const reminders = listTodos(content).filter(({ prompt }) => prompt.includes('cùng địa bàn'));
  expect(reminders.map(({ prompt }) => prompt.split('tự tính: ')[1])).toEqual([
    '“Tổng thu ngân sách nhà nước” tăng 200%; “Sản lượng thủy sản” giảm 50%',
  ]);
});
