// Interprets rows of tab-separated cells as tables: where the header ends, what each column contains, and which lines
// above belong to it. A line inside may start another table, as does a second column of names. Tables are not read
// again as sentences.

import { cellsOf, type Line } from '../text/lines.ts';
import type { Spanned } from '../text/spans.ts';
import { findCaptioned } from './captioned-figures.ts';
import { holdsFigure, isDay, isNoFigure, type NumberStyle, numberStyle } from './cells.ts';
import { chooseNameColumn, markIndents, separateMeasures } from './columns.ts';
import { findFlattened } from './flattened-tables.ts';
import { columnsFrom } from './header-levels.ts';
import {
  filled,
  findHead,
  headRows,
  headsAgain,
  isData,
  isNumbering,
  isSame,
  isTitle,
} from './header-rows.ts';
import { type Column, columnOf, isGenericHeader, kindIn } from './heads.ts';
import { fold, isPlaceName, isWhole } from './name-kinds.ts';
import { pipedRows } from './piped-tables.ts';
import { placeBareNames } from './places.ts';
import { withoutAuthorities } from './plans.ts';
import { isNote, linesAbove, linesBelow, markedNotes, periodNotes } from './surroundings.ts';
import { readTitle, type TableTitle } from './titles.ts';

export type Row = { cells: Line[]; start: number; end: number };
export type Table = Spanned & {
  /** `unread`: contains figures, but nothing describes them. */
  kind: 'figures' | 'tasks' | 'unread';
  columns: Column[];
  /** The column of names, and the one before it that groups them. */
  nameAt: number;
  rows: Row[];
  title: TableTitle;
  style: NumberStyle;
  /** The notes below it, by their marks. */
  marked: ReadonlyMap<string, string>;
};

const ROWS_TO_JUDGE_BY = 60;

/** A merged row loses its tabs when the table is copied: "I. Kinh tế". The next row is then numbered, and as wide as the last. */
function isGroupLine(lines: readonly Line[], at: number): boolean {
  const [above = '', own = '', below = ''] = [at - 1, at, at + 1].map((one) => lines[one]?.text);
  const width = (text: string) => text.split('\t').length;
  return (
    /^(?:[IVX]{1,4}|[A-E])[.)] \D{3,60}$/u.test(own) &&
    /^\d\d?\t/.test(below) &&
    width(above) === width(below)
  );
}

export function findTables(lines: readonly Line[]): Table[] {
  const tables: Table[] = [];
  const flattened = new Map([...findCaptioned(lines), ...findFlattened(lines)].map((one) => [one.from, one]));
  for (let i = 0; i < lines.length; ) {
    const flat = flattened.get(i) ?? pipedRows(lines, i);
    if (flat !== null) {
      tables.push(...readStretch(flat.rows, linesAbove(lines, i), linesBelow(lines, flat.to)));
      i = flat.to;
      continue;
    }
    if (!lines[i]!.text.includes('\t')) {
      i++;
      continue;
    }
    let end = i;
    while (lines[end]?.text.includes('\t') || isGroupLine(lines, end)) end++;
    const rows = lines
      .slice(i, end)
      .map((line) => ({ cells: cellsOf(line), start: line.start, end: line.end }));
    tables.push(...readStretch(rows, linesAbove(lines, i), linesBelow(lines, end)));
    i = end;
  }
  return tables;
}

function readStretch(rows: readonly Row[], above: readonly string[], below: readonly string[]): Table[] {
  const tables: Table[] = [];
  let from = 0;
  let titles = [...above];
  while (from < rows.length) {
    let end = from + 1;
    let seen = isData(rows[from]!);
    for (; end < rows.length; end++) {
      if (seen && headsAgain(rows[end]!)) break;
      seen ||= isData(rows[end]!);
    }
    // The lines right above a new header are its title.
    let to = end;
    if (end < rows.length) while (to > from + 1 && isTitle(rows[to - 1]!) && to > end - 4) to--;
    const found = readBlock(rows.slice(from, to), titles, below);
    tables.push(...found);
    titles = [...above];
    from = to;
  }
  return tables;
}

function readBlock(rows: readonly Row[], above: readonly string[], below: readonly string[]): Table[] {
  const first = rows.findIndex(isData);
  const headAt = findHead(rows, first);
  if (headAt < 0 || (first < 0 && rows.length - headAt < 2)) return [];
  const titles = [...above, ...rows.slice(0, headAt).flatMap((row) => filled(row).map(({ text }) => text))];
  const isHeadless = headAt === first;
  const heads = isHeadless ? [] : headRows(rows, headAt, first);
  const body = withoutSignatures(rows.slice(headAt + heads.length)).filter(
    (row) => !isNumbering(row) && !isSame(row, heads[0]),
  );
  if (body.length === 0) return [];
  const width = Math.max(...rows.map(({ cells }) => cells.length));
  const columns = settle(
    columnsFrom(
      heads.map(({ cells }) => cells.map(({ text }) => text)),
      width,
    ),
    body,
  );
  const span = { start: rows[headAt]!.start, end: rows.at(-1)!.end };
  const title = readTitle(titles, [
    ...body.flatMap((row) => filled(row)[0]?.text ?? []).filter(isNote),
    ...periodNotes(below),
  ]);
  const closing = body.slice(body.findLastIndex(isData) + 1).map((row) =>
    filled(row)
      .map(({ text }) => text)
      .join(' '),
  );
  const marked = markedNotes([...closing, ...below]);
  const style = numberStyle(
    body.flatMap((row) => row.cells.slice(1).map(({ text }) => text)),
    title.unit,
  );
  return sideBySide(columns).flatMap(({ from, to }): Table[] => {
    const part = body
      .map((row) => ({ ...row, cells: row.cells.slice(from, to) }))
      .filter((row) => filled(row).length > 0);
    const own = separateMeasures(
      withoutAuthorities(markIndents(chooseNameColumn(columns.slice(from, to)), part)),
    );
    const kind = kindOf(own, part, isHeadless);
    if (kind === null) return [];
    const nameAt = own.findIndex(({ role }) => role === 'name');
    return [{ ...span, kind, columns: own, nameAt, rows: part, title, style, marked }];
  });
}

const SIGNATURE =
  /^(?:người lập|thủ trưởng|nơi nhận|tm\.|kt\.|tl\.|\(?ký)|ngày\s.{0,6}\s*tháng\s.{0,6}\s*năm/iu;

/** Signatures below a table would count as words in its columns. */
function withoutSignatures(rows: readonly Row[]): readonly Row[] {
  const isSigned = (row: Row): boolean => filled(row).some(({ text }) => SIGNATURE.test(text));
  const from = rows.findIndex(isSigned);
  return from < 0 || rows.slice(from).some((row) => isData(row) && !isSigned(row))
    ? rows
    : rows.slice(0, from);
}

type Content = { figures: number; words: number };

function contentOf(rows: readonly Row[], c: number): Content {
  const content = { figures: 0, words: 0 };
  for (const row of rows.slice(0, ROWS_TO_JUDGE_BY)) {
    const text = row.cells[c]?.text ?? '';
    if (isNoFigure(text)) continue;
    if (holdsFigure(text) || isDay(text)) content.figures++;
    else content.words++;
  }
  return content;
}

/** "Đơn vị" also heads the names of places. */
const holdsPlaces = (rows: readonly Row[], c: number): boolean => {
  const texts = rows.slice(0, ROWS_TO_JUDGE_BY).flatMap(({ cells }) => cells[c]?.text || []);
  return texts.length > 0 && texts.filter(isPlaceName).length > texts.length / 2;
};

/** Decides by the cells below what the headers leave open. */
function settle(columns: readonly Column[], rows: readonly Row[]): Column[] {
  const content = columns.map((_, c) => contentOf(rows, c));
  const isWords = (c: number): boolean => content[c]!.words > content[c]!.figures;
  const settled = columns.map((column, c): Column => {
    if (column.role === 'other' && content[c]!.figures > 0 && !isWords(c))
      return column.head === '' && c === 0 ? { ...column, role: 'order' } : asValue(column);
    // "Chỉ tiêu | Chỉ tiêu NQ | Thực hiện", "Tiêu chí | Nội dung"
    if (
      column.role === 'name' &&
      content[c]!.words === 0 &&
      content[c]!.figures > 0 &&
      columns.filter(({ role }) => role === 'name').length > 1
    )
      return c === 0
        ? { ...column, role: 'order' }
        : { ...columnOf([`Kế hoạch ${column.head}`]), head: column.head, part: undefined };
    if (column.role === 'value' && isWords(c)) return { ...column, role: 'other' };
    if (column.role === 'unit' && holdsPlaces(rows, c)) return { ...column, role: 'place' };
    return column;
  });
  // a share is a comparison only where there is something to compare
  const isCompared = ({ role, kind, period }: Column): boolean =>
    role === 'value' && (kind !== undefined || period.year !== undefined || period.rest !== undefined);
  if (!settled.some(isCompared))
    for (const [c, column] of settled.entries())
      if (column.role === 'comparison' && column.comparison === 'unsure' && column.isChange !== true)
        settled[c] = { ...column, role: 'value' };
  // "Sản phẩm | Tháng 6 | 6 tháng": goods are the product of a task only where somebody is in charge
  const goods = settled.findIndex(({ role }) => role === 'product');
  const isOfTask = settled.some(({ role }) => role === 'lead' || role === 'due' || role === 'name');
  if (goods >= 0 && !isOfTask && isWords(goods)) settled[goods] = { ...settled[goods]!, role: 'name' };
  if (!settled.some(({ role }, c) => role === 'name' && isWords(c))) {
    const at = settled.findIndex(({ role }, c) => role === 'other' && isWords(c));
    const unitAt = settled.findIndex(({ role }, c) => (role === 'unit' || role === 'place') && isWords(c));
    const nameAt = at < 0 ? unitAt : at;
    // "Năm | Kế hoạch | Thực hiện": the rows are periods of what the title names
    const periodAt = settled.findIndex(({ role }) => role === 'period');
    if (nameAt < 0 && periodAt >= 0) settled[periodAt] = { ...settled[periodAt]!, role: 'name' };
    if (nameAt >= 0) settled[nameAt] = { ...settled[nameAt]!, role: 'name', namesPlaces: nameAt === unitAt };
  }
  for (const c of settled.keys())
    if (namesAgain(settled, rows, c)) settled[c] = { ...settled[c]!, role: 'name' };
  const kindAt = settled.findIndex(({ role }, c) => role === 'other' && isWords(c) && isKindColumn(rows, c));
  if (kindAt >= 0) settled[kindAt] = { ...settled[kindAt]!, role: 'kind' };
  return placeBareNames(settled);
}

/** "Thu | Số tiền | Chi | Số tiền": words between figures under the same headers name the figures on their right. */
function namesAgain(columns: readonly Column[], rows: readonly Row[], c: number): boolean {
  if (columns[c]!.role !== 'other') return false;
  const { words, figures } = contentOf(rows, c);
  if (words <= figures) return false;
  const heads = (part: readonly Column[]) =>
    part.filter(({ role }) => role === 'value').map(({ head }) => head);
  const left = new Set(heads(columns.slice(0, c)));
  return heads(columns.slice(c + 1)).some((head) => left.has(head));
}

/** "Kế hoạch", "Thực hiện" by turns, row for row. */
const isKindColumn = (rows: readonly Row[], c: number): boolean =>
  rows.slice(0, ROWS_TO_JUDGE_BY).every(({ cells }) => {
    const text = cells[c]?.text ?? '';
    return text === '' || (text.length < 40 && kindIn(fold(text)) !== undefined);
  });

function asValue(column: Column): Column {
  const isGeneric = isGenericHeader(column.head) || isWhole(column.head);
  return { ...column, role: 'value', ...(isGeneric ? {} : { part: column.part ?? column.head }) };
}

/** Figures belong to the nearest names on their left, so a second column of names begins a second table. */
function sideBySide(columns: readonly Column[]): { from: number; to: number }[] {
  const starts = [0];
  const hasValues = (from: number, to: number): boolean =>
    columns.slice(from, to).some(({ role }) => role === 'value' || role === 'comparison');
  for (const [c, { role }] of columns.entries()) {
    if (role !== 'name' || !hasValues(starts.at(-1)!, c) || !hasValues(c, columns.length)) continue;
    starts.push(columns[c - 1]?.role === 'order' ? c - 1 : c);
  }
  return starts.map((from, i) => ({ from, to: starts[i + 1] ?? columns.length }));
}

function kindOf(columns: readonly Column[], rows: readonly Row[], isHeadless: boolean): Table['kind'] | null {
  const has = (...roles: Column['role'][]): boolean => columns.some(({ role }) => roles.includes(role));
  const withFigures = rows.filter((row) =>
    row.cells.some(({ text }, c) => columns[c]?.role !== 'order' && holdsFigure(text)),
  );
  const values = columns.filter(({ role }) => role === 'value' || role === 'comparison');
  if (has('lead', 'due') && has('name') && !(values.length > 0 && withFigures.length >= rows.length / 2))
    return 'tasks';
  if (withFigures.length === 0) return null;
  if (!has('name')) return withFigures.length > 1 ? 'unread' : null;
  if (isHeadless) return values.length === 1 ? 'figures' : withFigures.length > 1 ? 'unread' : null;
  return values.length > 0 ? 'figures' : null;
}

const UNIT_WITH_FIGURE = /(?:ĐVT|đơn vị(?: tính)?)\s*:\s*1[.,]?000[^\n\t;)]{0,30}/giu;
/** "ĐVT: 1.000 đồng" states a unit, no amount. */
export const findUnitLines = (text: string): Spanned[] =>
  [...text.matchAll(UNIT_WITH_FIGURE)].map((m) => ({ start: m.index, end: m.index + m[0].length }));

/** The text with the given stretches blanked, so that offsets hold. */
export function blank(text: string, spans: readonly Spanned[]): string {
  let out = '';
  let at = 0;
  for (const span of spans.toSorted((a, b) => a.start - b.start)) {
    if (span.end <= at) continue;
    const start = Math.max(at, span.start);
    out += text.slice(at, start) + text.slice(start, span.end).replace(/[^\n]/g, ' ');
    at = span.end;
  }
  return spans.length === 0 ? text : out + text.slice(at);
}
