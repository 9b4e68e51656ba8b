// The content of a snapshot, and the numbers in it that may be published.
import { z } from 'zod';
import { DecimalString } from '../../../kernel/decimal.ts';
import {
  BANDS,
  BASELINE_NAMES,
  FACT_PARTS,
  KINDS,
  PersonRef,
  SourceRef,
  UnitRef,
  VINTAGES,
  WordsSchema,
} from '../../../kernel/figures.ts';
import { PeriodCode } from '../../../kernel/period.ts';
import { Id, Instant } from '../../../kernel/schemas.ts';
import { RELATION_TYPES, YearResult } from '../../../kernel/stated.ts';
import { SchemeEdge } from './scheme.ts';
import { BandCount, ScorecardRow } from './scorecard.ts';

export const SnapshotHead = z.object({
  id: Id,
  period: PeriodCode,
  resolutionId: Id.nullable(),
  reason: z.string(),
  takenAt: Instant,
  takenBy: PersonRef.nullable(),
  hash: z.string(),
  targetCount: z.number().int(),
});
export type SnapshotHead = z.output<typeof SnapshotHead>;

/** Which number of a figure stated in a document. */
export const STATED_NUMBERS = ['value', 'value_min', 'value_max', 'previous', ...RELATION_TYPES] as const;
/** A published number with its meaning and source. Frozen with its snapshot. */
export const Fact = z.object({
  id: Id,
  part: z.enum(FACT_PARTS),
  /** The baseline, for plan and attainment. */
  baseline: z.enum(BASELINE_NAMES).nullable(),
  targetId: Id.nullable(),
  /** The band, for band and count. */
  band: z.enum(BANDS).nullable(),
  /** The number; null for a band and for results without a ratio. */
  value: DecimalString.nullable(),
  unit: z.string().nullable(),
  indicator: z
    .object({ id: Id, code: z.string(), nameVi: z.string(), nameEn: z.string().nullable() })
    .nullable(),
  name: WordsSchema,
  orgUnit: UnitRef.nullable(),
  period: PeriodCode,
  kind: z.enum(KINDS).nullable(),
  vintage: z.enum(VINTAGES).nullable(),
  valueId: Id.nullable(),
  version: z.number().int().nullable(),
  source: SourceRef.nullable(),
  reportedBy: PersonRef.nullable(),
  reportedAt: Instant.nullable(),
  illustrative: z.boolean(),
  /** Set for numbers that documents state about a subject, which are not from the scorecard. */
  stated: z
    .object({
      subjectId: Id,
      number: z.enum(STATED_NUMBERS),
      /** Set from the second comparison of one type on: 1 for the second. */
      repeat: z.number().int().positive().optional(),
    })
    .nullable()
    .default(null),
  /**
   * Set for the second number of a pair: "44/[63]", "1 - [1,2%]". The other fields are those of the first. Snapshots of
   * earlier versions have no such facts.
   */
  second: z.enum(['denominator', 'max']).optional(),
});
export type Fact = z.output<typeof Fact>;

export const SnapshotContent = z.object({
  format: z.literal('plenum-snapshot/1'),
  snapshotId: Id,
  body: z.object({ id: Id, slug: z.string(), name: z.string() }),
  period: PeriodCode,
  reason: z.string(),
  takenAt: Instant,
  takenBy: PersonRef.nullable(),
  resolution: z
    .object({
      id: Id,
      title: z.string(),
      theme: z.string().nullable(),
      version: z.number().int(),
      documentNumber: z.string().nullable(),
    })
    .nullable(),
  scheme: z.object({ name: z.string(), version: z.number().int(), edges: z.array(SchemeEdge) }),
  counts: z.array(BandCount),
  rows: z.array(ScorecardRow),
  /** The results stated in documents for the period, including subjects without a target. */
  results: z.array(YearResult).default([]),
  facts: z.array(Fact),
});
export type SnapshotContent = z.output<typeof SnapshotContent>;
