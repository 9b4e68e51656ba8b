// A report states an amount before its growth, also where the growth is the target:
// "Kim ngạch xuất khẩu đạt 900 triệu USD, tăng 12% (kế hoạch 10%)".
import type { MeasureToWrite } from '../../../prose/write/index.ts';
import type { ResultToWrite } from './results.ts';

/** The writer recognises a growth by a comparison of the same size. As the last one, it shifts no bound number. */
export const asOwnGrowth = (rate: MeasureToWrite): MeasureToWrite =>
  rate.relations.some(({ type }) => type === 'yoy_pct')
    ? rate
    : { ...rate, relations: [...rate.relations, { type: 'yoy_pct', value: rate.value }] };

export const withAmountFirst = (sentence: readonly ResultToWrite[]): ResultToWrite[] => {
  const [growth, amount, ...rest] = sentence;
  if (!growth || !amount?.isGrownAmount || rest.length > 0) return [...sentence];
  // The "ước" before the amount would also cover a growth that is final.
  if (amount.measure.kind === 'estimate' && growth.measure.kind !== 'estimate') return [...sentence];
  return [
    { ...amount, measure: { ...amount.measure, continues: false } },
    {
      ...growth,
      measure: asOwnGrowth({ ...growth.measure, indicator: amount.measure.indicator, continues: true }),
    },
  ];
};
