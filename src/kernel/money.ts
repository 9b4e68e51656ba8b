// Public money. An amount is a decimal string in million đồng, exact to the đồng; pages and reports show billion đồng.

import { z } from 'zod';
import { type DecimalString, decimal, toDecimalString } from './decimal.ts';
import { formatDecimal } from './format.ts';
import type { Lang } from './problem.ts';

/** An increase or a decrease. */
export const SignedAmount = z
  .string()
  .regex(/^-?\d{1,15}(\.\d{1,6})?$/, { error: 'decimal' })
  .meta({ description: 'Million đồng as exact decimal text, with up to six decimals' });
export const Amount = z
  .string()
  .regex(/^\d{1,15}(\.\d{1,6})?$/, { error: 'decimal' })
  .meta({ description: 'Million đồng as exact decimal text, not negative, with up to six decimals' });

export const sumAmounts = (amounts: Iterable<DecimalString>): DecimalString => {
  let sum = decimal(0);
  for (const amount of amounts) sum = sum.plus(amount);
  return toDecimalString(sum);
};

export const toBillions = (amount: DecimalString): DecimalString =>
  toDecimalString(decimal(amount).div(1000));

/** "1491600" → "1.491,6". */
export const formatBillions = (amount: DecimalString, lang: Lang = 'vi', decimals = 1): string =>
  formatDecimal(toBillions(amount), lang, { decimals, fixed: true });
