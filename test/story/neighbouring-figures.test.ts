// Figures that stand beside a result, and would be false in its place.
import { expect, it } from 'vitest';
import { plainText } from '../../src/features/announcements/rules.ts';
import { openSharedApp } from '../harness/index.ts';
import { acceptAll, adoptTargets, composeDraft } from '../harness/read-documents.ts';

const { newWorld } = await openSharedApp();

const draftOf = async (target: string, text: string): Promise<string> => {
  const world = await newWorld();
  await adoptTargets(world, [target]);
  await acceptAll(world, `Ngày 20 tháng 12 năm 2024\nBÁO CÁO\nKết quả năm 2024\n\n${text}`);
  return plainText((await composeDraft(world)).content);
};

it.each([
  ['Giảm 12 hộ nghèo', 'chưa có số liệu'],
  ['Giảm số hộ nghèo xuống còn 15 hộ', 'đạt và vượt'],
])('the households still in poverty leave "%s" as "%s"', async (target, rating) => {
  expect(await draftOf(target, 'Qua rà soát, hiện chỉ còn 14 hộ nghèo, chiếm 0,9%.')).toContain(rating);
});

it('states no count as last year’s capital, and no women as all new members', async () => {
  const draft = await draftOf(
    'Kết nạp 700 đảng viên',
    `Tỉnh có thêm 9 dự án, vốn đăng ký 450 tỷ đồng (năm trước 7 dự án, trên 900 tỷ đồng).
Kết nạp được 720 đảng viên, nâng tổng số lên 19.000 đồng chí; trong số đảng viên mới có 350 nữ.`,
  );
  expect(draft).toContain('450 tỷ đồng');
  expect(draft).not.toMatch(/7 dự án|350/);
});
