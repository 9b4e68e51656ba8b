// Targets whose bound, base or subject stands in an unusual place, from the resolution to their rating.
import { beforeAll, expect, it } from 'vitest';
import { openSharedApp } from '../harness/index.ts';
import { scoreLocality } from './score.ts';

const { newWorld } = await openSharedApp();

/** The first item is a rank, which has no target before it to show its kind. */
const CASES: [target: string, name: string, report: string, rating: string, result: string][] = [
  ['Chỉ số PAPI xếp từ thứ 20 trở lên', 'Thứ hạng chỉ số PAPI', 'Chỉ số PAPI xếp thứ 24.', 'missed', '24'],
  [
    'Không để học sinh tiểu học bỏ học quá 0,5%',
    'Học sinh tiểu học bỏ học',
    'Học sinh tiểu học bỏ học là 0,7%.',
    'missed',
    '0.7',
  ],
  [
    'Hoàn thành 100% chỉ tiêu pháp lệnh về trồng rừng',
    'Trồng rừng so với kế hoạch',
    'Trồng rừng đạt 92% kế hoạch.',
    'missed',
    '92',
  ],
  [
    'Tăng thu ngân sách từ 4 - 6% so với dự toán',
    'Thu ngân sách so với kế hoạch',
    'Thu ngân sách đạt 900 tỷ đồng, bằng 108% dự toán.',
    'met',
    '108',
  ],
  [
    'Dư nợ tín dụng tăng 12% so với cuối năm trước',
    'Dư nợ tín dụng',
    'Dư nợ tín dụng tăng 11% so với cuối năm 2023.',
    'missed',
    '11',
  ],
  [
    'Lực lượng dân quân đạt 1,2% so với dân số',
    'Lực lượng dân quân so với dân số',
    'Lực lượng dân quân đạt 1,4% so với dân số.',
    'met',
    '1.4',
  ],
  [
    'Tỉnh đứng trong tốp 10 cả nước về chuyển đổi số',
    'Thứ hạng chuyển đổi số',
    'Chuyển đổi số xếp thứ 8.',
    'met',
    '8',
  ],
  [
    'Rút ngắn 20% thời gian cấp phép xây dựng',
    'Rút ngắn thời gian cấp phép xây dựng',
    'Rút ngắn 25% thời gian cấp phép xây dựng.',
    'met',
    '25',
  ],
  [
    'Tỷ lệ giáo viên đạt chuẩn không dưới 90%',
    'Tỷ lệ giáo viên đạt chuẩn',
    'Tỷ lệ giáo viên đạt chuẩn là 93%.',
    'met',
    '93',
  ],
];

let scored: Awaited<ReturnType<typeof scoreLocality>>;

beforeAll(async () => {
  const pairs = CASES.map(([target, , report, rating, result]) => ({ target, report, rating, result }));
  scored = await scoreLocality(await newWorld(), { place: 'Tỉnh An Sơn', pairs });
});

it.each(CASES)('adopts “%s” as “%s” and rates it', (wording, name) => {
  const { row, outcome } = scored.find(({ target }) => target === wording) ?? {};
  expect([row?.name.vi, outcome]).toEqual([name, 'right']);
});

it('takes "không dưới" for a floor of something good', () =>
  expect(scored.at(-1)?.row?.indicator?.direction).toBe('up'));
