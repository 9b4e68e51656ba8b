// Targets that state an amount and its growth.
import { expect, it } from 'vitest';
import { openSharedApp } from '../../../../test/harness/index.ts';
import { acceptAll, adoptTargets, composeDraft, must } from '../../../../test/harness/read-documents.ts';
import { contract as assessments } from '../../assessments/contract.ts';
import { type Announcement, contract } from '../contract.ts';
import { listTodos } from '../rules.ts';

const { newWorld } = await openSharedApp();

const PAIRS = [
  ['Thu ngân sách đạt 5.000 tỷ đồng, tăng 10%', 'Thu ngân sách đạt 5.100 tỷ đồng, tăng 6%.'],
  ['Xuất khẩu 900 triệu USD (tăng 12 - 13%)', 'Xuất khẩu đạt 950 triệu USD, bằng 108% so với năm 2023.'],
  ['Tỷ lệ hộ nghèo còn 3%, giảm 1 - 1,5%', 'Tỷ lệ hộ nghèo còn 2,9%, giảm 0,6%.'],
  ['Tổng mức bán lẻ tăng 15%, đạt 20.000 tỷ đồng', 'Tổng mức bán lẻ đạt 20.500 tỷ đồng, tăng gần 15%.'],
  ['Doanh thu du lịch 800 tỷ đồng, tăng 9%', 'Doanh thu du lịch đạt 820 tỷ đồng. Doanh thu du lịch tăng 7%.'],
  ['Sản lượng tôm 8.000 tấn, tăng 5%', 'Sản lượng tôm đạt 8.160 tấn. Năm 2023, sản lượng tôm đạt 8.000 tấn.'],
  // No reminder: the growth is met, unknown or no aim, or the amount is missed too.
  ['Sản lượng thủy sản 80.000 tấn, tăng 4%', 'Sản lượng thủy sản đạt 81.000 tấn, tăng 4%.'],
  ['Sản lượng muối 7.000 tấn, tăng 4%', 'Sản lượng muối đạt 7.100 tấn.'],
  ['Diện tích lúa 50.000 ha, giảm 2%', 'Diện tích lúa đạt 50.100 ha, giảm 3%.'],
  ['Đàn bò 30.000 con, tăng 5%', 'Đàn bò đạt 29.000 con, tăng 1%.'],
] as const;

const missesOf = ({ content }: Announcement) =>
  listTodos(content).flatMap(({ prompt }) => /còn đặt mức (.*?)\. /u.exec(prompt)?.[1] ?? []);

it('states both growths where only the amount is met, until the office decides the rating', async () => {
  const world = await newWorld();
  await adoptTargets(
    world,
    PAIRS.map(([target]) => target),
  );
  const results = PAIRS.map(([, result]) => result).join('\n');
  await acceptAll(world, `Ngày 20 tháng 12 năm 2024\nBÁO CÁO\nKết quả năm 2024\n\n${results}`);
  const draft = await composeDraft(world);
  const misses = [
    'tăng 10%, kết quả là tăng 6%',
    'tăng 12%, kết quả là tăng 8%',
    'giảm 1 điểm phần trăm, kết quả là giảm 0,6 điểm phần trăm',
    'tăng 15%, kết quả là tăng gần 15%',
    'tăng 9%, kết quả là tăng 7%',
    'tăng 5%, kết quả là tăng 2%',
  ];
  expect(missesOf(draft)).toEqual(misses);
  expect(draft.warnings[0]).toMatchObject({
    code: 'growth_missed',
    message: { vi: expect.stringContaining(misses[0]!), en: expect.stringMatching(/10%.*6%/) },
  });

  const { rows } = must(await world.call('nga', assessments.getOverview, { year: 2024 }));
  const rating = {
    id: rows[0]!.targetId,
    band: 'met_or_exceeded',
    reason: 'Số năm 2023 đã điều chỉnh',
  } as const;
  must(await world.call('long', assessments.declareRating, rating));
  const { id, revision } = draft;
  const { digest } = must(await world.call('nga', contract.listDraftUpdates, { id }));
  const input = { id, digest: digest ?? '', expectedRevision: revision };
  const updated = must(await world.call('nga', contract.applyDraftUpdates, input));
  expect(missesOf(updated)).toEqual(misses.slice(1));
  expect(updated.warnings).toEqual(draft.warnings.slice(1));
});
