import { z } from 'zod';
import { DecimalString } from '../../../kernel/decimal.ts';
import { ColumnCode } from './columns.ts';
import { Bilingual, Change } from './plan.ts';
import { RowCode } from './rows.ts';

export const MAX_FORM_BYTES = 5 * 1024 * 1024;

export const MONEY_UNITS = {
  dong: { vi: 'đồng', en: 'đồng', millions: '0.000001' },
  thousand: { vi: 'nghìn đồng', en: 'thousand đồng', millions: '0.001' },
  million: { vi: 'triệu đồng', en: 'million đồng', millions: '1' },
  billion: { vi: 'tỷ đồng', en: 'billion đồng', millions: '1000' },
} as const;
const MoneyUnit = z.enum(['dong', 'thousand', 'million', 'billion']);
export type MoneyUnit = z.output<typeof MoneyUnit>;

const Key = z.string().max(40);
/** The person's answers, by the keys of the preview. Null leaves a line or column out. */
const Choices = z.object({
  rows: z.record(Key, RowCode.nullable()).default({}),
  columns: z.record(Key, ColumnCode.nullable()).default({}),
  units: z.record(Key, MoneyUnit).default({}),
  decimalMark: z.enum([',', '.']).nullable().default(null),
  /** For a stated total that differs from its parts: add the difference as a part, or drop the stated total. */
  totals: z.partialRecord(RowCode, z.enum(['remainder', 'formula'])).default({}),
});
export type Choices = z.output<typeof Choices>;

/** A multipart request carries the answers as JSON text. */
export const SentChoices = z.preprocess((given) => {
  if (typeof given !== 'string') return given ?? {};
  try {
    return JSON.parse(given) as unknown;
  } catch {
    return null;
  }
}, Choices);

const SeenLine = z.object({
  key: z.string(),
  /** The number of the row in the file. */
  number: z.number().int(),
  name: z.string(),
  row: RowCode.nullable(),
  /** Why a line without a row is left out. */
  reason: z.enum(['unknown', 'ratio', 'tier', 'repeated', 'hidden', 'chosen']).nullable(),
  /** As in the file, in the order of the columns. */
  cells: z.array(z.string()),
});
export type SeenLine = z.output<typeof SeenLine>;

const SeenSheet = z.object({
  key: z.string(),
  name: z.string(),
  unit: MoneyUnit.nullable(),
  /** Amounts are held back until the unit is chosen. */
  needsUnit: z.boolean(),
  columns: z.array(
    z.object({ key: z.string(), letter: z.string(), head: z.string(), column: ColumnCode.nullable() }),
  ),
  lines: z.array(SeenLine),
});
export type SeenSheet = z.output<typeof SeenSheet>;

export const FormPreview = z.object({
  sheets: z.array(SeenSheet),
  /** Hidden sheets, and those without a row of a plan. */
  skippedSheets: z.array(z.string()),
  /** A number such as "4.960" that is held back until the decimal mark is chosen. */
  ambiguous: z.string().nullable(),
  badCells: z.array(z.object({ place: z.string(), text: z.string(), message: Bilingual })),
  differences: z.array(
    z.object({
      row: RowCode,
      column: ColumnCode,
      place: z.string(),
      stated: DecimalString,
      computed: DecimalString,
    }),
  ),
  /** To be sent to saveFinancialValues. */
  changes: z.array(Change),
});
export type FormPreview = z.output<typeof FormPreview>;
