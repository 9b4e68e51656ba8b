import type { Capital } from '../contract.ts';

/** The last day of the published month; month 13 runs into the next year. */
export const paidThrough = ({
  firstYear,
  paidMonth,
}: Pick<Capital, 'firstYear' | 'paidMonth'>): string | null =>
  paidMonth === null ? null : new Date(Date.UTC(firstYear, paidMonth, 0)).toISOString().slice(0, 10);

export const yearsOf = ({ firstYear, lastYear }: Capital): string =>
  firstYear === lastYear ? String(firstYear) : `${firstYear}–${lastYear}`;
