// Sums and rates. Every group rate is a sum divided by a sum, never a mean of rates.
import {
  BUDGET_OF,
  type CapitalKind,
  type NationalProgramme,
  type Source,
} from '../../capital-plans/contract.ts';
import type { Figures, Rate } from '../contract/summary.ts';
import { type Dong, max, min, shareOf, toMillions, toPercent } from './dong.ts';

/** A line of the plan at a cut-off month. */
export type Line = {
  id: string;
  projectId: string;
  source: Source;
  kind: CapitalKind;
  programme: NationalProgramme | null;
  /** The last day for paying carried-over capital, where it is not the usual one. */
  payableUntil: string | null;
  assigned: Dong;
  added: Dong;
  adjusted: Dong;
  accepted: Dong;
  paid: Dong;
  advance: Dong;
  /** At the end of the month before. */
  paidBefore: Dong;
  isReported: boolean;
  /** The month in which `paid` was reached; 0 while nothing is paid. */
  lastPaidMonth: number;
  /** By month, from January; empty when nothing is registered. */
  registered: readonly (Dong | null)[];
  /** For the months after the cut-off. */
  registeredAfter: Dong;
};

export const planOf = (line: Pick<Line, 'assigned' | 'added' | 'adjusted'>): Dong =>
  line.assigned + line.added + line.adjusted;

export const countsInRates = ({ kind, source }: Pick<Line, 'kind' | 'source'>): boolean =>
  kind === 'current' && BUDGET_OF[source] !== null;

/** Paid and registered for the remaining months; nothing can be paid above the plan. */
export const forecastOf = (line: Line): Dong =>
  max(line.paid, min(planOf(line), line.paid + line.registeredAfter));

export type Sums = Pick<
  Line,
  'assigned' | 'added' | 'adjusted' | 'accepted' | 'paid' | 'advance' | 'paidBefore'
> & {
  forecast: Dong;
};

export const sumLines = (lines: readonly Line[]): Sums => {
  const sums = {
    assigned: 0n,
    added: 0n,
    adjusted: 0n,
    accepted: 0n,
    paid: 0n,
    advance: 0n,
    paidBefore: 0n,
    forecast: 0n,
  };
  for (const line of lines) {
    sums.assigned += line.assigned;
    sums.added += line.added;
    sums.adjusted += line.adjusted;
    sums.accepted += line.accepted;
    sums.paid += line.paid;
    sums.advance += line.advance;
    sums.paidBefore += line.paidBefore;
    sums.forecast += forecastOf(line);
  }
  return sums;
};

const toRate = (paid: Dong, base: Dong, noRateReason: Rate['noRateReason']): Rate =>
  base > 0n
    ? { percent: toPercent(shareOf(paid, base)), base: toMillions(base), noRateReason: null }
    : { percent: null, base: '0', noRateReason };

export const toFigures = (sums: Sums): Figures => {
  const plan = planOf(sums);
  return {
    assigned: toMillions(sums.assigned),
    added: toMillions(sums.added),
    adjusted: toMillions(sums.adjusted),
    plan: toMillions(plan),
    accepted: toMillions(sums.accepted),
    paid: toMillions(sums.paid),
    advance: toMillions(sums.advance),
    paidInMonth: toMillions(sums.paid - sums.paidBefore),
    registered: toMillions(sums.forecast - sums.paid),
    forecast: toMillions(sums.forecast),
    atRisk: toMillions(max(0n, plan - sums.forecast)),
    assignedRate: toRate(sums.paid, sums.assigned, plan > 0n ? 'not_assigned' : 'no_plan'),
    planRate: toRate(sums.paid, plan, 'no_plan'),
  };
};

export const figuresOf = (lines: readonly Line[]): Figures => toFigures(sumLines(lines));
