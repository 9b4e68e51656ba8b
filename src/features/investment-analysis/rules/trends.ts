// The sums of the yearly plans by source and by sector.
import { type DecimalString, decimal, toDecimalString } from '../../../kernel/decimal.ts';
import { BUDGET_OF, type CapitalKind, type Source } from '../../capital-plans/contract.ts';
import type { Row, Trends } from '../contract.ts';
import { type Amounts, sumMoney } from './money.ts';

export type LineSum = Amounts & {
  year: number;
  source: Source;
  sector: string | null;
  kind: CapitalKind;
  month: number;
};
export type DecidedSum = { year: number; source: Source; planned: DecimalString };
type Part = Amounts & { year: number; key: string | null };

const sumOrNull = (parts: readonly Amounts[]) => (parts.length ? sumMoney(parts) : null);

/** Largest plan first. */
const toRows = (parts: readonly Part[], years: readonly number[]): Row[] =>
  [...Map.groupBy(parts, ({ key }) => key)]
    .map(([key, own]) => ({
      key,
      cells: years.map((year) => sumOrNull(own.filter((one) => one.year === year))),
      total: sumMoney(own),
    }))
    .sort(
      (a, b) => decimal(b.total.planned).cmp(a.total.planned) || (a.key ?? '').localeCompare(b.key ?? ''),
    );

/** A decided total takes the place of the plans of its source's lines. */
export const sumTrends = (
  years: readonly number[],
  lines: readonly LineSum[],
  decided: readonly DecidedSum[],
): Pick<Trends, 'years' | 'total' | 'bySource' | 'bySector'> => {
  const counted = lines.filter(({ source, kind }) => BUDGET_OF[source] && kind === 'current');
  const totals = decided.filter(({ source }) => BUDGET_OF[source]);
  const isDecided = (line: LineSum) =>
    totals.some(({ year, source }) => year === line.year && source === line.source);
  const ofSources: Part[] = [
    ...totals.map((total) => ({ ...total, key: total.source, paid: '0' })),
    ...counted.map((line) => ({ ...line, key: line.source, planned: isDecided(line) ? '0' : line.planned })),
  ];
  return {
    years: years.map((year) => {
      const inYear = <T extends { year: number }>(all: readonly T[]) =>
        all.filter((one) => one.year === year);
      const own = inYear(lines);
      const ofKind = (kind: CapitalKind) =>
        sumOrNull(own.filter((one) => one.kind === kind && BUDGET_OF[one.source]));
      const total = sumMoney(inYear(ofSources));
      return {
        year,
        ...total,
        month: Math.max(0, ...own.map(({ month }) => month)),
        undivided: toDecimalString(decimal(total.planned).minus(sumMoney(inYear(counted)).planned)),
        carriedOver: ofKind('carried_over'),
        otherCapital: ofKind('other'),
        ownRevenue: sumOrNull(own.filter(({ source }) => !BUDGET_OF[source])),
      };
    }),
    total: sumMoney(ofSources),
    bySource: toRows(ofSources, years),
    bySector: toRows(
      counted.map((line) => ({ ...line, key: line.sector })),
      years,
    ),
  };
};
