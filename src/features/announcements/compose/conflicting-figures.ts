// Figures of a draft that cannot both be true, usually because their documents are of different days. The order of the
// documents did not decide between them, so the editor must.
import { type Decimal, decimal } from '../../../kernel/decimal.ts';
import { formatDecimal } from '../../../kernel/format.ts';
import { convertMeasure } from '../../../kernel/measure.ts';
import type { YearResult } from '../../../kernel/stated.ts';
import { lowerFirst, type MeasureToWrite } from '../../../prose/write/index.ts';
import { measuredRows } from '../../assessments/index.ts';
import type { Block } from '../contract.ts';
import { todo } from './blocks.ts';
import { exceedsTotal, KNOWN_TOTALS } from './known-totals.ts';
import type { Position } from './order.ts';
import { asAmount, asGrowth } from './related-targets.ts';
import type { ResultWriter } from './result-writer.ts';
import { rivalFigures } from './rival-figures.ts';

const SUMS = KNOWN_TOTALS.map(({ total, summands }) => [total, ...summands]);

/** No revision of a total is so large. */
const MOST_OF_PART = 2;

/** "Khách nội địa 110 triệu lượt" beside 1,85 triệu visitors in all is the figure of the country. */
export const listBeyondTotals = (results: readonly YearResult[]): Set<YearResult> => {
  const byMeaning = Map.groupBy(results, ({ name }) => asAmount(name));
  const exceeds = ({ value, unit }: YearResult, total: YearResult) =>
    total.unit !== '%' &&
    Number(value && unit && total.unit && convertMeasure(value, unit, total.unit)) >
      MOST_OF_PART * Number(total.value ?? Infinity);
  return new Set(
    SUMS.flatMap((meanings) => {
      const [totals = [], ...parts] = meanings.map((one) => byMeaning.get(one) ?? []);
      const rated = totals.filter(({ targetId }) => targetId !== null);
      return parts.flat().filter((part) => rated.some((total) => exceeds(part, total)));
    }),
  );
};

const amountText = (amount: Decimal, unit: string): string => `${formatDecimal(amount.toFixed())} ${unit}`;

const describeExcess = (total: MeasureToWrite, parts: readonly MeasureToWrite[]): string | null => {
  const { indicator, value = '0', unit = '' } = total;
  const amounts = parts.flatMap((part) => {
    const amount = convertMeasure(part.value ?? '0', part.unit ?? '', unit);
    return amount === null ? [] : [{ name: lowerFirst(part.indicator), amount }];
  });
  const sum = amounts.reduce((all, { amount }) => all.plus(amount), decimal(0));
  if (!exceedsTotal(sum, total)) return null;
  const names = amounts.map(({ name }) => name).join(' cộng ');
  return `“${indicator}”: ${amountText(decimal(value), unit)}, nhỏ hơn ${names} (${amountText(sum, unit)}). Cập nhật hoặc bỏ số cũ`;
};

const listExceededTotals = (measures: readonly MeasureToWrite[]): string[] => {
  const amounts = measures.filter(
    ({ value, unit, change }) => value && unit && unit !== '%' && change !== 'by',
  );
  const byMeaning = Map.groupBy(amounts, ({ indicator }) => asAmount(indicator));
  return SUMS.flatMap((meanings) => {
    const [total, ...parts] = meanings.map((one) => byMeaning.get(one)?.[0]);
    const stated = parts.filter((part) => part !== undefined);
    return (total && describeExcess(total, stated)) ?? [];
  });
};

const areRoundedAlike = (a: Decimal, b: Decimal): boolean => {
  const places = Math.min(a.decimalPlaces(), b.decimalPlaces());
  return a.minus(b).abs().lt(decimal(10).pow(-places));
};

/** "GRDP đạt 900 tỷ đồng, tăng 7,83%" beside the 7,78% of the target for that growth. */
const listSecondGrowths = ({ snapshot }: ResultWriter, measures: readonly MeasureToWrite[]): string[] => {
  const growing = measures.flatMap(({ indicator, unit, priceBasis, relations }) => {
    const growth = relations.find(({ type }) => type === 'yoy_pct')?.value;
    const isReal = priceBasis !== 'current' && !/quy mô|hiện hành|giá thực tế/iu.test(indicator);
    return growth && unit !== '%' && isReal ? [[asGrowth(indicator), growth] as const] : [];
  });
  const growths = new Map(growing);
  return measuredRows(snapshot.rows).flatMap(({ name, method, result }) => {
    const other = method === 'difference' ? growths.get(asGrowth(name.vi)) : undefined;
    if (!other || !result?.value || areRoundedAlike(decimal(other), decimal(result.value))) return [];
    return `“${name.vi}”: bảng chỉ tiêu dùng ${formatDecimal(result.value)}%, văn bản khác nêu ${formatDecimal(other)}%. Giữ một số`;
  });
};

export const conflictingFigures = (writer: ResultWriter, area: Position['area']): Block[] => {
  const measures = writer.results
    .filter(({ isComposed, position }) => isComposed && position.area === area)
    .map(({ measure }) => measure);
  const prompts = [...listExceededTotals(measures), ...listSecondGrowths(writer, measures)];
  return [...prompts.map(todo), ...rivalFigures(writer, area)];
};
