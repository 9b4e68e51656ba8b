import { type DecimalString, decimal, toDecimalString } from '../../../kernel/decimal.ts';
import { sumAmounts } from '../../../kernel/money.ts';
import type { Money } from '../contract.ts';

export type Amounts = { planned: DecimalString; paid: DecimalString };

/** The rate is the sum of payments over the sum of plans, never a mean of rates. */
export const sumMoney = (parts: readonly Amounts[]): Money => {
  const planned = sumAmounts(parts.map((one) => one.planned));
  const paid = sumAmounts(parts.map((one) => one.paid));
  const rate = decimal(planned).gt(0) ? decimal(paid).times(100).div(planned).toDecimalPlaces(6) : null;
  return { planned, paid, rate: rate && toDecimalString(rate) };
};
