// Finds names, headers and figures in a table, and matches them with the plan or as the person chose.
import { columnName, placeOf, type SheetCell } from '../../../formats/read/index.ts';
import { foldLabel } from '../../../kernel/folding.ts';
import type { Choices, MoneyUnit, PlanPeriod, RowCode, SeenLine, SeenSheet } from '../contract.ts';
import { findMoneyUnit, isRatioName, matchColumn, matchRow, namesTier, simplifyName } from './match-names.ts';
import type { Table } from './read-tables.ts';

export type Line = SeenLine & { unitText: string; sources: (SheetCell | undefined)[] };
export type Layout = Omit<SeenSheet, 'lines' | 'needsUnit'> & { lines: Line[] };

type Row = ReadonlyMap<number, SheetCell>;
type Rows = ReadonlyMap<number, Row>;

const MAX_HEADER_ROWS = 6;
const MAX_COLUMNS = 100;
const MAX_TEXT = 300;

const textOf = (cell: SheetCell | undefined): string =>
  cell?.value.slice(0, MAX_TEXT).replace(/\s+/g, ' ').trim() ?? '';

const findNameColumn = (cells: readonly SheetCell[]): number | undefined => {
  const named = cells.filter((cell) => cell.type !== 'number' && matchRow(textOf(cell)));
  return [...Map.groupBy(named, ({ column }) => column)].sort((a, b) => b[1].length - a[1].length)[0]?.[0];
};

const isNameHeader = (text: string): boolean =>
  /^(noi dung|chi tieu|khoan|khoan muc|danh muc|ten chi tieu)( thu| chi| thu chi)?$/.test(simplifyName(text));

/** The line "A, B, 1, 2, 3=2/1" below the header. */
const isNumbering = (row: Row, nameAt: number): boolean =>
  /^\(?[A-C12]\)?$/i.test(textOf(row.get(nameAt))) ||
  (!row.has(nameAt) &&
    [...row.values()].every((cell) => /^\(?(\d{1,2}|[A-C])\)?(\s*=.*)?$/.test(textOf(cell))));

/** The rows of the header, and the first row below them. */
const findHeader = (rows: Rows, nameAt: number): { header: number[]; bodyAt: number } => {
  const nameIn = (at: number) => textOf(rows.get(at)?.get(nameAt));
  const all = [...rows.keys()];
  const firstKnown = all.find((at) => matchRow(nameIn(at))) ?? 0;
  const above = all.filter((at) => at < firstKnown);
  const isWide = (at: number) => [...(rows.get(at)?.keys() ?? [])].some((column) => column > nameAt);
  const hasSeveral = (at: number) => isWide(at) && (rows.get(at)?.size ?? 0) > 1;
  const label =
    above.find((at) => isNameHeader(nameIn(at))) ?? above.find(hasSeveral) ?? above.findLast(isWide);
  if (label === undefined) return { header: [], bodyAt: firstKnown };
  const isHeader = (at: number) =>
    nameIn(at) === '' || nameIn(at) === nameIn(label) || isNumbering(rows.get(at) ?? new Map(), nameAt);
  const bodyAt = all.find((at) => at > label && !isHeader(at)) ?? firstKnown;
  const header = all.filter(
    (at) => at >= label && at < bodyAt && !isNumbering(rows.get(at) ?? new Map(), nameAt),
  );
  return { header: header.slice(0, MAX_HEADER_ROWS), bodyAt };
};

/** Without merged cells (.csv, Word), an upper header also covers the empty cells to its right. */
const readHead = (table: Table, rows: Rows, header: readonly number[], column: number): string => {
  const texts = header.map((at, level) => {
    const row = rows.get(at);
    if (row?.has(column)) return textOf(row.get(column));
    const left = [...(row?.values() ?? [])].findLast((cell) => cell.column < column);
    if (!left) return '';
    if (left.merged)
      return (placeOf(left.merged.split(':')[1] ?? '')?.column ?? 0) >= column ? textOf(left) : '';
    const hasBelow = (one: number) => header.slice(level + 1).some((lower) => rows.get(lower)?.has(one));
    const isCovered = header.slice(0, level).some((upper) => rows.get(upper)?.has(column));
    return table.merges.length === 0 && !isCovered && hasBelow(column) && hasBelow(left.column)
      ? textOf(left)
      : '';
  });
  return [...new Set(texts.filter(Boolean))].join(' · ');
};

const findStatedUnit = (texts: readonly string[]): MoneyUnit | null => {
  for (const text of texts) {
    const stated = /(?:don vi(?: tinh)?|dvt|dv tinh)\b[ :.]*([^:]{1,24})|\(([^()]{1,24})\)$/.exec(
      foldLabel(text),
    );
    const unit = stated && findMoneyUnit(stated[1] ?? stated[2] ?? '');
    if (unit) return unit;
  }
  return null;
};

/** A row is taken from its first line; the forms repeat names such as "Chi đầu tư phát triển" as parts of others. */
const matchLines = (lines: readonly Line[], isTierForm: boolean, choices: Choices): Line[] => {
  const taken = new Set(lines.map(({ key }) => choices.rows[key]));
  let isTier = isTierForm;
  let above: RowCode | null = null;
  return lines.map((line): Line => {
    const found = matchRow(line.name, above);
    isTier ||= namesTier(line.name);
    if (found || simplifyName(line.name) !== 'trong do') above = found;
    const chosen = choices.rows[line.key];
    if (chosen !== undefined) return { ...line, row: chosen, reason: chosen ? null : 'chosen' };
    if (isTier) return { ...line, reason: 'tier' };
    if (!found) return { ...line, reason: isRatioName(line.name) ? 'ratio' : 'unknown' };
    if (line.reason === 'hidden') return line;
    if (taken.has(found)) return { ...line, reason: 'repeated' };
    taken.add(found);
    return { ...line, row: found, reason: null };
  });
};

type Head = { at: number; key: string; head: string; isHidden: boolean };

const matchColumns = (plan: PlanPeriod, heads: readonly Head[], choices: Choices): Layout['columns'] => {
  const taken = new Set(heads.map(({ key }) => choices.columns[key]));
  return heads.map(({ at, key, head, isHidden }) => {
    const found = isHidden ? null : matchColumn(plan, head);
    const chosen = choices.columns[key];
    const column = chosen === undefined ? (taken.has(found) ? null : found) : chosen;
    taken.add(column);
    return { key, letter: columnName(at), head, column };
  });
};

/** Null where no line has the name of a row of the plan. */
export const findLayout = (plan: PlanPeriod, table: Table, key: string, choices: Choices): Layout | null => {
  const cells = table.cells.filter((cell) => textOf(cell) !== '' || cell.type === 'formula');
  const nameAt = findNameColumn(cells);
  if (nameAt === undefined) return null;
  const rows: Rows = new Map(
    [...Map.groupBy(cells, ({ row }) => row)].map(([at, own]) => [
      at,
      new Map(own.map((c) => [c.column, c])),
    ]),
  );
  const { header, bodyAt } = findHeader(rows, nameAt);
  const body = [...rows].filter(([at, row]) => at >= bodyAt && row.has(nameAt) && !isNumbering(row, nameAt));
  const all = [...Map.groupBy(cells, ({ column }) => column)]
    .filter(([at, own]) => at !== nameAt && own.some(({ row }) => row >= bodyAt))
    .sort(([a], [b]) => a - b)
    .slice(0, MAX_COLUMNS)
    .map(([at, own]) => ({
      at,
      key: `${key}!${columnName(at)}`,
      head: readHead(table, rows, header, at),
      isHidden: own.every(({ isHidden }) => isHidden),
    }));
  const unitAt = all.find(({ head }) => /^(don vi( tinh)?|dvt)$/.test(foldLabel(head)))?.at;
  const heads = all.filter(({ at, head }) => at !== unitAt && (at > nameAt || matchColumn(plan, head)));
  const lines = body.map(([at, row]): Line => {
    const sources = heads.map((head) => row.get(head.at));
    const name = textOf(row.get(nameAt));
    const unitText = textOf(row.get(unitAt ?? -1)) || (/\(([^()]*)\)$/.exec(name)?.[1] ?? '');
    const reason = row.get(nameAt)?.isHidden ? 'hidden' : null;
    return {
      key: `${key}!${at + 1}`,
      number: at + 1,
      name,
      row: null,
      reason,
      cells: sources.map(textOf),
      unitText,
      sources,
    };
  });
  const top = [...rows]
    .filter(([at]) => at < (header[0] ?? bodyAt))
    .map(([, row]) => [...row.values()].map(textOf).join(' '));
  const titles = [...(table.caption?.split('\n') ?? []), ...top];
  return {
    key,
    name: table.name,
    unit: choices.units[key] ?? findStatedUnit(titles),
    columns: matchColumns(plan, heads, choices),
    lines: matchLines(lines, titles.some(namesTier), choices).filter(({ cells: texts }) =>
      texts.some(Boolean),
    ),
  };
};
