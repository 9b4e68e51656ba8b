import type { DecimalString } from '../../../kernel/decimal.ts';
import { formatBillions } from '../../../kernel/money.ts';
import { useFormat } from '../../format.ts';

export const useAmounts = () => {
  const f = useFormat();
  return {
    billions: (amount: DecimalString) => formatBillions(amount, f.lang),
    percent: (rate: DecimalString | null) =>
      rate === null ? '–' : `${f.num(rate, { decimals: 1, fixed: true })}%`,
  };
};

/** Month 13 is January of the next year. */
export const monthOf = (year: number, month: number): string =>
  month > 12 ? `1/${year + 1}` : `${month}/${year}`;

/** The amount that fills a bar, for drawing only. */
export const largestOf = (amounts: readonly DecimalString[]): DecimalString =>
  amounts.reduce((largest, one) => (Number(one) > Number(largest) ? one : largest), '0');
