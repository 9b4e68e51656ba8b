// A row of the year-end appendix, from reading to rating and draft.
import { expect, it } from 'vitest';
import { listLines } from '../../src/features/announcements/rules.ts';
import { openSharedApp } from '../harness/index.ts';
import { composeDraft } from '../harness/read-documents.ts';
import type { Pair } from './pairs.ts';
import { scoreLocality } from './score.ts';

const { newWorld } = await openSharedApp();

const toPair = (line: string): Pair => {
  const [target = '', report = '', rating = '', result = ''] = line.split(' || ');
  return { target, report, rating, result };
};

const listFaults = async (lines: readonly string[]): Promise<string[]> =>
  (await scoreLocality(await newWorld(), { place: 'Xã Nà Khóa', pairs: lines.map(toPair) }))
    .filter(({ outcome }) => !outcome.startsWith('right'))
    .map(({ outcome, target }) => `${outcome}: ${target}`);

it('rates reductions whichever of target and row has the sign', async () => {
  const faults = await listFaults([
    'Giảm ít nhất 5% số vụ tai nạn giao thông || Kéo giảm số vụ tai nạn giao thông | % | ≥ 5 | 9 |  || met || 9',
    'Số vụ cháy giảm 10% || Số vụ cháy | % | Giảm 10 | Tăng 20 |  || missed || -20',
    'Giảm 4 vụ trộm cắp || Số vụ trộm cắp | Vụ | Giảm 4 | Tăng 6 |  || missed || -6',
    'Kéo giảm tỷ lệ hộ nghèo 2% || Tỷ lệ hộ nghèo | % | Giảm 2 | Giảm 2,6 |  || met || 2.6',
    'Tỷ lệ sinh con thứ ba giảm 1% || Tỷ lệ sinh con thứ ba | % | Giảm 1 | Tăng 1,8 |  || missed || -1.8',
  ]);
  expect(faults).toEqual([]);
});

it('finds the target of a shortened name by the plan in its row', async () => {
  const faults = await listFaults([
    'Tỷ lệ hộ có bình chữa cháy đạt 70% || Hộ có BCC | % | 70 | 76 |  || met || 76',
    'Hồ sơ giải quyết trễ hạn dưới 2% || Tỷ lệ hồ sơ quá hạn | % | < 2 | 0,3 |  || met || 0.3',
    'Tỷ lệ thôn văn hóa đạt 75% || Thôn VH | % | 75 | 7/10 |  || missed || 70',
  ]);
  expect(faults).toEqual([]);
});

it('does not take a row of another subject that has the same plan', async () => {
  const faults = await listFaults([
    'Tỷ lệ thu gom rác thải đạt 90% || Số hóa kết quả giải quyết TTHC | % | 90 | 93 |  || none || -',
    'Khám phá 80% số vụ phạm pháp hình sự || HS tiếp nhận trực tuyến | % | 80 | 84 |  || none || -',
    'Tích tụ 120 ha đất nông nghiệp || DT cây vụ đông | ha | 120 | 126 |  || none || -',
  ]);
  expect(faults).toEqual([]);
});

it('states a row with the unit of its plan and with its whole name', async () => {
  const world = await newWorld();
  const pairs = [
    'Nhựa hóa 4 km đường xã || Nhựa hóa đường xã |  | 4 km | 4.650 m |  || met || 4.65',
    'Sản lượng chôm chôm đạt 300 tấn || Sản lượng chôm chôm | tấn | 300 | 320 |  || met || 320',
    'Sản lượng lúa đạt 900 tấn || Kênh nội đồng được nạo vét |  | 3 km | 3.300 m |  || none || -',
  ].map(toPair);
  await scoreLocality(world, { place: 'Xã Nà Khóa', pairs });
  const text = listLines((await composeDraft(world)).content).join('\n');
  expect(text).toContain('chôm chôm đạt 320 tấn');
  expect(text).not.toMatch(/kế hoạch \d m/);
});

it('states a reduction once, as a fall', async () => {
  const world = await newWorld();
  const pair = toPair('Giảm 5% số vụ cháy || Kéo giảm số vụ cháy | % | 5 | 9 |  || met || 9');
  await scoreLocality(world, { place: 'Tỉnh An Sơn', pairs: [pair] });
  const text = listLines((await composeDraft(world)).content).join('\n');
  expect(text.match(/[^.\n]*9%/g)).toEqual([expect.stringMatching(/ố vụ cháy giảm 9%$/)]);
});
