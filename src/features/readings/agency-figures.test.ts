// A department reports its own administration beside the results of its sector.
import { expect, it } from 'vitest';
import { openSharedApp } from '../../../test/harness/index.ts';
import { acceptAll, adoptTargets, must } from '../../../test/harness/read-documents.ts';
import { contract as assessments } from '../assessments/contract.ts';

const { newWorld } = await openSharedApp();

const REPORT = `UBND TỈNH BẾN TRE
SỞ NÔNG NGHIỆP VÀ PHÁT TRIỂN NÔNG THÔN
Số: 4410/BC-SNN
CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM
Bến Tre, ngày 18 tháng 12 năm 2024

BÁO CÁO
Kết quả thực hiện nhiệm vụ năm 2024

I. SẢN XUẤT
Tổng sản lượng thủy sản đạt 568.300 tấn.
II. CÔNG TÁC CỦA SỞ
1. Đầu tư xây dựng
Năm 2024, Sở được giao 420 tỷ đồng vốn đầu tư công. Tỷ lệ giải ngân vốn đầu tư công đạt 99,2%.
2. Cải cách hành chính
Sở đã tiếp nhận 4.210 hồ sơ thủ tục hành chính. Tỷ lệ hồ sơ thủ tục hành chính giải quyết đúng hạn đạt 100%.`;

it('rates the targets of the province only by the results of the sector', async () => {
  const world = await newWorld();
  await adoptTargets(world, [
    'Tổng sản lượng thủy sản đạt 560.000 tấn',
    'Tỷ lệ giải ngân vốn đầu tư công đạt 95%',
    'Tỷ lệ hồ sơ thủ tục hành chính giải quyết đúng hạn đạt 98%',
  ]);
  await acceptAll(world, REPORT);
  const { rows } = must(await world.call('nga', assessments.getOverview, { year: 2024 }));
  expect(rows.map(({ result }) => result?.value)).toEqual(['568300', undefined, undefined]);
});
