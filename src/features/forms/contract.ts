// Figures as .xlsx: exports a form for one unit and period, and imports a filled form or any other table.
import { z } from 'zod';
import { endpoint } from '../../kernel/endpoint.ts';
import { KINDS, UnitRef, VINTAGES, WordsSchema } from '../../kernel/figures.ts';
import { PeriodCode } from '../../kernel/period.ts';
import { Download, Id, Upload } from '../../kernel/schemas.ts';
import { BadCell } from './contract/bad-cell.ts';
import { gridContract } from './contract/grid.ts';
import { importContract } from './contract/import.ts';
import { targetsContract } from './contract/targets.ts';

export { BadCell } from './contract/bad-cell.ts';
export { Grid, type GridColumn, type GridRow } from './contract/grid.ts';
export {
  asJson,
  COLUMN_ROLES,
  type ColumnRole,
  CSV_DELIMITERS,
  CSV_ENCODINGS,
  type CsvLook,
  MARKS,
  type MappedColumn,
  type Mapping,
  type Mark,
  type SeenSheet,
} from './contract/import.ts';
export type { CellAnswer, ImportQuestion, Preview } from './contract/preview.ts';
export type { PlanRow } from './contract/targets.ts';

const Which = z.object({
  unitId: Id,
  period: PeriodCode,
  kind: z.enum(KINDS).default('estimate'),
  vintage: z.enum(VINTAGES).default('estimate'),
});

export const contract = {
  exportValues: endpoint({
    method: 'GET',
    path: '/api/forms/values',
    permission: 'indicators.read',
    summary:
      'The current figures as .xlsx, each with its codes and version; it can be changed and imported again',
    input: z.object({
      indicatorId: Id.optional(),
      unitId: Id.optional(),
      period: PeriodCode.optional(),
      year: z.coerce.number().int().optional(),
    }),
    output: Download,
    download: true,
  }),
  ...gridContract,
  ...importContract,
  ...targetsContract,
  readPlans: endpoint({
    method: 'POST',
    path: '/api/forms/plans',
    permission: 'plans.assign',
    summary:
      'Plans of units out of a spreadsheet, to be looked over; nothing is kept until they are assigned',
    input: z.object({ indicatorId: Id, period: PeriodCode, file: Upload }),
    output: z.object({
      plans: z.array(z.object({ unitId: Id, typed: z.string() })),
      bad: z.array(BadCell),
    }),
    upload: { maxBytes: 20 * 1024 * 1024 },
  }),
  downloadForm: endpoint({
    method: 'GET',
    path: '/api/forms',
    permission: 'indicators.read',
    summary:
      'The .xlsx form of one unit and period, filled with what is known; it can be changed and sent back',
    input: Which,
    output: Download,
    download: true,
  }),
  uploadForm: endpoint({
    method: 'POST',
    path: '/api/forms',
    permission: 'values.report',
    summary:
      'Take in a filled form or another .xlsx or .csv table; a form names its unit and period itself. check: only look; ' +
      'all: everything or nothing; good: leave the bad cells out',
    input: Which.extend({ mode: z.enum(['check', 'all', 'good']).default('check'), file: Upload }),
    output: z.object({
      unit: UnitRef,
      period: PeriodCode,
      kind: z.enum(KINDS),
      vintage: z.enum(VINTAGES),
      /** Figures that differ from the current ones and can be written. */
      good: z.number().int(),
      saved: z.number().int(),
      unchanged: z.number().int(),
      /** At most 1,000; `badCount` is the total. */
      bad: z.array(BadCell),
      badCount: z.number().int(),
      /** Figures that can be written but cause plausibility warnings; at most 1,000. */
      odd: z.array(BadCell),
      notes: z.array(WordsSchema),
    }),
    upload: { maxBytes: 20 * 1024 * 1024 },
  }),
};
