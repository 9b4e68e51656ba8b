// The result of reading a file of any format: running text for the prose parser, and its tables as grids.

export type PaperFormat = 'txt' | 'html' | 'docx' | 'pdf' | 'xlsx' | 'xls' | 'ods' | 'csv';

export type PaperTable = {
  /** UTF-16 offsets into the document's text; end is exclusive. */
  start: number;
  end: number;
  /** Cells as text. A cell merged across has its text in its first place; one merged downwards has it in every line. */
  rows: string[][];
  /** Where each cell begins in the text, in the shape of `rows`. */
  starts: number[][];
  /** Name of the sheet, for spreadsheets. */
  name?: string;
};

export type PaperNote =
  | { code: 'mislabelled'; named: string; found: PaperFormat }
  | { code: 'legacy_encoding'; encoding: string }
  | { code: 'hidden_sheet_left_out'; name: string }
  | { code: 'hidden_cells_left_out'; name: string; rows: number; columns: number }
  | { code: 'damaged_text'; count: number };

export type Paper = {
  format: PaperFormat;
  text: string;
  tables: PaperTable[];
  title?: string;
  pages?: number;
  /** Pages of a PDF that are pictures without text, and are missing from `text`. */
  scannedPages?: number;
  /** Notes for the person about how the file was interpreted. */
  notes: PaperNote[];
};

/** A block in reading order. `tight`: on the next line, without a blank line before it. */
export type Block =
  { kind: 'paragraph'; text: string; tight?: boolean } | { kind: 'table'; rows: string[][]; name?: string };
