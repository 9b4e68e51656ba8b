// Imports any spreadsheet by mapping its columns: preview, mapping, second preview with every invalid cell, then
// writing.
import { z } from 'zod';
import { endpoint } from '../../../kernel/endpoint.ts';
import { KINDS, VINTAGES, WordsSchema } from '../../../kernel/figures.ts';
import { PeriodCode } from '../../../kernel/period.ts';
import { Id, Upload } from '../../../kernel/schemas.ts';
import { BadCell } from './bad-cell.ts';
import { CellAnswer, ImportQuestion, NamedText, Preview } from './preview.ts';

export const COLUMN_ROLES = [
  'ignore',
  'value',
  'indicator',
  'unit',
  'period',
  'measure',
  'reason',
  'note',
  'kind',
  'vintage',
  'version',
] as const;
export type ColumnRole = (typeof COLUMN_ROLES)[number];

const MappedColumn = z.object({
  /** 0-based. */
  column: z.number().int().min(0).max(16_383),
  role: z.enum(COLUMN_ROLES),
  /** What the figures of a value column refer to, where the column header specifies it. */
  indicatorId: Id.nullish(),
  unitId: Id.nullish(),
  period: PeriodCode.nullish(),
  kind: z.enum(KINDS).nullish(),
});
export type MappedColumn = z.output<typeof MappedColumn>;

/** Defaults for what no column specifies. */
const Otherwise = z.object({
  indicatorId: Id.nullish(),
  unitId: Id.nullish(),
  period: PeriodCode.nullish(),
  kind: z.enum(KINDS).default('estimate'),
  vintage: z.enum(VINTAGES).default('estimate'),
  /** The unit of measurement of all figures, such as "triệu đồng"; absent: that of each indicator. */
  measure: z.string().trim().max(60).nullish(),
});

export const MARKS = [',', '.'] as const;
export type Mark = (typeof MARKS)[number];

/** Cell separators of a .csv file. */
export const CSV_DELIMITERS = [',', ';', '\t', '|'] as const;
/** Selectable character encodings. A detected encoding can also be a mixture of these, which cannot be selected. */
export const CSV_ENCODINGS = [
  'utf-8',
  'utf-16le',
  'utf-16be',
  'tcvn3',
  'vni',
  'vps',
  'windows-1258',
] as const;

/** How a .csv file is parsed, as detected or as selected by the user. */
export const CsvLook = z.object({ delimiter: z.enum(CSV_DELIMITERS), encoding: z.string().max(40) });
export type CsvLook = z.output<typeof CsvLook>;

export const Mapping = z.object({
  sheet: z.string(),
  /** 0-based. */
  headRow: z.number().int().min(0),
  columns: z.array(MappedColumn).max(1000),
  otherwise: Otherwise,
  /**
   * The decimal separator of figures stored as text; null: each is parsed on its own, and rejected where it is
   * ambiguous.
   */
  decimalMark: z.enum(MARKS).nullish(),
  /** For .csv files only. */
  csv: CsvLook.nullish(),
  /** What texts of the table mean, as answered by the person; stored with the mapping. */
  names: z.array(NamedText).max(1000).nullish(),
});
export type Mapping = z.output<typeof Mapping>;

/** In a multipart request the other fields are sent as JSON text. */
export const asJson = <T extends z.ZodType>(schema: T) =>
  z.preprocess((given) => {
    if (typeof given !== 'string') return given;
    try {
      return JSON.parse(given) as unknown;
    } catch {
      return null;
    }
  }, schema);

const SeenColumn = z.object({
  column: z.number().int(),
  /** As in the spreadsheet: "C". */
  letter: z.string(),
  head: z.string(),
  samples: z.array(z.string()),
});

export const SeenSheet = z.object({
  name: z.string(),
  isHidden: z.boolean(),
  /** The number of rows that are not empty. */
  lines: z.number().int(),
  columns: z.array(SeenColumn),
  mapping: Mapping,
  /** The mapping was reused from the last file with the same header. */
  isRemembered: z.boolean(),
});
export type SeenSheet = z.output<typeof SeenSheet>;

const MAX_FILE = 20 * 1024 * 1024;

export const importContract = {
  lookAtTable: endpoint({
    method: 'POST',
    path: '/api/imports/look',
    permission: 'values.report',
    summary: 'What is in a spreadsheet, and how its columns seem to match; nothing is written',
    input: z.object({
      /** The unit of the figures where the file does not specify it; mappings are also stored by this unit. */
      unitId: Id,
      period: PeriodCode,
      kind: z.enum(KINDS).default('estimate'),
      vintage: z.enum(VINTAGES).default('estimate'),
      /** Another sheet or header row than the detected one. */
      sheet: z.string().optional(),
      headRow: z.coerce.number().int().min(0).optional(),
      /** Corrects the detection for a .csv file. */
      delimiter: z.enum(CSV_DELIMITERS).optional(),
      encoding: z.enum(CSV_ENCODINGS).optional(),
      file: Upload,
    }),
    output: z.object({
      sheets: z.array(SeenSheet),
      /** As parsed; `remembered`: the selection made for this unit's last .csv file with the same detected format. */
      csv: CsvLook.extend({ remembered: CsvLook.nullable() }).nullable(),
      notes: z.array(WordsSchema),
    }),
    upload: { maxBytes: MAX_FILE },
  }),
  importTable: endpoint({
    method: 'POST',
    path: '/api/imports',
    permission: 'values.report',
    summary:
      'Take figures from a spreadsheet as its columns were matched. check: only look; all: everything or nothing; good: ' +
      'leave the bad cells out',
    input: z.object({
      /** The unit for which the mapping is stored. */
      unitId: Id,
      mapping: asJson(Mapping),
      mode: z.enum(['check', 'all', 'good']).default('check'),
      /** If given, a figure that raises a question is written only after its answer. */
      answers: asJson(z.array(CellAnswer).max(10_000)).optional(),
      /** With `mode: check`, returns the rows from this number as `preview`. */
      previewFrom: z.coerce.number().int().min(1).optional(),
      file: Upload,
    }),
    output: z.object({
      good: z.number().int(),
      saved: z.number().int(),
      unchanged: z.number().int(),
      indicators: z.number().int(),
      units: z.number().int(),
      periods: z.array(PeriodCode),
      /** At most 1,000; `badCount` is the total. */
      bad: z.array(BadCell),
      badCount: z.number().int(),
      /** Figures that can be written but cause plausibility warnings; at most 1,000. */
      odd: z.array(BadCell),
      /** At most 200; `heldCount` is the number of figures that wait for an answer. */
      questions: z.array(ImportQuestion),
      heldCount: z.number().int(),
      preview: Preview.nullable(),
      notes: z.array(WordsSchema),
    }),
    upload: { maxBytes: MAX_FILE },
  }),
};
