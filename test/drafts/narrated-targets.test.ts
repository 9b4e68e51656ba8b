// Results of targets that an article narrates, with words between or before their names.
import { expect, it } from 'vitest';
import { plainText } from '../../src/features/announcements/rules.ts';
import { openSharedApp } from '../harness/index.ts';
import { acceptAll, adoptTargets, composeDraft } from '../harness/read-documents.ts';

const { newWorld } = await openSharedApp();

it('rates each target, and takes no work done for money disbursed', async () => {
  const world = await newWorld();
  await adoptTargets(world, [
    'Kim ngạch xuất khẩu: 900 triệu USD',
    'Thu hút đầu tư nước ngoài: 200 triệu USD',
    'Khách quốc tế: 50.000 lượt',
    'Giá trị sản xuất công nghiệp: 3.000 tỷ đồng',
    'Tỷ lệ lao động qua đào tạo so với tổng số lao động: 70%',
    'Tỷ lệ phát triển dân số tự nhiên: 11‰',
    'Giải ngân 100% vốn xây dựng cơ bản',
  ]);
  await acceptAll(
    world,
    `Ngày 20 tháng 12 năm 2024\nBÁO CÁO\nKết quả năm 2024\n
Các doanh nghiệp đạt kim ngạch xuất khẩu 990 triệu USD. Tỉnh thu hút được 12 dự án FDI, với số vốn đăng ký 300 triệu USD.
Khách quốc tế, chủ yếu từ Nhật Bản, lên tới 80.000 lượt.
Các nhà máy mới ở Tân Lập đưa giá trị sản xuất công nghiệp lên 3.150 tỷ đồng.
Tỷ lệ lao động qua đào tạo đạt 70,4%. Tỷ lệ tăng dân số tự nhiên là 10,2‰.
Về xây dựng cơ bản, khối lượng thực hiện cả năm đạt 170 tỷ đồng, bằng 101% kế hoạch.`,
  );
  expect(plainText((await composeDraft(world)).content)).toContain(
    '6/7 chỉ tiêu đạt và vượt, 1/7 chỉ tiêu chưa có số liệu',
  );
});
