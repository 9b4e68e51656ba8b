// The allocation of a year, its adjustment, and the list of the medium-term plan.
import type { Sheet } from '../../../formats/write/index.ts';
import type { Context } from '../../../store/context.ts';
import { totalOf } from '../check/plan-amounts.ts';
import { sumOf } from '../read/amounts.ts';
import { type OutlineColumn, toOutline } from './outline.ts';
import {
  describeVersion,
  getPlan,
  listFormLines,
  money,
  PROJECT_COLUMNS,
  readAllotted,
  readBackground,
  UNIT_NOTE,
} from './plan-lines.ts';

type Form = { code: string; name: string; title: string; columns: OutlineColumn[] };

const buildYearlySheet = async (
  ctx: Context,
  year: number,
  { code, name, title, columns }: Form,
): Promise<Sheet> => {
  const plan = await getPlan(ctx, year, 'yearly');
  const background = await readBackground(ctx, year);
  const note = `Ghi chú: dùng cho nội dung của mẫu ${code}, Nghị định 254/2025/NĐ-CP; bố cục do Plenum lập, chưa đối chiếu với mẫu chính thức.`;
  return toOutline(
    {
      name,
      title,
      notes: [`${note} ${describeVersion(plan)}`, UNIT_NOTE],
      columns: [...PROJECT_COLUMNS, ...background.columns, ...columns],
    },
    (await listFormLines(ctx, plan.id)).map((line) => {
      const { assigned, added, adjusted } = line.plan;
      const change = adjusted > 0n ? { increase: adjusted } : adjusted < 0n && { decrease: -adjusted };
      const amounts = { assigned, added, initial: assigned + added, planned: totalOf(line.plan), ...change };
      return { ...line, amounts: { ...background.amountsOf(line), ...amounts } };
    }),
  );
};

export const buildAllocationSheet = (ctx: Context, { year }: { year: number }): Promise<Sheet> => {
  const over = `Kế hoạch giao đầu năm ${year}`;
  return buildYearlySheet(ctx, year, {
    code: '01.a/PB',
    name: 'Phân bổ',
    title: `PHÂN BỔ CHI TIẾT KẾ HOẠCH VỐN ĐẦU TƯ CÔNG NĂM ${year}`,
    columns: [
      money('initial', 'Tổng số', { over, sumOf: ['assigned', 'added'] }),
      money('assigned', 'Thủ tướng giao', { over }),
      money('added', 'Địa phương giao thêm', { over }),
    ],
  });
};

export const buildAdjustmentSheet = (ctx: Context, { year }: { year: number }): Promise<Sheet> =>
  buildYearlySheet(ctx, year, {
    code: '01.b/PB',
    name: 'Điều chỉnh',
    title: `ĐIỀU CHỈNH PHÂN BỔ KẾ HOẠCH VỐN ĐẦU TƯ CÔNG NĂM ${year}`,
    columns: [
      money('initial', `Kế hoạch năm ${year} đã phân bổ`),
      money('increase', 'Tăng', { over: 'Điều chỉnh' }),
      money('decrease', 'Giảm', { over: 'Điều chỉnh' }),
      money('planned', `Kế hoạch năm ${year} sau điều chỉnh`, {
        sumOf: ['initial', 'increase', '-decrease'],
      }),
    ],
  });

export const buildMediumTermSheet = async (ctx: Context, { year }: { year: number }): Promise<Sheet> => {
  const plan = await getPlan(ctx, year, 'medium_term');
  const period = `${plan.firstYear}–${plan.lastYear}`;
  const years: { key: string; allottedTo: Awaited<ReturnType<typeof readAllotted>> }[] = [];
  for (let one = plan.firstYear; one <= plan.lastYear; one++)
    years.push({ key: String(one), allottedTo: await readAllotted(ctx, 'yearly', one, one) });
  const head = {
    name: 'Trung hạn',
    title: `DANH MỤC DỰ ÁN CỦA KẾ HOẠCH ĐẦU TƯ CÔNG TRUNG HẠN GIAI ĐOẠN ${period}`,
    notes: [`Ghi chú: bố cục do Plenum lập. ${describeVersion(plan)}`, UNIT_NOTE],
    columns: [
      ...PROJECT_COLUMNS,
      money('planned', `Kế hoạch trung hạn ${period}`),
      ...years.map(({ key }) => money(key, `Năm ${key}`, { over: 'Vốn đã bố trí' })),
      money('left', 'Còn lại', { sumOf: ['planned', ...years.map(({ key }) => `-${key}`)] }),
    ],
    isMediumTerm: true,
  };
  return toOutline(
    head,
    (await listFormLines(ctx, plan.id)).map((line) => {
      const allotted = Object.fromEntries(years.map(({ key, allottedTo }) => [key, allottedTo(line.line)]));
      const planned = totalOf(line.plan);
      const left = planned - sumOf(Object.values(allotted).map((amount) => amount ?? 0n));
      return { ...line, amounts: { ...line.amounts, ...allotted, planned, left } };
    }),
  );
};
