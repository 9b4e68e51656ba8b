// The sums of a year at a cut-off month.
import { z } from 'zod';
import { RuleBasis } from '../../../kernel/dated-rule.ts';
import { DecimalString } from '../../../kernel/decimal.ts';
import { Day, Id } from '../../../kernel/schemas.ts';
import { CapitalKind, Source } from '../../capital-plans/contract.ts';

const Sum = DecimalString.meta({ description: 'Million đồng as exact decimal text' });

export const Rate = z.object({
  /** Cut off after four decimals, so that rounding it once more is exact. Null when the base is 0. */
  percent: DecimalString.nullable(),
  base: Sum,
  noRateReason: z.enum(['no_plan', 'not_assigned']).nullable(),
});
export type Rate = z.output<typeof Rate>;

export const Figures = z.object({
  /** By the Prime Minister. */
  assigned: Sum,
  /** By the province. */
  added: Sum,
  adjusted: Sum,
  plan: Sum,
  accepted: Sum,
  paid: Sum,
  advance: Sum,
  paidInMonth: Sum,
  /** Registered for the months after the cut-off, as far as the plan of each line covers it. */
  registered: Sum,
  /** Paid and registered. */
  forecast: Sum,
  /** The plan less the forecast. */
  atRisk: Sum,
  /** Against the plan assigned by the Prime Minister. */
  assignedRate: Rate,
  /** Against the plan that the province carries out. */
  planRate: Rate,
});
export type Figures = z.output<typeof Figures>;

export const SIGNALS = [
  'behind_curve',
  'below_registered',
  'no_report',
  'no_payment',
  'negative_change',
  'carry_over_ending',
] as const;
export const Signal = z.enum(SIGNALS);
export type Signal = z.output<typeof Signal>;

export const Pace = z.enum(['critical', 'warning', 'on_track']);
export type Pace = z.output<typeof Pace>;

export const ProjectFigures = Figures.extend({
  id: Id,
  code: z.string(),
  name: z.string(),
  group: z.string().nullable(),
  sector: z.string().nullable(),
  unit: z.object({ id: Id, name: z.string() }),
  carriedOver: z.object({ plan: Sum, paid: Sum }).nullable(),
  expectedPercent: DecimalString.nullable(),
  /** The expectation comes from the project's registered amounts, not from the curve of the year. */
  hasOwnCurve: z.boolean(),
  /** Percentage points below the expectation; negative when ahead. */
  pointsBehind: DecimalString.nullable(),
  pace: Pace,
  signals: z.array(Signal),
});
export type ProjectFigures = z.output<typeof ProjectFigures>;

/** Carried-over capital, other capital and the own revenue of units are in none of the figures but those named after them. */
export const Summary = z.object({
  year: z.number().int(),
  /** The cut-off; 0 while nothing is reported. */
  month: z.number().int(),
  /** The cut-off that is used when none is given. */
  latestMonth: z.number().int(),
  cutOffOn: Day,
  paymentEndsOn: Day,
  carryOverEndsOn: Day,
  reportDueOn: Day,
  /** Null when the year has no plan. */
  planId: Id.nullable(),
  illustrative: z.boolean(),
  /** The caller sees the projects of some units only; denominators are then the sums of those. */
  isPartial: z.boolean(),
  counts: z.object({
    projects: z.number().int(),
    critical: z.number().int(),
    warning: z.number().int(),
    /** Projects with capital left and no report for the cut-off month. */
    unreported: z.number().int(),
    /** Projects with capital left and nothing registered for the remaining months. */
    unregistered: z.number().int(),
    bySignal: z.record(Signal, z.number().int()),
  }),
  /** `undivided` is the decided total less the lines; negative when the lines exceed it. */
  total: Figures.extend({ undivided: Sum }),
  isDivisionOverdue: z.boolean(),
  /** National target programmes: a part of the total. */
  programmes: Figures,
  carriedOver: Figures,
  otherCapital: Figures,
  ownRevenue: Figures,
  /** Kind × budget, with their plain sum, of which programmes. */
  byKind: z.object({
    cells: z.array(
      z.object({ kind: CapitalKind, budget: z.enum(['central', 'local']), plan: Sum, paid: Sum }),
    ),
    plan: Sum,
    paid: Sum,
    programmePlan: Sum,
    programmePaid: Sum,
  }),
  bySource: z.array(Figures.extend({ source: Source, undivided: Sum, programmes: Figures.nullable() })),
  byUnit: z.array(Figures.extend({ id: Id, name: z.string(), kind: z.string(), projects: z.number().int() })),
  bySector: z.array(Figures.extend({ sector: z.string().nullable(), projects: z.number().int() })),
  /** Thirteen. `paid` and `cumulative` are null after the cut-off; `registered` is 0 up to it and adds up to that of the total. */
  months: z.array(
    z.object({
      month: z.number().int(),
      paid: Sum.nullable(),
      cumulative: Sum.nullable(),
      registered: Sum,
      expectedPercent: DecimalString,
    }),
  ),
  thresholds: RuleBasis.extend({ warningPoints: z.number(), criticalPoints: z.number() }),
});
export type Summary = z.output<typeof Summary>;
