// A review of six or nine months shows how far the targets of the year have come, and rates none of them.
import { getPeriod } from '../../../kernel/period.ts';

type Timed = { period: string; planPeriod?: string | undefined };

/** The target with the figures of `period`, where that is a part of a year and of the target's own period. */
export const inPartOfYear = <T extends Timed>(target: T, period: string): T & Timed => {
  const [own, part] = [getPeriod(target.period), getPeriod(period)];
  const isPart = part.kind !== 'year' && part.kind !== 'span';
  const isWithin =
    (own.kind === 'year' || own.kind === 'span') && own.year <= part.year && part.year <= own.toYear;
  return isPart && isWithin ? { ...target, period, planPeriod: target.period } : target;
};

export const showsProgress = ({ rows }: { rows: readonly Pick<Timed, 'planPeriod'>[] }): boolean =>
  rows.some(({ planPeriod }) => planPeriod !== undefined);

/** A rate or a limit has no progress, and one month or the second half is no share of the way so far. */
export const hasShareOfPlan = (
  { period, planPeriod }: Partial<Timed>,
  { method, operator, unit }: { method: string; operator: string; unit: string },
): boolean =>
  period !== undefined &&
  getPeriod(period).fromMonth === 1 &&
  planPeriod === period.slice(0, 4) &&
  method === 'ratio' &&
  operator === 'gte' &&
  !/^(?:%|‰|điểm)/u.test(unit);
