// Converts spreadsheets and .csv into a document whose tables are the sheets, with numbers in its text formatted for
// Vietnamese readers (12189,7; 83,77%). Runs in the calling thread.
import { Decimal } from '../../../kernel/decimal.ts';
import { MAX_KEPT_CELLS } from '../../limits.ts';
import { PaperError } from '../../paper-error.ts';
import { fillDown } from '../merged.ts';
import type { Block, Paper, PaperNote } from '../paper.ts';
import { blocksToText } from '../paper-text.ts';
import { encodingNotes } from '../read-text.ts';
import { gatherSheets, type SheetCell, type SheetCells, type SheetPiece } from './cells.ts';
import { csvPieces, openCsv } from './csv.ts';
import { selectVisible, type VisibleSheet } from './visible-cells.ts';
import { xlsxPieces } from './xlsx.ts';

/** "1,234.5" or "1.234,5": figures that can be read in one way only. "1.1" may be the number of a row. */
const ENGLISH = /^[-+(]?\d{1,3}(?:,\d{3})+\.\d+\)?$|^[-+(]?\d{1,3}(?:,\d{3}){2,}\)?$/;
const VIETNAMESE =
  /^[-+(]?\d{1,3}(?:\.\d{3})+,\d+\)?$|^[-+(]?\d{1,3}(?:\.\d{3}){2,}\)?$|^[-+(]?\d+,(?:\d{1,2}|\d{4,})\)?$/;
const NUMERAL = /^\s*[-+(]?\d[\d.,]*\)?\s*%?\s*$/;

/** Whether the figures typed as text are English, while stored ones are given a decimal comma. */
const isEnglish = (sheet: VisibleSheet): boolean => {
  const texts = sheet.cells.filter(({ type }) => type === 'text').map(({ value }) => value.trim());
  return texts.some((text) => ENGLISH.test(text)) && !texts.some((text) => VIETNAMESE.test(text));
};
const swapMarks = (text: string): string =>
  NUMERAL.test(text) ? text.replace(/[.,]/g, (mark) => (mark === '.' ? ',' : '.')) : text;

/** Nobody types this many decimals; typed ones are kept even where the format hides some. */
const COMPUTED = /\.\d{7}/;

const shown = (cell: SheetCell): string => {
  const type = cell.resultType ?? cell.type;
  if (type === 'number') {
    const exact = cell.isPercent ? new Decimal(cell.value).times(100).toFixed() : cell.value;
    const isRounded = cell.shownDecimals !== undefined && COMPUTED.test(exact);
    const value = isRounded ? new Decimal(exact).toDecimalPlaces(cell.shownDecimals).toFixed() : exact;
    return value.replace('.', ',') + (cell.isPercent ? '%' : '');
  }
  if (type === 'date') return cell.value.slice(0, 10).split('-').reverse().join('/');
  return cell.value;
};

/** Far-off cells must not make a grid of a million places: empty rows and columns are left out. */
const sheetRows = (sheet: VisibleSheet): string[][] => {
  const hasStored = sheet.cells.some(({ type }) => type === 'number');
  const rewrite = hasStored && isEnglish(sheet) ? swapMarks : (text: string) => text;
  const columns = [...new Set(sheet.cells.map((cell) => cell.column))].sort((a, b) => a - b);
  const place = new Map(columns.map((column, i) => [column, i]));
  const rows = new Map<number, string[]>();
  for (const cell of sheet.cells) {
    const row = rows.get(cell.row) ?? new Array<string>(columns.length).fill('');
    rows.set(cell.row, row);
    row[place.get(cell.column) ?? 0] = cell.type === 'text' ? rewrite(shown(cell)) : shown(cell);
  }
  for (const { from, to } of sheet.areas) {
    const column = place.get(from.column);
    if (column === undefined || to.row - from.row > MAX_MERGED_ROWS) continue;
    const text = rows.get(from.row)?.[column] ?? '';
    for (let row = from.row + 1; row <= to.row; row++) {
      const line = rows.get(row);
      if (line) line[column] ||= fillDown(text, row - from.row);
    }
  }
  return [...rows.values()];
};

/** A longer one frames a page, not lines of a table. */
const MAX_MERGED_ROWS = 200;
const MAX_GRID_PLACES = 5_000_000;

const sheetsToPaper = (
  format: 'xlsx' | 'xls' | 'ods' | 'csv',
  sheets: SheetCells[],
  notes: PaperNote[],
): Paper => {
  const visible = sheets.filter((sheet) => !sheet.isHidden).map(selectVisible);
  const seen = visible.filter((sheet) => sheet.cells.length > 0);
  if (seen.length === 0) throw new PaperError('empty', { format });
  const blocks = seen.flatMap((sheet): Block[] => {
    if (new Set(sheet.cells.map((cell) => cell.column)).size * sheet.rowCount > MAX_GRID_PLACES)
      throw new PaperError('too_many_cells', { format, sheet: sheet.name, limit: MAX_GRID_PLACES });
    const table: Block = { kind: 'table', rows: sheetRows(sheet), name: sheet.name };
    const saysPeriod = /(?:19|20)\d\d|quý|tháng/i.test(sheet.name);
    return format === 'csv' || (seen.length === 1 && !saysPeriod)
      ? [table]
      : [{ kind: 'paragraph', text: sheet.name }, table];
  });
  const hidden: PaperNote[] = sheets
    .filter((sheet) => sheet.isHidden)
    .map((sheet) => ({ code: 'hidden_sheet_left_out', name: sheet.name }));
  const partlyHidden: PaperNote[] = visible
    .filter(({ hidden: { rows, columns } }) => rows + columns > 0)
    .map((sheet) => ({ code: 'hidden_cells_left_out', name: sheet.name, ...sheet.hidden }));
  return { format, ...blocksToText(blocks), notes: [...notes, ...hidden, ...partlyHidden] };
};

/** Ends the reading at the limit, so that a table that is too long is refused within seconds. */
async function* limitCells(
  pieces: AsyncIterable<SheetPiece> | Iterable<SheetPiece>,
): AsyncGenerator<SheetPiece> {
  let count = 0;
  for await (const piece of pieces) {
    if ('cells' in piece) count += piece.cells.length;
    if (count > MAX_KEPT_CELLS) throw new PaperError('too_many_cells', { limit: MAX_KEPT_CELLS });
    yield piece;
  }
}

export const readWorkbookPaper = async (bytes: Uint8Array, format: 'xlsx' | 'xls' | 'ods'): Promise<Paper> =>
  sheetsToPaper(format, await gatherSheets(limitCells(xlsxPieces(bytes))), []);

export const readCsvPaper = async (bytes: Uint8Array): Promise<Paper> => {
  const { rows, look } = await openCsv(bytes);
  const sheets = await gatherSheets(limitCells(csvPieces(rows, 'CSV')));
  return sheetsToPaper('csv', sheets, encodingNotes(look.encoding, ''));
};
