// A sheet to be written, for .xlsx and .csv alike. Figures come as decimal strings with a point.

export type CellFormat = 'text' | 'decimal' | 'percent' | 'date';

export type CellRule =
  | { kind: 'list'; values: string[] }
  | { kind: 'decimal'; min?: string; max?: string }
  | { kind: 'date'; from?: string; to?: string };

export type SheetColumn = {
  header: string;
  key: string;
  /** A header above this one, merged with that of the neighbours that have the same (.xlsx only). */
  over?: string;
  /** In letters; guessed from the header when not given. */
  width?: number;
  /** `percent`: "83.77" is shown as 83,77 %. `date`: an ISO day. */
  format?: CellFormat;
  /** Digits after the mark; as many as there are when not given. */
  decimals?: number;
  rule?: CellRule;
  /** Only with `isLocked` on some column is the sheet protected; the other columns stay open. */
  isLocked?: boolean;
  isHidden?: boolean;
};

export type Sheet = {
  name: string;
  columns: SheetColumn[];
  rows: Record<string, string | null | undefined>[];
  /** Row index → column key → formula without "="; the value in `rows` is its stored result (.xlsx only). */
  formulas?: ReadonlyMap<number, Readonly<Record<string, string>>>;
  /** Indexes of rows with headings or totals. A sheet that has them gets no filter, because sorting would mix them. */
  boldRows?: ReadonlySet<number>;
  title?: string;
  notes?: string[];
  /** Columns that stay visible while scrolling; the header row always does. */
  frozenColumns?: number;
  /** Empty rows below, open for entry and under the same rules. */
  spareRows?: number;
  isHidden?: boolean;
};

/** Index of the last header row; title, notes and a blank line precede the header. */
export const headRowOf = (sheet: Pick<Sheet, 'title' | 'notes' | 'columns'>): number => {
  const above = (sheet.title ? 1 : 0) + (sheet.notes?.length ?? 0);
  return (above > 0 ? above + 1 : 0) + (sheet.columns.some(({ over }) => over) ? 1 : 0);
};
