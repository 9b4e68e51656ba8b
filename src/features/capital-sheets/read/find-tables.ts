// Finds the tables of projects in a sheet: the text above each, its header of one or several rows, and its rows.
import { columnName, placeOf, type SheetCell, type SheetCells } from '../../../formats/read/index.ts';
import { findMoneyUnit, plainOf, readMoneyUnit } from './labels.ts';

export type Row = { row: number; cells: ReadonlyMap<number, SheetCell> };
/** `path`: the header cells above the column, from the top. */
export type Head = { column: number; letter: string; path: string[]; isHidden: boolean };
export type Table = {
  sheet: string;
  headRow: number;
  nameColumn: number;
  above: string[];
  heads: Head[];
  rows: Row[];
  merges: Area[];
};
type Area = { top: number; left: number; bottom: number; right: number };

export const textOf = (cell: SheetCell | undefined): string =>
  cell?.value
    .replace(/[\u00AD\u200B-\u200D\u2060\uFEFF]/g, '')
    .replace(/[\s\p{Cc}]+/gu, ' ')
    .trim() ?? '';

const NAME_HEAD =
  /^(?:(?:ten|danh muc|noi dung|nguon von|nganh|linh vuc|chu dau tu|don vi|cac|va|chuong trinh|nhiem vu) )*(?:(?:du an|cong trinh|da)(?: (?:du an|cong trinh|dau tu|nhiem vu|chuong trinh|hang muc|nguon von|chu dau tu))*|danh muc(?: dau tu)?|noi dung|ten|project(?: name)?)(?: \d)?$/;
const MAX_HEAD_ROWS = 8;
export const MAX_COLUMNS = 120;

const isFigure = (cell: SheetCell): boolean =>
  /^[-+(−]?\d[\d.,\s]*\)?$/.test(textOf(cell)) && !/^(?:19|20)\d\d$/.test(textOf(cell));
const hasFigures = ({ cells }: Row): boolean => [...cells.values()].some(isFigure);

const findNameHead = (row: Row): number | null => {
  if (row.cells.size < 2 || hasFigures(row)) return null;
  const named = [...row.cells.values()].filter((cell) => NAME_HEAD.test(plainOf(textOf(cell))));
  const best = named.find((cell) => /du an|cong trinh/.test(plainOf(cell.value))) ?? named[0];
  return best?.column ?? null;
};

/** For headers in unknown words: the first row of texts above figures, and the longest text below it. */
const guessHeader = (rows: readonly Row[]): [at: number, nameColumn: number][] => {
  const widest = Math.max(2, ...rows.slice(0, 40).map(({ cells }) => cells.size));
  const at = rows.findIndex((row) => row.cells.size >= Math.max(2, widest / 2) && !hasFigures(row));
  const below = rows.slice(at + 1, at + 20).filter(hasFigures);
  const [longest] = below
    .flatMap(({ cells }) => [...cells.values()].filter((cell) => /\p{L}{2}/u.test(cell.value)))
    .sort((a, b) => b.value.length - a.value.length);
  return at >= 0 && longest ? [[at, longest.column]] : [];
};

const toArea = (merge: string): Area[] => {
  const [from, to] = merge.split(':').map((address) => placeOf(address));
  return from && to ? [{ top: from.row, left: from.column, bottom: to.row, right: to.column }] : [];
};

const headerRange = (rows: readonly Row[], at: number, nameColumn: number): [first: number, last: number] => {
  const name = textOf(rows[at]?.cells.get(nameColumn));
  const continues = (row: Row | undefined): row is Row => {
    if (!row || hasFigures(row)) return false;
    const own = textOf(row.cells.get(nameColumn));
    const left = [...row.cells.keys()].some((column) => column < nameColumn);
    const hasUnits = [...row.cells.values()].some((cell) => readMoneyUnit(cell.value));
    return own === name || (own === '' && (!left || hasUnits));
  };
  const isUpperLevel = (row: Row | undefined, next: Row | undefined) =>
    continues(row) &&
    row.row + 1 === next?.row &&
    ![...row.cells.values()].some((cell) => /^(?:don vi|dvt|bieu|phu luc|mau)\b/.test(plainOf(cell.value))) &&
    (row.cells.size > 1 ||
      [...row.cells.values()].every((cell) => cell.value.length < 40 && !findMoneyUnit(cell.value)));
  let [first, last] = [at, at];
  while (at - first < 3 && isUpperLevel(rows[first - 1], rows[first])) first--;
  while (last - first < MAX_HEAD_ROWS && continues(rows[last + 1])) last++;
  return [first, last];
};

/** Text files and Word tables have no merged areas: there a header spans the empty cells to its right. */
const readHeads = (header: readonly Row[], columns: readonly number[], merges: readonly Area[]): Head[] => {
  const top = header[0]?.row ?? 0;
  const areas = merges.filter((area) => area.top >= top && area.top <= (header.at(-1)?.row ?? 0));
  const hasBelow = (level: number, column: number) =>
    header.slice(level + 1).some(({ cells }) => cells.has(column));
  let left: (SheetCell | undefined)[] = [];
  return columns.map((column) => {
    const own: (SheetCell | undefined)[] = [];
    for (const [level, { row, cells }] of header.entries()) {
      const area = areas.find((one) => one.top === row && one.left <= column && column <= one.right);
      const parent = left[level];
      const isSpanned =
        areas.length === 0 &&
        parent !== undefined &&
        own.every((cell, above) => cell === left[above]) &&
        hasBelow(level, column) &&
        left.slice(level + 1).some((cell) => cell && cell.value !== parent.value);
      own.push(cells.get(area?.left ?? column) ?? (isSpanned ? parent : undefined));
    }
    left = own;
    const path = own.map(textOf).filter((text, level, all) => text !== '' && text !== all[level - 1]);
    const lowest = own.findLast((cell) => cell?.column === column);
    // A hidden row of the header hides no column.
    const isHidden =
      Boolean(lowest?.isHidden) &&
      header.some(
        ({ row, cells }) => row === lowest?.row && [...cells.values()].some((cell) => !cell.isHidden),
      );
    return { column, letter: columnName(column), path, isHidden };
  });
};

const toRows = ({ cells }: SheetCells): Row[] =>
  [
    ...Map.groupBy(
      cells.filter((cell) => cell.type === 'formula' || textOf(cell) !== ''),
      ({ row }) => row,
    ),
  ].map(([row, own]) => ({ row, cells: new Map(own.map((cell) => [cell.column, cell])) }));

const textsOf = ({ cells }: Row): string[] => [...cells.values()].map(textOf);

/** The rows of text that directly precede a second table are its title. */
const titleStart = (rows: readonly Row[], first: number, limit: number): number => {
  let start = first;
  const isTitle = (row: Row | undefined) => row !== undefined && row.cells.size <= 2 && !hasFigures(row);
  while (start > limit && isTitle(rows[start - 1])) start--;
  return start;
};

export const findTables = (sheet: SheetCells): Table[] => {
  const rows = toRows(sheet);
  const merges = sheet.merges.flatMap(toArea);
  const named = rows.flatMap((row, at): [number, number][] => {
    const column = findNameHead(row);
    return column === null ? [] : [[at, column]];
  });
  const headers: { start: number; first: number; last: number; nameColumn: number }[] = [];
  for (const [at, nameColumn] of named.length > 0 ? named : guessHeader(rows)) {
    const previous = headers.at(-1);
    if (previous && at <= previous.last) continue;
    const [first, last] = headerRange(rows, at, nameColumn);
    const start = previous ? titleStart(rows, first, previous.last + 1) : 0;
    const words = (from: number, to: number) =>
      rows
        .slice(from, to + 1)
        .flatMap(textsOf)
        .join('|');
    // A header repeated on each printed page has no title of its own.
    if (previous && start === first && words(first, last) === words(previous.first, previous.last)) continue;
    headers.push({ start, first, last, nameColumn });
  }
  return headers.map(({ start, first, last, nameColumn }, at) => {
    const own = rows.slice(first, headers[at + 1]?.start);
    const columns = [...new Set(own.flatMap(({ cells }) => [...cells.keys()]))].sort((a, b) => a - b);
    return {
      sheet: sheet.name,
      headRow: rows[first]?.row ?? 0,
      nameColumn,
      above: rows.slice(start, first).flatMap(textsOf),
      heads: readHeads(rows.slice(first, last + 1), columns.slice(0, MAX_COLUMNS + 1), merges),
      rows: own.slice(last - first + 1),
      merges,
    };
  });
};
