import { expect, it } from 'vitest';
import { openSharedApp } from '../../../test/harness/index.ts';
import { acceptAll, adoptTargets, must } from '../../../test/harness/read-documents.ts';
import { contract as assessments } from '../assessments/contract.ts';
import { contract } from './contract.ts';

const { newWorld } = await openSharedApp();

const year = 2024;

/** The texts are of the 5th, 6th … of December. */
const openYear = async (targets: readonly string[], texts: readonly string[]) => {
  const world = await newWorld();
  await adoptTargets(world, targets);
  for (const [at, text] of texts.entries())
    await acceptAll(world, `Ngày ${5 + at} tháng 12 năm 2024\nBÁO CÁO\nKết quả năm 2024\n\n${text}`);
  return { world, asked: must(await world.call('nga', contract.listOverlookedResults, { year })).results };
};

it.each([
  [
    'the result of another target',
    ['Kim ngạch xuất khẩu tăng 12%', 'Kim ngạch nhập khẩu tăng 11,5%'],
    [
      'Kim ngạch xuất khẩu ước đạt 930 triệu USD, tăng 12,4%; kim ngạch nhập khẩu ước đạt 710 triệu USD, tăng 12,1%.',
    ],
  ],
  [
    'another official indicator',
    ['Khu vực công nghiệp và xây dựng tăng 12%'],
    [
      'Khu vực công nghiệp và xây dựng ước tăng 12,6%.',
      'Chỉ số sản xuất công nghiệp cả năm 2024 tăng 12,9%.',
    ],
  ],
  [
    'the value added of a sector, for a target of its output',
    ['GRDP tăng 8%', 'Giá trị sản xuất nông, lâm nghiệp và thủy sản tăng 3,5%'],
    [
      'GRDP năm 2024 tăng 8,2%. Khu vực nông, lâm nghiệp và thủy sản tăng 3,41%, đóng góp 0,6 điểm phần trăm.',
    ],
  ],
  [
    'a rank',
    ['Có thêm 11 xã đạt chuẩn nông thôn mới'],
    [
      'Ước có thêm 13 xã đạt chuẩn nông thôn mới.',
      'Cả năm 2024, về xã đạt chuẩn nông thôn mới tỉnh xếp thứ 12 toàn quốc.',
    ],
  ],
  [
    'what is left after a planned fall',
    ['Tỷ lệ hộ nghèo giảm 3%'],
    ['Tỷ lệ hộ nghèo ước giảm 3,1%.', 'Cuối năm 2024, tỷ lệ hộ nghèo còn 3,2%.'],
  ],
  [
    'the share that is left after a planned fall',
    ['Tỷ lệ hộ nghèo giảm 3%'],
    ['Tỷ lệ hộ nghèo ước giảm 3,1%.', 'Cuối năm 2024, tỉnh còn 5.342 hộ nghèo, chiếm 3,27%.'],
  ],
  [
    'a count of targets',
    ['Tỷ lệ đô thị hóa đạt 55%'],
    ['Cả năm có 9/16 chỉ tiêu đạt kế hoạch, trong đó có tỷ lệ đô thị hóa.'],
  ],
  [
    'a contribution to the growth',
    ['Tỷ lệ hộ nghèo giảm 0,2%'],
    [
      'Tỷ lệ hộ nghèo ước giảm 0,28%.',
      'Cả năm 2024, nông nghiệp tăng 2,5%, góp 0,29 điểm phần trăm và giúp giảm tỷ lệ hộ nghèo.',
    ],
  ],
])('asks no question about %s', async (_, targets, texts) =>
  expect((await openYear(targets, texts)).asked).toEqual([]),
);

it('asks whether the communes of December are those of the year, and saves them as such', async () => {
  const { world, asked } = await openYear(
    ['Có thêm 3 xã đạt chuẩn nông thôn mới'],
    ['Trong tháng 12, có thêm 3 xã được công nhận đạt chuẩn nông thôn mới.'],
  );
  const getResult = async () =>
    must(await world.call('nga', assessments.getOverview, { year })).rows[0]?.result;
  expect((await getResult())?.madeOf).toMatchObject({ of: 12, there: 1 });
  expect(asked).toMatchObject([{ current: null, candidate: { value: '3' } }]);
  const { indicatorId, candidate } = asked[0]!;
  must(await world.call('nga', contract.chooseResult, { year, indicatorId, ...candidate, value: '3' }));
  expect(await getResult()).toMatchObject({ value: '3', period: '2024', madeOf: null });
});
