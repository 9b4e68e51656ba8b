// One target of the scorecard: its result, its attainment by each baseline, the computed and the declared rating.
import { z } from 'zod';
import { DecimalString } from '../../../kernel/decimal.ts';
import {
  AREAS,
  BANDS,
  BASELINE_NAMES,
  FIGURE_HOWS,
  IndicatorRef,
  KINDS,
  MadeOf,
  METHODS,
  NO_FIGURE_REASONS,
  OPERATORS,
  PersonRef,
  SeriesPoint,
  SourceRef,
  UnitRef,
  VINTAGES,
  WordsSchema,
} from '../../../kernel/figures.ts';
import { PeriodCode } from '../../../kernel/period.ts';
import { Id, Instant } from '../../../kernel/schemas.ts';

const OUTCOMES = ['scored', 'not_scored_by_ratio', 'no_data'] as const;

/** The result compared with one baseline. `score` is in percent and not limited to 0–100. */
const Outcome = z.object({
  outcome: z.enum(OUTCOMES),
  score: DecimalString.nullable(),
  met: z.boolean().nullable(),
  /** Result minus plan in the indicator's unit, where both are numbers. */
  difference: DecimalString.nullable(),
  explanation: WordsSchema,
  /** Set where the result is "gần" the plan or "trên" the limit: not met, by an unknown margin, and so without a score. */
  isJustBelow: z.literal(true).optional(),
});

const BaselineAttainment = z.object({
  id: Id,
  name: z.enum(BASELINE_NAMES),
  label: z.string().nullable(),
  value: DecimalString.nullable(),
  valueMin: DecimalString.nullable(),
  valueMax: DecimalString.nullable(),
  isRating: z.boolean(),
  illustrative: z.boolean(),
  source: SourceRef.nullable(),
  attainment: Outcome,
});

const Result = z.object({
  /** Null for computed figures, like the version. Their kind and vintage are `estimate` if any input is one, else null. */
  valueId: Id.nullable(),
  value: DecimalString.nullable(),
  noFigureReason: z.enum(NO_FIGURE_REASONS).nullable(),
  numerator: DecimalString.nullable(),
  denominator: DecimalString.nullable(),
  period: PeriodCode,
  kind: z.enum(KINDS).nullable(),
  vintage: z.enum(VINTAGES).nullable(),
  version: z.number().int().nullable(),
  illustrative: z.boolean(),
  note: z.string().nullable(),
  reportedBy: PersonRef.nullable(),
  reportedAt: Instant.nullable(),
  source: SourceRef.nullable(),
  /** Set where its document states it as "gần", "xấp xỉ" or "dưới" this number. */
  isBelowValue: z.literal(true).optional(),
  /** Set where its document states it as "trên" or "hơn" this number. */
  isAboveValue: z.literal(true).optional(),
  sourcePage: z.string().optional(),
  /** Snapshots from before computed figures do not have these three. */
  how: z.enum(FIGURE_HOWS).default('own'),
  madeOf: MadeOf.nullable().default(null),
  unitCount: z.number().int().default(1),
  /** How many child units have not reported yet; only for totals. */
  owing: z.number().int().default(0),
  /** Of a computed figure: the values that it was computed from. Empty for more than 60; absent in older snapshots. */
  inputIds: z.array(Id).optional(),
  /** Of a result computed from shorter periods, all present, where any of their figures was read from a document. */
  readParts: z.object({ periods: z.array(PeriodCode), isSum: z.boolean() }).optional(),
});

/** Change from the previous year: `percent` for levels, `points` for indicators that are percentages themselves. */
const Change = z.object({
  mode: z.enum(['percent', 'points']),
  value: DecimalString,
  /** Computed from the two values, or as stated in the source. */
  basis: z.enum(['computed', 'stated']),
  previousValueId: Id.nullable(),
  previousValue: DecimalString.nullable(),
});

export const DeclaredRating = z.object({
  id: Id,
  band: z.enum(BANDS),
  reason: z.string(),
  declaredBy: PersonRef.nullable(),
  declaredAt: Instant,
  withdrawnAt: Instant.nullable(),
  withdrawnBy: PersonRef.nullable(),
  withdrawReason: z.string().nullable(),
});

const rowShape = {
  targetId: Id,
  name: WordsSchema,
  indicator: IndicatorRef.nullable(),
  unit: UnitRef,
  period: PeriodCode,
  /** In a snapshot of a part of the year: the period of the plans. The result is that of `period`, and is not rated. */
  planPeriod: PeriodCode.optional(),
  area: z.enum(AREAS),
  operator: z.enum(OPERATORS),
  method: z.enum(METHODS),
  params: z.object({
    base: DecimalString.nullish(),
    tolerance: DecimalString.nullish(),
    steps: z.array(z.string()).nullish(),
  }),
  ownerUnit: UnitRef.nullable(),
  /** True where the plan or the result is illustrative. */
  illustrative: z.boolean(),
  baselines: z.array(BaselineAttainment),
  result: Result.nullable(),
  change: Change.nullable(),
  /** Attainment by the baseline that is used for the rating. */
  rating: Outcome,
  computedBand: z.enum(BANDS),
};
const PartRow = z.object(rowShape);
export const ScorecardRow = z.object({
  ...rowShape,
  ordinal: z.number().int(),
  parts: z.array(PartRow),
  declared: DeclaredRating.nullable(),
  /** The declared band if there is one, else the computed one. */
  band: z.enum(BANDS),
  differs: z.boolean(),
  trend: z.array(SeriesPoint),
  updatedAt: Instant.nullable(),
});
export type ScorecardRow = z.output<typeof ScorecardRow>;

export const BandCount = z.object({
  band: z.enum(BANDS),
  count: z.number().int(),
  computedCount: z.number().int(),
});
