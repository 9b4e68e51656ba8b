// The entry grid in one response: rows, columns and cells. Cells are tuples, because there are many.
import { z } from 'zod';
import { DecimalString } from '../../../kernel/decimal.ts';
import { endpoint } from '../../../kernel/endpoint.ts';
import {
  AREAS,
  FREQUENCIES,
  KINDS,
  NO_FIGURE_REASONS,
  TIME_AGGREGATIONS,
  UNIT_AGGREGATIONS,
  UnitRef,
  VINTAGES,
  WordsSchema,
} from '../../../kernel/figures.ts';
import { PeriodCode } from '../../../kernel/period.ts';
import { Day, Download, Id } from '../../../kernel/schemas.ts';

const GRID_BY = ['periods', 'units'] as const;

const Row = z.object({
  id: Id,
  code: z.string(),
  nameVi: z.string(),
  nameEn: z.string().nullable(),
  unit: z.string(),
  decimals: z.number().int(),
  area: z.enum(AREAS),
  frequency: z.enum(FREQUENCIES),
  unitAggregation: z.enum(UNIT_AGGREGATIONS),
  timeAggregation: z.enum(TIME_AGGREGATIONS),
  ownerUnitId: Id.nullable(),
  /** Formula indicators are computed and cannot be entered. */
  formula: z.string().nullable(),
  /** Set while its figures are computed from other records. */
  feed: z.string().optional(),
});
export type GridRow = z.output<typeof Row>;

const Column = z.object({ unit: UnitRef, shortName: z.string(), period: PeriodCode });
export type GridColumn = z.output<typeof Column>;

const row = z.number().int();
const column = z.number().int();

const Which = z.object({
  unitId: Id,
  period: PeriodCode,
  by: z.enum(GRID_BY).default('periods'),
  /** Absent: the kind of most figures of the period. */
  kind: z.enum(KINDS).optional(),
  vintage: z.enum(VINTAGES).optional(),
});

export const Grid = z.object({
  unit: UnitRef,
  kind: z.enum(KINDS),
  vintage: z.enum(VINTAGES),
  rows: z.array(Row),
  columns: z.array(Column),
  /** Row, column, figure, reason for having none, version. */
  cells: z.array(
    z.tuple([row, column, DecimalString.nullable(), z.enum(NO_FIGURE_REASONS).nullable(), z.number().int()]),
  ),
  /** Row, column, and the current figure where it is firmer than those the grid shows. */
  firmer: z.array(z.tuple([row, column, DecimalString, z.enum(KINDS), z.enum(VINTAGES)])),
  /** Row, column, and the figure of the same period in the previous year. */
  before: z.array(z.tuple([row, column, DecimalString])),
  /** Row, column, and the total of the child units; column −1 is the unit itself when the columns are units. */
  totals: z.array(z.tuple([row, column, DecimalString])),
  /** Row and column of formulas without a result, such as a division by zero. */
  notDefined: z.array(z.tuple([row, column])),
  /** Row, column, and the plausibility warnings about the figure. */
  odd: z.array(z.tuple([row, column, z.array(WordsSchema)])),
  /** Row, column, and whether the report containing the figure was accepted; false while it awaits a decision. */
  locks: z.array(z.tuple([row, column, z.boolean()])),
  /** Row, column, and the due date of a figure that is due and missing. */
  dues: z.array(z.tuple([row, column, Day])),
});
export type Grid = z.output<typeof Grid>;

export const gridContract = {
  readGrid: endpoint({
    method: 'GET',
    path: '/api/entry-grid',
    permission: 'indicators.read',
    summary:
      'The entry grid: indicators down, the periods of a year or the units below a unit across; figures of one kind and vintage',
    input: Which,
    output: Grid,
  }),
  downloadGrid: endpoint({
    method: 'GET',
    path: '/api/entry-grid/file',
    permission: 'indicators.read',
    summary: 'The entry grid as .xlsx; it can be changed and imported again',
    input: Which,
    output: Download,
    download: true,
  }),
};
