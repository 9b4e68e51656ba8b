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

it('links no figure of a long clause to a target with which it shares one syllable', async () => {
  const draft = await draftOf(
    'Tỷ lệ đô thị hóa 61%',
    'Thị trường lao động gần như đóng băng trong quý III nên số người có việc làm tăng thêm cả năm chỉ được 5.900 người, bằng 52% kế hoạch.',
  );
  expect(draft).toContain('chưa có số liệu');
});

it.each([
  ['Chi ngân sách thị xã 390 tỷ đồng', 'Chi ngân sách 446 tỷ đồng.'],
  ['Sản lượng hành 8.000 tấn', 'Cây hành: diện tích 600 ha, sản lượng 9.900 tấn.'],
  ['Tổng giá trị sản phẩm trên địa bàn tăng 9%', 'Tổng giá trị sản phẩm trên địa bàn tỉnh tăng 9,6%.'],
])('finds the result of "%s"', async (target, text) => {
  expect(await draftOf(target, text)).toContain('đạt và vượt');
});

it('states no fall of a rate that is "still high"', async () => {
  const draft = await draftOf('Tỷ lệ sinh con thứ 3 dưới 15%', 'Tỷ lệ sinh con thứ 3 còn cao (18,4%).');
  expect(draft).toContain('ở mức 18,4%');
});
