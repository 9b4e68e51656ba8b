// A target's result follows from what the documents say, in whatever order an office saves and corrects them.
import { describe, expect, it } from 'vitest';
import { contract as assessments } from '../../src/features/assessments/contract.ts';
import { listFigures } from '../../src/features/document-figures/index.ts';
import { SEES_ALL } from '../../src/features/documents/index.ts';
import { contract as indicators } from '../../src/features/indicators/contract.ts';
import { contract as readings } from '../../src/features/readings/contract.ts';
import { openSharedApp } from '../harness/index.ts';
import { acceptAll, adoptTargets, must } from '../harness/read-documents.ts';

const { newWorld } = await openSharedApp();

const openOffice = async () => {
  const world = await newWorld();
  const getFigureId = async (value: string) => {
    const figures = await world.run('nga', ({ db }) => listFigures(db, SEES_ALL, { withWithdrawn: true }));
    return figures.find((one) => one.value === value)?.id ?? '';
  };
  return {
    adopt: (...targets: string[]) => adoptTargets(world, targets),
    draft: (target: string) =>
      acceptAll(world, `NGHỊ QUYẾT\nCác chỉ tiêu chủ yếu năm 2024\n- ${target}.`, true),
    /** `day`: of December. */
    report: (day: number | null, text: string, period = 'năm 2024') =>
      acceptAll(
        world,
        `${day ? `Ngày ${day} tháng 12 năm 2024\n` : ''}BÁO CÁO\nKết quả thực hiện nhiệm vụ ${period}\n\n${text}`,
      ),
    correct: async (from: string, value: string) =>
      must(await world.call('nga', readings.correctDocumentFigure, { id: await getFigureId(from), value })),
    unlink: async (value: string) =>
      must(
        await world.call('nga', readings.correctDocumentFigure, {
          id: await getFigureId(value),
          indicatorId: null,
        }),
      ),
    withdraw: async (value: string) =>
      must(await world.call('nga', readings.withdrawDocumentFigures, { ids: [await getFigureId(value)] })),
    restore: async (value: string) =>
      must(await world.call('nga', readings.restoreDocumentFigures, { ids: [await getFigureId(value)] })),
    /** Types the year's result of the first target. */
    enter: async (value: string) => {
      const { rows } = must(await world.call('nga', assessments.getOverview, { year: 2024 }));
      const cell = { indicatorId: rows[0]?.indicator?.id ?? '', unitId: world.unit.TINH, period: '2024' };
      must(
        await world.call('nga', indicators.reportValue, {
          ...cell,
          kind: 'actual',
          vintage: 'provisional',
          value,
          reason: 'Số của cơ quan thống kê',
        }),
      );
    },
    results: async () =>
      must(await world.call('nga', assessments.getOverview, { year: 2024 })).rows.map(
        ({ result }) => result?.value ?? null,
      ),
  };
};

const HERD = 'Tốc độ tăng đàn gia súc đạt 5%';
const herd = (count: string, growth: string) => `Đàn gia súc có ${count} con, tăng ${growth}%.`;
const SAUCE = 'Chế biến 8 triệu lít nước mắm';
const sauce = (litres: string, compared = 'tăng 4% so cùng kỳ') =>
  `Các nhà lều cho ra ${litres} ngàn lít nước mắm, ${compared}.`;

describe('a resolution that is saved after the reports', () => {
  it('gets their newest results, also under other names and in other forms', async () => {
    const office = await openOffice();
    const districts = 'Tỉnh có 6 huyện nông thôn mới, tăng một huyện so với năm trước.';
    await office.report(28, [herd('4.320', '3,4'), sauce('8.450'), districts].join('\n'));
    await office.report(22, [herd('4.300', '2,9'), sauce('8.400'), districts].join('\n'));
    await office.adopt(HERD, SAUCE, 'Có thêm 1 huyện đạt chuẩn nông thôn mới');
    expect(await office.results()).toEqual(['3.4', '8.45', '1']);
  });

  it('does not bring back a result that a user has unlinked', async () => {
    const office = await openOffice();
    await office.adopt(HERD);
    await office.report(28, herd('4.320', '3,4'));
    await office.unlink('4320');
    await office.draft(HERD);
    expect(await office.results()).toEqual([null]);
  });

  it('gets the results of later reports too, whose subject had an indicator of its own', async () => {
    const office = await openOffice();
    await office.report(null, sauce('4.100', 'đạt 51% kế hoạch'), '6 tháng đầu năm 2024');
    await office.report(null, sauce('6.200', 'đạt 77,5% kế hoạch'), '9 tháng năm 2024');
    await office.adopt(SAUCE);
    expect(await office.results()).toEqual(['6.2']);
    await office.report(null, sauce('7.700', 'đạt 96% kế hoạch'), '11 tháng năm 2024');
    expect(await office.results()).toEqual(['7.7']);
  });
});

describe('an older report that is saved later', () => {
  it.each([herd('4.300', '2,9'), 'Tốc độ tăng đàn gia súc đạt 2,9%.'])(
    'stands behind the newer one: %s',
    async (older) => {
      const office = await openOffice();
      await office.adopt(HERD);
      await office.report(28, herd('4.320', '3,4'));
      await office.report(22, older);
      expect(await office.results()).toEqual(['3.4']);
      await office.withdraw('4320');
      expect(await office.results()).toEqual(['2.9']);
    },
  );
});

describe('a correction', () => {
  it('of either figure changes the result that is computed from both', async () => {
    const office = await openOffice();
    await office.adopt('Tỷ lệ hòa giải thành đạt 85%');
    await office.report(28, 'Các tổ hòa giải tiếp nhận 250 vụ, hòa giải thành 226 vụ.');
    expect(await office.results()).toEqual(['90.4']);
    await office.correct('226', '220');
    expect(await office.results()).toEqual(['88']);
    await office.correct('250', '275');
    expect(await office.results()).toEqual(['80']);
    await office.withdraw('275');
    expect(await office.results()).toEqual([null]);
    await office.restore('275');
    expect(await office.results()).toEqual(['80']);
  });

  it('of the whole leaves a result that somebody has entered since', async () => {
    const office = await openOffice();
    await office.adopt('Tỷ lệ hòa giải thành đạt 85%');
    await office.report(28, 'Các tổ hòa giải tiếp nhận 250 vụ, hòa giải thành 226 vụ.');
    await office.enter('91');
    await office.correct('250', '275');
    expect(await office.results()).toEqual(['91']);
  });

  it('changes a computed growth', async () => {
    const office = await openOffice();
    await office.adopt('Sản lượng muối tăng 5%');
    await office.report(28, 'Sản lượng muối đạt 8.400 tấn, tăng 400 tấn so với năm trước.');
    await office.correct('8400', '10400');
    expect(await office.results()).toEqual(['4']);
  });

  it('does not make the earlier of two undated reports the newer one', async () => {
    const office = await openOffice();
    await office.adopt('Sản lượng muối đạt 8.000 tấn');
    await office.report(null, 'Sản lượng muối đạt 7.900 tấn.');
    await office.report(null, 'Sản lượng muối đạt 8.120 tấn.');
    await office.correct('7900', '7950');
    expect(await office.results()).toEqual(['8120']);
    await office.withdraw('7950');
    await office.restore('7950');
    expect(await office.results()).toEqual(['8120']);
    await office.withdraw('8120');
    expect(await office.results()).toEqual(['7950']);
  });
});

it('shows the months so far again when the result of the year is withdrawn', async () => {
  const office = await openOffice();
  await office.adopt('Sản lượng muối đạt 8.000 tấn');
  await office.report(null, 'Sản lượng muối đạt 6.100 tấn.', '9 tháng năm 2024');
  await office.report(28, 'Sản lượng muối đạt 8.120 tấn.');
  await office.withdraw('8120');
  expect(await office.results()).toEqual(['6100']);
});

it.each([
  ['Khu vực dịch vụ ước đạt 3.780 tỷ đồng, tăng 7,4%.', '7.4'],
  ['Về du lịch - dịch vụ, khách đến tỉnh cả năm ước 3.780 nghìn lượt, tăng 16% so với năm 2023.', '7.19'],
])('revises a stated growth only by an estimate of the same name: %s', async (later, result) => {
  const office = await openOffice();
  await office.adopt('Dịch vụ tăng 8,9%');
  await office.report(5, 'Dịch vụ tăng 7,19%.');
  await office.report(28, later);
  expect(await office.results()).toEqual([result]);
  await office.correct('3780', '3790');
  expect(await office.results()).toEqual([result]);
});

it('names a target as its resolution does, where earlier reports gave its indicator other words', async () => {
  const world = await newWorld();
  for (const [period, amount] of [
    ['6 tháng đầu năm 2024', '2.100'],
    ['năm 2024', '4.350'],
  ])
    await acceptAll(world, `BÁO CÁO\nKết quả ${period}\n\nThu nộp ngân sách đạt ${amount} tỷ đồng.`);
  await adoptTargets(world, ['Tổng thu ngân sách nhà nước trên địa bàn 4.200 tỷ đồng']);
  expect(must(await world.call('nga', assessments.getOverview, { year: 2024 })).rows).toMatchObject([
    {
      name: { vi: 'Tổng thu ngân sách nhà nước trên địa bàn' },
      indicator: { nameVi: 'Thu nộp ngân sách' },
      result: { value: '4350' },
    },
  ]);
});

it('falls back to a running total when the estimate that completed it is withdrawn', async () => {
  const office = await openOffice();
  await office.adopt('Thu ngân sách nhà nước 10.000 tỷ đồng');
  await office.report(5, 'Thu ngân sách nhà nước cả năm ước đạt 10.500 tỷ đồng.');
  await office.report(28, 'Tính đến ngày 15/12/2024, thu ngân sách nhà nước đạt 10.200 tỷ đồng.');
  expect(await office.results()).toEqual(['10500']);
  await office.withdraw('10500');
  expect(await office.results()).toEqual(['10200']);
  await office.restore('10500');
  expect(await office.results()).toEqual(['10500']);
});
