// Figures: reporting one or many; versions; values as known on a date; attached files.
import { z } from 'zod';
import { DecimalString } from '../../../kernel/decimal.ts';
import { endpoint } from '../../../kernel/endpoint.ts';
import {
  FIRM_VINTAGES,
  IndicatorRef,
  KINDS,
  NO_FIGURE_REASONS,
  PersonRef,
  SourceInput,
  SourceRef,
  Stated,
  UnitRef,
  VINTAGES,
  WordsSchema,
} from '../../../kernel/figures.ts';
import { PeriodCode } from '../../../kernel/period.ts';
import { Day, Download, Id, Instant, OptionalText, Upload } from '../../../kernel/schemas.ts';

export const MAX_VALUE_FILE_BYTES = 25 * 1024 * 1024;

export const ValueFile = z.object({ id: Id, fileName: z.string(), size: z.number().int() });

export const Value = z.object({
  id: Id,
  indicatorId: Id,
  unit: UnitRef,
  period: PeriodCode,
  kind: z.enum(KINDS),
  vintage: z.enum(VINTAGES),
  /** Null when there is a reason instead of a figure. */
  value: DecimalString.nullable(),
  noFigureReason: z.enum(NO_FIGURE_REASONS).nullable(),
  numerator: DecimalString.nullable(),
  denominator: DecimalString.nullable(),
  stated: z.array(Stated),
  note: z.string().nullable(),
  /** Why this version replaced the previous one. */
  reason: z.string().nullable(),
  illustrative: z.boolean(),
  /** Plausibility warnings at the time of reporting; with a reason the figure is accepted. */
  warnings: z.array(WordsSchema),
  source: SourceRef.nullable(),
  /** For a figure computed from other records: the page below /app that shows them. */
  sourcePage: z.string().optional(),
  version: z.number().int(),
  reportedBy: PersonRef.nullable(),
  reportedAt: Instant,
  supersededAt: Instant.nullable(),
  files: z.array(ValueFile),
});
export type Value = z.output<typeof Value>;

/** Exactly one of `typed` (as typed by a user, parsed as in forms), `value` (exact) and `noFigureReason`. */
export const ValueEntry = z.object({
  indicatorId: Id,
  unitId: Id,
  period: PeriodCode,
  kind: z.enum(KINDS).default('actual'),
  vintage: z.enum(VINTAGES).default('estimate'),
  typed: z.string().max(60).nullish(),
  /** Resolves the ambiguity of "1.750": 1750 (whole) or 1.75 (fraction). */
  reading: z.enum(['whole', 'fraction']).nullish(),
  value: DecimalString.nullish(),
  noFigureReason: z.enum(NO_FIGURE_REASONS).nullish(),
  numerator: DecimalString.nullish(),
  denominator: DecimalString.nullish(),
  stated: z.array(Stated).max(12).default([]),
  note: OptionalText(2000),
  reason: OptionalText(500),
  illustrative: z.boolean().default(false),
  source: SourceInput.nullish(),
  /** The version the client last read, 0 for an empty cell; absent: no check for concurrent changes. */
  expectedVersion: z.number().int().min(0).nullish(),
});
export type ValueEntry = z.output<typeof ValueEntry>;

export const RowError = z.object({
  row: z.number().int().meta({ description: 'Index in the list that was sent, from 0' }),
  field: z.string(),
  code: z.string(),
  message: WordsSchema,
  /** The figure that was probably meant, such as one with the decimal separator elsewhere. */
  suggested: DecimalString.nullish(),
});
export type RowError = z.output<typeof RowError>;

const Cell = z.object({ indicatorId: Id, unitId: Id, period: PeriodCode });

export const valuesContract = {
  listValues: endpoint({
    method: 'GET',
    path: '/api/values',
    permission: 'indicators.read',
    summary: 'Current values, or the values as they were known at an instant',
    input: z.object({
      indicatorId: Id.optional(),
      unitId: Id.optional(),
      period: PeriodCode.optional(),
      year: z.coerce.number().int().optional(),
      asKnownOn: z.union([Instant, Day]).optional(),
      limit: z.coerce.number().int().min(1).max(5000).default(1000),
    }),
    output: z.object({ values: z.array(Value) }),
  }),
  listValueHistory: endpoint({
    method: 'GET',
    path: '/api/values/history',
    permission: 'indicators.read',
    summary: 'Every version of every figure of one indicator, unit and period, newest first',
    input: z.object({ indicatorId: Id, unitId: Id, period: PeriodCode }),
    output: z.object({ values: z.array(Value) }),
  }),
  getValue: endpoint({
    method: 'GET',
    path: '/api/values/:id',
    permission: 'indicators.read',
    summary: 'One version of a figure: who, when, why, from which document',
    input: z.object({ id: Id }),
    output: Value.extend({ indicator: IndicatorRef }),
  }),
  reportValue: endpoint({
    method: 'POST',
    path: '/api/values',
    permission: 'values.report',
    summary: 'Report a figure: a new version; the one before is kept',
    input: ValueEntry,
    output: Value,
  }),
  reportValues: endpoint({
    method: 'POST',
    path: '/api/values/batch',
    permission: 'values.report',
    summary:
      'Report many figures; with keepGood the good rows are kept and the bad ones located, otherwise all or none',
    input: z.object({ values: z.array(ValueEntry).min(1).max(20_000), keepGood: z.boolean().default(false) }),
    output: z.object({
      saved: z.array(z.object({ row: z.number().int(), id: Id, version: z.number().int() })),
      /** Rows equal to the current figures; nothing was written for them. */
      unchanged: z.array(z.number().int()),
      errors: z.array(RowError),
      /** Plausibility warnings about figures that were stored. */
      warnings: z.array(RowError),
    }),
  }),
  promoteValues: endpoint({
    method: 'POST',
    path: '/api/values/promote',
    permission: 'values.report',
    summary:
      'Make standing figures provisional or final: each is written once more at that level, the softer versions are kept; ' +
      'those that cannot be are named',
    input: z.object({
      cells: z.array(Cell).min(1).max(5000),
      vintage: z.enum(FIRM_VINTAGES),
      reason: OptionalText(500),
    }),
    output: z.object({
      promoted: z.number().int(),
      refused: z.array(Cell.extend({ code: z.string(), message: WordsSchema })),
    }),
  }),
  attachValueFile: endpoint({
    method: 'POST',
    path: '/api/values/:id/files',
    permission: 'values.report',
    summary: 'Attach a file to a figure',
    input: z.object({ id: Id, file: Upload }),
    output: ValueFile,
    upload: { maxBytes: MAX_VALUE_FILE_BYTES, isStored: true },
  }),
  downloadValueFile: endpoint({
    method: 'GET',
    path: '/api/values/:id/files/:fileId',
    permission: 'indicators.read',
    summary: 'A file attached to a figure',
    input: z.object({ id: Id, fileId: Id }),
    output: Download,
    download: true,
  }),
};
