import { expect, test } from 'vitest';
import { readFacts } from '../../index.ts';

const TOTAL = 'Báo cáo kinh tế - xã hội năm 2026\nTổng vốn đầu tư toàn xã hội ước 8.000 tỷ đồng, tăng 7%.';

test.each([
  [
    'Vốn Nhà nước góp 2.000 tỷ đồng, chiếm 25%; vốn tư nhân 6.000 tỷ đồng, chiếm 75%.',
    ['estimate', 'estimate'],
  ],
  ['Vốn Nhà nước đã giải ngân 2.000 tỷ đồng, chiếm 25%.', ['actual']],
  ['Thu nội địa 2.000 tỷ đồng, chiếm 80%.', ['actual']],
])('only the parts of an estimated total are estimates in "%s"', (parts, kinds) =>
  expect(readFacts(`${TOTAL} ${parts}`).measures.map(({ kind }) => kind)).toEqual(['estimate', ...kinds]),
);
