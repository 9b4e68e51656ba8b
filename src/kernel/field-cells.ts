// Plain fields as the texts of spreadsheet cells, and back.

import { foldLabel } from './folding.ts';
import { formatDay, formatDecimal, readTypedNumber } from './format.ts';
import { invalidField, type Words } from './problem.ts';
import type { PlainField, PlainFields, PlainValues } from './record-fields.ts';
import { readTypedDay } from './typed-day.ts';

const listInWorkbook = (fields: PlainFields) =>
  Object.entries(fields).filter(([, field]) => field.isInWorkbook);

type InWorkbook<Fs extends PlainFields> = {
  [K in keyof Fs & string]: Fs[K] extends { isInWorkbook: true } ? K : never;
}[keyof Fs & string];

/** The columns of the fields that are in the workbook, with the format and the choices of their cells. */
export const sheetColumnsOf = <Fs extends PlainFields>(fields: Fs) =>
  listInWorkbook(fields).map(([key, field]) => ({
    key: key as InWorkbook<Fs>,
    header: field.type === 'decimal' ? `${field.label.vi} (${field.unit.vi})` : field.label.vi,
    ...(field.type === 'day' && { format: 'date' as const }),
    ...(field.type === 'decimal' && { format: 'decimal' as const }),
    ...(field.type === 'choice' && {
      rule: listRuleOf(field.options),
    }),
  }));

const toCell = (field: PlainField, value: string | null): string => {
  if (value === null) return '';
  return field.type === 'choice' ? (field.options[value]?.vi ?? value) : value;
};

export const toCells = <Fs extends PlainFields>(fields: Fs, record: Readonly<PlainValues<Fs>>) =>
  Object.fromEntries(
    listInWorkbook(fields).map(([name, field]) => [name, toCell(field, record[name] ?? null)]),
  ) as Record<InWorkbook<Fs>, string>;

/** As shown to people: days as 02/12/2021, choices by their Vietnamese names. */
export const toDisplayedTexts = <Fs extends PlainFields>(fields: Fs, record: Readonly<PlainValues<Fs>>) =>
  Object.fromEntries(
    Object.entries(fields).map(([name, field]) => {
      const text = toCell(field, record[name] ?? null) || null;
      return [name, text && field.type === 'day' ? formatDay(text) : text];
    }),
  ) as Record<keyof Fs & string, string | null>;

export const readNumber = (name: string, typed: string, decimals: number): string => {
  const read = readTypedNumber(typed, { decimals });
  if (read.ok) return read.value;
  const [whole, fraction] = read.readings;
  if (whole === undefined || fraction === undefined)
    throw invalidField(name, 'number', { vi: `“${typed}” không phải là số`, en: `“${typed}” is no number` });
  throw invalidField(name, 'ambiguous_number', {
    vi: `“${typed}” có thể là ${whole} hoặc ${formatDecimal(fraction)}; hãy viết theo một trong hai cách đó`,
    en: `“${typed}” can be ${whole} or ${formatDecimal(fraction)}; write it in one of these ways`,
  });
};

export const readDay = (name: string, typed: string): string | null => {
  const day = readTypedDay(typed);
  if (day !== undefined) return day;
  throw invalidField(name, 'day', { vi: `“${typed}” không phải là ngày`, en: `“${typed}” is not a day` });
};

/** The key for a typed label or key, ignoring case and diacritics. */
export const readChoice = <Key extends string>(
  name: string,
  options: Readonly<Record<Key, Words>>,
  typed: string,
): Key => {
  const keys = Object.keys(options) as Key[];
  const found = keys.find((key) => [foldLabel(options[key].vi), key].includes(foldLabel(typed)));
  if (found) return found;
  const all = keys.map((key) => options[key].vi).join(', ');
  throw invalidField(name, 'unknown', {
    vi: `“${typed}” không có trong: ${all}`,
    en: `“${typed}” is none of: ${all}`,
  });
};

/** For a spreadsheet column whose cells offer the labels. */
export const listRuleOf = (options: Readonly<Record<string, Words>>) => ({
  kind: 'list' as const,
  values: Object.values(options).map(({ vi }) => vi),
});

const readCell = (name: string, field: PlainField, typed: string, isNumber: boolean): string | null => {
  if (!typed) return null;
  if (field.type === 'day') return readDay(name, typed);
  if (field.type === 'decimal') return isNumber ? typed : readNumber(name, typed, field.decimals);
  if (field.type === 'choice') return readChoice(name, field.options, typed);
  return typed;
};

/**
 * Fields whose column the sheet lacks (null) keep their value in `before`. `numeric`: the cells stored as numbers, which
 * have a decimal point and no separators.
 */
export const readCells = <Fs extends PlainFields>(
  fields: Fs,
  cells: Readonly<Record<string, string | null>>,
  before: Readonly<PlainValues<Fs>> | null,
  numeric: ReadonlySet<string> = new Set(),
) =>
  Object.fromEntries(
    Object.entries(fields).map(([name, field]) => {
      const typed = field.isInWorkbook ? cells[name] : null;
      return [
        name,
        typed == null ? (before?.[name] ?? null) : readCell(name, field, typed, numeric.has(name)),
      ];
    }),
  ) as PlainValues<Fs>;
