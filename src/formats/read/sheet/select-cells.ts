// Selects the cells of a workbook that an import needs, so that a long table never fills the memory of the server.
import { MAX_KEPT_CELLS, MAX_TABLE_ROWS } from '../../limits.ts';
import { PaperError } from '../../paper-error.ts';
import type { SheetCell, SheetPiece } from './cells.ts';
import { oldLettersDetector } from './old-letters.ts';

export type CellSelection = {
  /** Rows down to this one (0-based) are whole, such as the header of a table. */
  head: number;
  /** So many filled rows from this one on are whole. */
  from: number;
  rows: number;
  /** Ends the reading with `table_too_large` as soon as a sheet has more filled rows. */
  rowLimit?: number;
  /** A sheet that is whole. */
  wholeSheet: string;
  /** The columns needed of a table; a row without a figure in `values` is whole, because it can name what follows. */
  table: { sheet: string; columns: readonly number[]; values: readonly number[] } | null;
};

/** Title and header come on top of the rows of a table. */
const MOST_ROWS = MAX_TABLE_ROWS + 30;

type RowFilter = (row: readonly SheetCell[]) => readonly SheetCell[];

const WRITTEN_NUMBER = /^[-+−–]?\d[\d.,\s]*$/;

/** One text of every form in which the numbers of a table are written, which shows their decimal separator. */
const selectNumberForms = (): RowFilter => {
  const seen = new Set<string>();
  return (row) =>
    row.filter(({ type, value }) => {
      if (type !== 'text' || !/[.,]/.test(value) || !WRITTEN_NUMBER.test(value)) return false;
      const form = value.replace(/[1-9]/g, '1');
      return !seen.has(form) && seen.add(form);
    });
};

const isFigure = ({ value }: SheetCell): boolean =>
  /^[-+(−–]?\d[\d.,\s]*\)?%?$/.test(value) && !/^(?:19|20)\d\d$/.test(value);

/** "1, 2, 3" can be figures or numbers of columns, which only the whole row shows. */
const countsUp = (row: readonly SheetCell[]): boolean => {
  const numbers = row.flatMap(({ value }) => /^\(?(\d{1,2})\)?/.exec(value)?.[1] ?? []).map(Number);
  return numbers.length > 1 && numbers.every((number, at) => number === (numbers[0] ?? 0) + at);
};

const selectColumns = ({ columns, values }: NonNullable<CellSelection['table']>): RowFilter => {
  const needed = new Set(columns);
  const figures = new Set(values);
  return (row) => {
    if (!row.some((cell) => figures.has(cell.column) && isFigure(cell))) return row;
    const selected = row.filter(({ column, isHidden }) => needed.has(column) || isHidden);
    return countsUp(selected) ? row : selected;
  };
};

const filterFor = (sheet: string, selection: CellSelection | null): RowFilter => {
  if (!selection || sheet === selection.wholeSheet) return (row) => row;
  const { head, from, rows, table } = selection;
  const below = table?.sheet === sheet ? selectColumns(table) : selectNumberForms();
  let whole = 0;
  return (cells) => {
    const row = cells[0]?.row ?? 0;
    if (row <= head) return cells;
    if (row >= from && whole < rows) {
      whole++;
      return cells;
    }
    return below(cells);
  };
};

const CELLS_AT_ONCE = 2_000;

/** Throws PaperError: `too_many_rows` at the end of a sheet, `table_too_large` as soon as it is seen. */
export async function* selectCells(
  pieces: AsyncIterable<SheetPiece> | Iterable<SheetPiece>,
  selection: CellSelection | null,
): AsyncGenerator<SheetPiece> {
  let kept = 0;
  let ready: SheetCell[] = [];
  let row: SheetCell[] = [];
  let filledRows = 0;
  let filter: RowFilter | null = null;
  let letters = oldLettersDetector();
  const finishRow = () => {
    if (row.length === 0) return;
    filledRows++;
    // Only the number of the others is still needed.
    if (filledRows <= MOST_ROWS && filter) {
      const selected = filter(row);
      kept += selected.length;
      ready.push(...selected);
    }
    row = [];
    if (kept > MAX_KEPT_CELLS || filledRows > (selection?.rowLimit ?? Number.POSITIVE_INFINITY))
      throw new PaperError('table_too_large', { limit: MAX_KEPT_CELLS });
  };
  for await (const piece of pieces) {
    if ('cells' in piece) {
      filter ??= filterFor(piece.of, selection);
      for (const cell of piece.cells) {
        if (cell.row !== row[0]?.row) finishRow();
        row.push(cell);
        letters.see(cell);
      }
      if (ready.length < CELLS_AT_ONCE) continue;
      yield { of: piece.of, cells: ready };
      ready = [];
      continue;
    }
    finishRow();
    refuseRows(filledRows);
    yield { of: piece.sheet.name, cells: ready };
    yield { sheet: { ...piece.sheet, filledRows, oldLetters: letters.found() } };
    ready = [];
    filledRows = 0;
    filter = null;
    letters = oldLettersDetector();
  }
}

export const refuseRows = (count: number): void => {
  if (count > MOST_ROWS) throw new PaperError('too_many_rows', { count, limit: MAX_TABLE_ROWS });
};
