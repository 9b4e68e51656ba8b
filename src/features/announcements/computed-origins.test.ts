// Results that Plenum computed from other figures: their wording and their origins.
import { expect, it } from 'vitest';
import { openSharedApp } from '../../../test/harness/index.ts';
import { acceptAll, adoptTargets, composeDraft, must } from '../../../test/harness/read-documents.ts';
import { contract as assessments } from '../assessments/contract.ts';
import { contract } from './contract.ts';
import { listRuns, plainText } from './rules.ts';

const { newWorld } = await openSharedApp();
const world = await newWorld();

await adoptTargets(world, [
  'Tổng thu ngân sách nhà nước đạt 5.900 tỷ đồng',
  'Kim ngạch xuất khẩu đạt 800 triệu USD',
  'Tổng đàn bò đạt 220.000 con',
]);
for (const [at, quarter] of ['I', 'II', 'III', 'IV'].entries()) {
  const n = at + 1;
  await acceptAll(
    world,
    `Số: ${n}/BC-CTK\nNgày 27 tháng ${n * 3} năm 2024\nBÁO CÁO\nTình hình kinh tế - xã hội quý ${quarter} năm 2024\n
Tổng thu ngân sách nhà nước quý ${quarter} ${n === 4 ? 'ước ' : ''}đạt 1.5${n}0 tỷ đồng.
Kim ngạch xuất khẩu quý ${quarter} đạt 2${n}0 triệu USD. Tổng đàn bò đạt 22${n}.000 con.`,
  );
}
const draft = await composeDraft(world);
const { facts, quotes } = must(await world.call('nga', contract.listAnnouncementOrigins, { id: draft.id }));
const originOf = (number: string) => {
  const run = listRuns(draft.content).find(({ factId, text }) => factId && text.includes(number));
  return facts.find(({ id }) => id === run?.factId);
};

it('states a sum as an estimate if any of its figures is one', () => {
  expect(plainText(draft.content)).toMatch(/ước (?:đạt|thực hiện) 6\.100 tỷ đồng/);
  expect(plainText(draft.content)).toMatch(/xuất khẩu (?:năm 2024 )?đạt 900 triệu USD/);
});

it('leads from a sum to each of its figures and their passages', () => {
  const inputs = originOf('6.100')?.inputs ?? [];
  expect(inputs.map(({ label }) => label.vi)).toEqual([
    'Quý I/2024: 1.510 tỷ đồng',
    'Quý II/2024: 1.520 tỷ đồng',
    'Quý III/2024: 1.530 tỷ đồng',
    'Quý IV/2024: 1.540 tỷ đồng (số ước)',
  ]);
  expect(inputs.map(({ quote }) => quotes[quote ?? -1]?.passage?.marked)).toEqual(
    ['1.510', '1.520', '1.530', '1.540'].map((number) => expect.stringContaining(number)),
  );
});

it('gives the level at the end of the year the source of the last quarter', () =>
  expect(quotes[originOf('224.000')?.quote ?? -1]?.passage?.marked).toContain('224.000'));

it('freezes a snapshot that can be verified', async () => {
  const verified = await world.call('mai', assessments.verifySnapshot, { id: draft.snapshot.id });
  expect(verified.body).toMatchObject({ ok: true });
});
