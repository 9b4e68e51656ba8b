// Amounts are typed in billion đồng, the unit that the pages show, and sent in million đồng.
import { type DecimalString, decimal, toDecimalString } from '../../../kernel/decimal.ts';
import { formatDecimal, readTypedNumber } from '../../../kernel/format.ts';
import { toBillions } from '../../../kernel/money.ts';

type ReadAmount =
  | { amount: DecimalString; fault?: undefined }
  | { amount?: undefined; fault: 'notAmount' | 'negative' | 'tooFine' | 'tooLarge' }
  | { amount?: undefined; fault: 'ambiguous'; whole: string; fraction: string };

/** Far above any provincial amount, and low enough to catch most amounts typed in đồng. */
const MAX_BILLIONS = 10_000_000;

const plain = (billions: DecimalString): string =>
  formatDecimal(billions).replaceAll('.', '').replace('−', '-');

/** Empty text is 0. */
export const readAmount = (typed: string, isSigned = false): ReadAmount => {
  if (!typed.trim()) return { amount: '0' };
  const read = readTypedNumber(typed, { unit: 'tỷ đồng' });
  if (!read.ok) {
    const [whole, fraction] = read.readings.map(plain);
    return whole && fraction ? { fault: 'ambiguous', whole, fraction } : { fault: 'notAmount' };
  }
  const billions = decimal(read.value);
  if (billions.lt(0) && !isSigned) return { fault: 'negative' };
  if (billions.decimalPlaces() > 9) return { fault: 'tooFine' };
  if (billions.abs().gte(MAX_BILLIONS)) return { fault: 'tooLarge' };
  return { amount: toDecimalString(billions.times(1000)) };
};

/** For a form whose fields block submitting while they are invalid; otherwise the server refuses the text. */
export const amountOf = (typed: string): DecimalString => readAmount(typed).amount ?? '';

export const typedAmount = (amount: DecimalString | undefined): string =>
  amount === undefined || decimal(amount).isZero() ? '' : plain(toBillions(amount));
