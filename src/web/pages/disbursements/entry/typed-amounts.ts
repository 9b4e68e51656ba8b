// Amounts as they are typed or pasted into the grids, in the unit that the person chose.
import { type DecimalString, decimal, toDecimalString } from '../../../../kernel/decimal.ts';
import { formatDecimal, readTypedNumber } from '../../../../kernel/format.ts';
import { Amount } from '../../../../kernel/money.ts';
import type { Lang } from '../../../../kernel/problem.ts';

export const UNITS = {
  dong: { name: 'đồng', millions: '0.000001' },
  million: { name: 'triệu đồng', millions: '1' },
  billion: { name: 'tỷ đồng', millions: '1000' },
} as const;
export type Unit = keyof typeof UNITS;

/** `reading` answers once for the whole grid whether "1.750" is 1750 or 1.75. */
export type Notation = { unit: Unit; reading: 'whole' | 'fraction' | null; lang: Lang };

export type ReadAmount =
  | { amount: DecimalString | null; fault?: undefined }
  | { amount?: undefined; fault: 'notANumber' | 'negative' | 'tooFine' }
  | { amount?: undefined; fault: 'ambiguous'; readings: DecimalString[] };

/** In million đồng; null for an empty cell. Spreadsheets show 0 as a dash. */
export const readAmount = (typed: string, { unit, reading, lang }: Notation): ReadAmount => {
  const text = typed.trim();
  if (!text) return { amount: null };
  if (/^[-–]$/.test(text)) return { amount: '0' };
  // With fewer than three decimals "1,750" is asked about too, as it must be where the comma groups thousands.
  const decimals = unit === 'dong' ? 0 : lang === 'en' ? 2 : undefined;
  const read = readTypedNumber(text, { unit: UNITS[unit].name, decimals });
  if (!read.ok && read.reason === 'not_a_number') return { fault: 'notANumber' };
  const value = read.ok ? read.value : reading && read.readings[reading === 'whole' ? 0 : 1];
  if (!value) return { fault: 'ambiguous', readings: read.ok ? [] : read.readings };
  if (value.startsWith('-')) return { fault: 'negative' };
  const millions = decimal(value).times(UNITS[unit].millions);
  if (millions.decimalPlaces() > 6) return { fault: 'tooFine' };
  const amount = toDecimalString(millions);
  return Amount.safeParse(amount).success ? { amount } : { fault: 'notANumber' };
};

export const showAmount = (amount: DecimalString, { unit, lang }: Notation, sign = false): string =>
  formatDecimal(toDecimalString(decimal(amount).div(UNITS[unit].millions)), lang, { sign });

/** The cells of a block copied from a spreadsheet. */
export const splitPasted = (text: string): string[][] =>
  text
    .replace(/\r?\n$/, '')
    .split(/\r?\n/)
    .map((row) => row.split('\t'));
