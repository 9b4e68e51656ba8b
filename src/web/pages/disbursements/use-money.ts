// Amounts and rates as the pages of disbursement show them.
import type { Rate } from '../../../features/disbursements/contract.ts';
import { type DecimalString, decimal, toDecimalString } from '../../../kernel/decimal.ts';
import { formatBillions } from '../../../kernel/money.ts';
import { useFormat } from '../../format.ts';

export const useMoney = () => {
  const f = useFormat();
  return {
    ...f,
    billions: (amount: DecimalString): string => formatBillions(amount, f.lang),
    rate: ({ percent }: Pick<Rate, 'percent'>): string =>
      percent === null ? '–' : `${f.num(percent, { decimals: 1, fixed: true })}%`,
  };
};

export const isPositive = (amount: DecimalString): boolean => decimal(amount).gt(0);

export const subtract = (amount: DecimalString, less: DecimalString): DecimalString =>
  toDecimalString(decimal(amount).minus(less));
