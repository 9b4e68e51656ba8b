// Amounts as whole đồng. A year has thousands of lines, and bigint adds them many times faster than Decimal.
import type { DecimalString } from '../../../kernel/decimal.ts';

import { formatDecimal } from '../../../kernel/format.ts';
import type { Lang } from '../../../kernel/problem.ts';

export type Dong = bigint;

const scale = (text: DecimalString, decimals: number): bigint => {
  const point = text.indexOf('.');
  if (point < 0) return BigInt(text + '0'.repeat(decimals));
  return BigInt(text.slice(0, point) + text.slice(point + 1, point + 1 + decimals).padEnd(decimals, '0'));
};

const unscale = (value: bigint, decimals: number): DecimalString => {
  const digits = (value < 0n ? -value : value).toString().padStart(decimals + 1, '0');
  const fraction = digits.slice(-decimals).replace(/0+$/, '');
  return `${value < 0n ? '-' : ''}${digits.slice(0, -decimals)}${fraction && `.${fraction}`}`;
};

/** A double holds an amount of up to nine whole digits to well within half a đồng, and is parsed much faster. */
export const toDong = (millions: DecimalString): Dong => {
  if (millions === '0') return 0n;
  const value = Number(millions);
  return Math.abs(value) < 1e9 ? BigInt(Math.round(value * 1e6)) : scale(millions, 6);
};
export const toMillions = (dong: Dong): DecimalString => unscale(dong, 6);

export const inMillions = (amount: Dong, lang: Lang): string =>
  `${formatDecimal(toMillions(amount), lang)} ${lang === 'vi' ? 'triệu đồng' : 'million đồng'}`;

/** A share in millionths, which is a percentage with four decimals. */
export type Share = bigint;
export const shareOf = (part: Dong, whole: Dong): Share => (part * 1_000_000n) / whole;
export const applyShare = (whole: Dong, share: Share): Dong => (whole * share) / 1_000_000n;
export const toShare = (percent: DecimalString | number): Share => scale(String(percent), 4);
export const toPercent = (share: Share): DecimalString => unscale(share, 4);

export const min = (a: bigint, b: bigint): bigint => (a < b ? a : b);
export const max = (a: bigint, b: bigint): bigint => (a > b ? a : b);
export const descending = (a: bigint, b: bigint): number => (a > b ? -1 : a < b ? 1 : 0);
