// The header of each column, from rows of cells. A cell can span columns, and a statistical workbook puts each line of
// one header in a cell of its own: "Ước tính", "tháng 12", "năm 2024".
import { isUnit } from './cells.ts';
import { type Column, columnOf } from './heads.ts';
import { writeOutCropHeads } from './level-names.ts';

/** `origin`: the first column of the cell. */
type Cell = { text: string; origin: number };

/** An empty cell is part of the one on its left where both have more below them. */
function withSpans(grid: readonly string[][], width: number): Cell[][] {
  const cells: Cell[][] = [];
  for (const [r, texts] of grid.entries()) {
    const above = cells.at(-1);
    const hasMore = (c: number) => grid.slice(r + 1).some((row) => row[c] && row[c] !== (texts[c] ?? ''));
    const row: Cell[] = [];
    for (let c = 0; c < width; c++) {
      const [left, text = ''] = [row.at(-1), texts[c]];
      const isBelowSame = above?.[c]?.origin === above?.[c - 1]?.origin;
      const isSpanned = left?.text && text === '' && isBelowSame && hasMore(c) && hasMore(left.origin);
      row.push(isSpanned ? left : { text, origin: c });
    }
    cells.push(row);
  }
  return cells;
}

const GOES_ON = /^(?:\p{Ll}|\d|[IVX]+(?: |\/|$))/u;
const OF_TIME = /^(?:năm|tháng|quý|kỳ|\d)/u;

function levelsOf(cells: readonly Cell[][], c: number): string[] {
  const levels: string[] = [];
  let before = { text: '', span: '' };
  for (const row of cells) {
    const { text = '', origin } = row[c] ?? {};
    if (text === '' || text === before.text) continue;
    const span = `${origin} ${row.findLastIndex((cell) => cell.origin === origin)}`;
    const goesOn = span === before.span && GOES_ON.test(text) && (OF_TIME.test(text) || !isUnit(text));
    levels.push(goesOn ? `${levels.pop()} ${text}` : text);
    before = { text, span };
  }
  return [...new Set(levels)];
}

export function columnsFrom(heads: readonly string[][], width: number): Column[] {
  const cells = withSpans(heads.map(writeOutCropHeads), width);
  return Array.from({ length: width }, (_, c) => columnOf(levelsOf(cells, c)));
}
