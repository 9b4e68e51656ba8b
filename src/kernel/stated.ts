// A figure as stated in a document: its kind, and how the document compares it with a plan, an earlier period or a
// total.
import { z } from 'zod';
import { DecimalString } from './decimal.ts';
import { AREAS, PersonRef, SourceRef } from './figures.ts';
import { PeriodCode } from './period.ts';
import { Day, Id, Instant } from './schemas.ts';

export const RELATION_TYPES = [
  'yoy_pct',
  'pct_of_plan',
  'vs_plan_pct',
  'pct_of_central_estimate',
  'pct_of_local_estimate',
  'ratio',
  'avg_annual_pct',
  'pct_of_prior',
  'yoy_abs',
  'yoy_pp',
  'yoy_times',
  'vs_plan_abs',
  'plan_value',
  'rank',
  'prior_period_pct',
  'year_end_pct',
  'vs_other_pct',
  'vs_other_abs',
  'pct_of_other',
  'prior_value',
  'other_value',
  'share_pct',
  'contribution_pp',
] as const;

export const MeasureRelation = z.object({
  type: z.enum(RELATION_TYPES),
  value: DecimalString.nullish(),
  valueMin: DecimalString.nullish(),
  valueMax: DecimalString.nullish(),
  unit: z.string().max(60).nullish(),
  numerator: DecimalString.nullish(),
  denominator: DecimalString.nullish(),
  /** What the figure is compared with, quoted from the text, where the type does not define it. */
  basis: z.string().max(300).nullish(),
  /** The hedging word, where the text hedges: "gần", "trên". */
  approx: z.string().max(40).nullish(),
});
export type MeasureRelation = z.output<typeof MeasureRelation>;

const StatedValue = z.object({
  value: DecimalString.nullable(),
  valueMin: DecimalString.nullable(),
  valueMax: DecimalString.nullable(),
  unit: z.string().nullable(),
});

const OtherFigure = z.object({ value: DecimalString, unit: z.string(), source: SourceRef });

/** What documents state about one subject for a year: the current figure, and its comparisons. */
export const YearResult = StatedValue.extend({
  /** Equals the id of the indicator that measures the subject, if there is one. */
  subjectId: Id,
  /** Null when no target of the year covers the subject. */
  targetId: Id.nullable(),
  name: z.string(),
  area: z.enum(AREAS),
  kind: z.enum(['actual', 'estimate']),
  period: PeriodCode,
  qualifier: z.enum(['>', '>=', '<', '<=']).nullable(),
  approx: z.string().nullable(),
  change: z.enum(['by', 'to']).nullable(),
  /** Set for a count of what was added in the year. */
  isAddition: z.literal(true).optional(),
  /** Set where it was counted only up to a day before the end of the year. */
  countedTo: Day.optional(),
  priceBasis: z.enum(['current', 'constant']).nullable(),
  source: SourceRef,
  reportedBy: PersonRef.nullable(),
  reportedAt: Instant,
  /** The day of its document, if that has one. */
  issuedOn: Day.optional(),
  /** Set where its document is of a known type, such as a report, and so no article. */
  isOfficial: z.literal(true).optional(),
  /** Set where only the report of one union, school or firm states it. */
  isOfOrganisation: z.literal(true).optional(),
  /** Set where no sentence states it for the period. */
  isOnlyInTables: z.literal(true).optional(),
  /** Each taken from the newest document that states it. */
  relations: z.array(MeasureRelation.extend({ source: SourceRef })),
  /** The figure that documents state for the same period of the year before. */
  previous: StatedValue.extend({
    period: PeriodCode,
    source: SourceRef,
    isEstimate: z.literal(true).optional(),
  }).nullable(),
  /** How many documents state the subject for any part of the year; used as a measure of importance. */
  mentions: z.number().int(),
  /** Set where only a document states it whose other amounts are far from those of the body. */
  isOutlier: z.literal(true).optional(),
  /** The subject that its document states it as a part of. */
  whole: z
    .object({
      subjectId: Id,
      /** A later document gives the whole a figure that its parts no longer describe. */
      isReplaced: z.boolean(),
      /** Set where another document has revised the whole at all. */
      isRevised: z.literal(true).optional(),
    })
    .optional(),
  /** Set where it is the growth, or the value in US dollars, of an amount that a later document has revised. */
  isOutdated: z.literal(true).optional(),
  /** The same amount in another currency, as its own document states that. */
  equivalent: z.object({ value: DecimalString, unit: z.string() }).optional(),
  /** Set where it was estimated before the last two months of the year, which later documents report on. */
  isForecast: z.literal(true).optional(),
  /** Of a target's estimate from before the last two months: a later figure of the months so far that is above it. */
  passedBy: OtherFigure.extend({ period: PeriodCode }).optional(),
  /** A different figure of another document, where no date tells which of the two is newer. */
  rival: OtherFigure.optional(),
  /** A slightly lower figure of another document, with which some of `relations` were stated. */
  lender: OtherFigure.optional(),
  /** The change on last year that its target states beside the amount: "5.000 tỷ đồng, [tăng 10%]". */
  plannedChange: MeasureRelation.optional(),
});
export type YearResult = z.output<typeof YearResult>;
