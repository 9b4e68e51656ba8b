// The result of a year for which there are four quarterly reports and no yearly one.
import { expect, it } from 'vitest';
import { openSharedApp } from '../../../test/harness/index.ts';
import { acceptAll, adoptTargets, composeDraft, must } from '../../../test/harness/read-documents.ts';
import { plainText } from '../announcements/rules.ts';
import { contract as yearPapers } from '../year-papers/contract.ts';

const { newWorld } = await openSharedApp();
const world = await newWorld();

await adoptTargets(world, [
  'Diện tích dừa hữu cơ đạt 20.000 ha',
  'Tổng đàn bò đạt 240.000 con',
  'Tỷ lệ dân số tham gia bảo hiểm y tế đạt 94,5%',
  'Diện tích rừng trồng mới đạt 400 ha',
  'Có thêm 8 xã đạt chuẩn nông thôn mới',
  'Tốc độ tăng trưởng GRDP đạt 7,5%',
  'Tổng thu ngân sách đạt 5.900 tỷ đồng',
]);
const results = async () =>
  must(await world.call('nga', yearPapers.listYearPapers, { year: 2024 })).columns.map(({ result }) =>
    result ? `${result.value} ${result.period}` : null,
  );
const REVENUE = [
  '1.500 tỷ đồng, đạt 25,4%',
  '2.900 tỷ đồng, đạt 49,2%',
  '4.100 tỷ đồng, đạt 69,5%',
  '5.400 tỷ đồng, đạt 91,5%',
];
const shown = [];
for (const [at, quarter] of ['I', 'II', 'III', 'IV'].entries()) {
  const n = at + 1;
  await acceptAll(
    world,
    `Số: ${n}/BC-CTK\nNgày 27 tháng ${n * 3} năm 2024\nBÁO CÁO\nTình hình kinh tế - xã hội quý ${quarter} năm 2024\n
Diện tích dừa hữu cơ đạt 18.${n}00 ha. Tổng đàn bò đạt 22${n}.000 con. Tỷ lệ dân số tham gia bảo hiểm y tế đạt 9${n},7%.
Diện tích rừng trồng mới đạt 1${n}0 ha. Trong quý có thêm ${n} xã đạt chuẩn nông thôn mới. Tốc độ tăng trưởng GRDP quý ${quarter} đạt 6,${n}%.
Tổng thu ngân sách đạt ${REVENUE[at]} dự toán.`,
  );
  shown.push(await results());
}
const [, , third, fourth] = shown;

it('shows the latest level during the year', () =>
  expect(third?.slice(0, 3)).toEqual(['18300 2024-Q3', '223000 2024-Q3', '93.7 2024-Q3']));

it('takes the level of the fourth quarter as that of the year', () =>
  expect(fourth?.slice(0, 3)).toEqual(['18400 2024', '224000 2024', '94.7 2024']));

it('sums what was added in each quarter', () => expect(fourth?.slice(3, 5)).toEqual(['500 2024', '10 2024']));

it('does not take the growth of a quarter as that of the year', () => expect(fourth?.[5]).toMatch(/-Q\d$/));

it('does not sum totals since January', () =>
  expect([third?.[6], fourth?.[6]]).toEqual(['4100 2024-9M', '5400 2024']));

it('states the levels in the draft', async () => {
  const text = plainText((await composeDraft(world)).content);
  expect(text).toContain('18.400 ha');
  expect(text).toContain('224.000 con');
});
