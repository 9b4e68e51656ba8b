// A sheet as its author sees it. Hidden rows and columns often hold the figures of an earlier report.
import { placeOf, type SheetCell, type SheetCells } from './cells.ts';

type Place = Pick<SheetCell, 'row' | 'column'>;
type Area = { from: Place; to: Place };
export type VisibleSheet = Pick<SheetCells, 'name' | 'cells' | 'rowCount'> & {
  areas: Area[];
  /** How many of those with content are left out. */
  hidden: { rows: number; columns: number };
};

const readAreas = (merges: readonly string[]): Area[] =>
  merges.flatMap((area) => {
    const [from, to] = area.split(':').map((address) => placeOf(address));
    return from && to ? [{ from, to }] : [];
  });

const keyOf = ({ row, column }: Place): string => `${row}:${column}`;

/** Bounds the search in an area that spans the whole sheet. */
const MAX_SKIPPED = 200;

const findFirst = (shown: ReadonlySet<number>, from: number, to: number): number | undefined => {
  for (let at = from; at <= Math.min(to, from + MAX_SKIPPED); at++) if (shown.has(at)) return at;
  return undefined;
};

export const selectVisible = ({ name, cells: all, merges, rowCount }: SheetCells): VisibleSheet => {
  const areas = readAreas(merges);
  const hidden = all.filter(({ isHidden }) => isHidden);
  if (hidden.length === 0) return { name, cells: all, rowCount, areas, hidden: { rows: 0, columns: 0 } };
  const cells = all.filter(({ isHidden }) => !isHidden);
  const rows = new Set(cells.map(({ row }) => row));
  const columns = new Set(cells.map(({ column }) => column));
  // A cell does not record whether its row or its column hides it.
  const hiddenColumns = new Set(hidden.filter(({ row }) => rows.has(row)).map(({ column }) => column));
  const hiddenRows = new Set(hidden.filter(({ column }) => !hiddenColumns.has(column)).map(({ row }) => row));
  for (const { row } of hidden) if (!hiddenRows.has(row)) rows.add(row);

  // A merged area shows the text of its first cell while any part of it is visible.
  const hiddenAt = new Map(hidden.map((cell) => [keyOf(cell), cell]));
  const shownAreas = areas.flatMap(({ from, to }): Area[] => {
    const first = hiddenAt.get(keyOf(from));
    if (first === undefined) return [{ from, to }];
    const row = findFirst(rows, from.row, to.row);
    const column = findFirst(columns, from.column, to.column);
    if (row === undefined || column === undefined) return [];
    cells.push({ ...first, row, column });
    return [{ from: { row, column }, to }];
  });
  return {
    name,
    cells: cells.sort((a, b) => a.row - b.row || a.column - b.column),
    rowCount,
    areas: shownAreas,
    hidden: { rows: hiddenRows.size, columns: hiddenColumns.size },
  };
};
