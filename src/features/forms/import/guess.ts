// Proposes a mapping for a sheet: the header row, and the meaning of each column. The user confirms or changes it.
import { createHash } from 'node:crypto';
import type { SheetCell, SheetCells } from '../../../formats/read/index.ts';
import type { Kind } from '../../../kernel/figures.ts';
import { fold } from '../../../kernel/folding.ts';
import { parsePeriod } from '../../../kernel/period.ts';
import { isUnit } from '../../../prose/read/tables/cells.ts';
import { columnOf } from '../../../prose/read/tables/heads.ts';
import { isWhole } from '../../../prose/read/tables/name-kinds.ts';
import { periodCode } from '../../../prose/read/tables/periods.ts';
import type { ColumnRole, MappedColumn } from '../contract/import.ts';
import { textOf } from '../read-table.ts';
import { readPeriodText } from '../rules/period-text.ts';
import { headersOf, lastHeaderRow, linesOf } from './headers.ts';
import { isPlaceName, type Names } from './names.ts';

const HEADS: Record<Exclude<ColumnRole, 'ignore'>, readonly string[]> = {
  indicator: [
    'ma',
    'ma so',
    'ma chi tieu',
    'chi tieu',
    'ten chi tieu',
    'noi dung',
    'code',
    'indicator',
    'name',
  ],
  unit: [
    'don vi',
    'ma don vi',
    'ten don vi',
    'dia phuong',
    'don vi bao cao',
    'huyen',
    'xa',
    'so nganh',
    'unit',
  ],
  period: [
    'ky',
    'ky bao cao',
    'thoi gian',
    'thoi ky',
    'nam',
    'quy',
    'thang',
    'period',
    'year',
    'month',
    'quarter',
  ],
  measure: ['don vi tinh', 'dvt', 'dv tinh', 'don vi do', 'measure'],
  value: [
    'so lieu',
    'gia tri',
    'thuc hien',
    'uoc thuc hien',
    'ket qua',
    'ket qua thuc hien',
    'quyet toan',
    'value',
    'figure',
  ],
  reason: ['ly do chua co so', 'ly do chua co so lieu', 'ly do khong co so lieu', 'reason'],
  note: ['ghi chu', 'note'],
  kind: ['loai so', 'kind'],
  vintage: ['muc chinh thuc', 'vintage'],
  version: ['phien ban', 'version'],
};
const plainHeader = (text: string): string =>
  fold(text)
    .replace(/[^a-z0-9]+/g, ' ')
    .trim();
const ROLES = new Map(
  (Object.keys(HEADS) as (keyof typeof HEADS)[]).flatMap((role) =>
    HEADS[role].map((head): [string, ColumnRole] => [head, role]),
  ),
);
export const roleOf = (head: string): ColumnRole | null => ROLES.get(plainHeader(head)) ?? null;

const HEAD_WITHIN = 30;

type Meaning = { role: ColumnRole; fixed: Omit<MappedColumn, 'column' | 'role'> };

const ORDER = /^(?:s?tt|so tt|so thu tu)$/;

const meaningOf = (text: string, names: Names, period: string): Meaning | null => {
  if (ORDER.test(plainHeader(text))) return null;
  const role = roleOf(text);
  if (role) return { role, fixed: {} };
  const stated = readPeriodText(text, Number(period.slice(0, 4)));
  if (stated) return { role: 'value', fixed: { period: stated.code } };
  const unit = names.unit(text, period);
  if (unit && 'one' in unit) return { role: 'value', fixed: { unitId: unit.one.id } };
  const indicator = names.indicator(text);
  return indicator && 'one' in indicator ? { role: 'value', fixed: { indicatorId: indicator.one.id } } : null;
};

/** Headers in other words than the known ones: "Xã, phường", "Ước thực hiện cả năm 2021", "NỘI DUNG THU". */
const worded = (text: string, page: string): Meaning | null => {
  const { role, namesPlaces, kind, period, place, part, isPrior, relative } = columnOf([text]);
  if (role === 'name') return { role: namesPlaces ? 'unit' : 'indicator', fixed: {} };
  if (role === 'unit') return { role: 'measure', fixed: {} };
  if (role !== 'value' || kind === 'target' || isPrior || relative || place || part) return null;
  if (period.year === undefined && period.rest === undefined) return null;
  const code = periodCode({ year: Number(page.slice(0, 4)), ...period });
  return code && parsePeriod(code) ? { role: 'value', fixed: { period: code } } : null;
};

/**
 * Stacked header cells are combined: "Thu ngân sách" over "Quý I". The lowest determines the role of the column. A level
 * that is not understood ("Xã An Hòa", "Trong đó: nữ") restricts the figures, so that the column is left out.
 */
const meaningOfHeaders = (heads: readonly string[], names: Names, period: string): Meaning | null => {
  let role: ColumnRole | null = null;
  let fixed: Meaning['fixed'] = {};
  for (const text of heads) {
    const one = meaningOf(text, names, fixed.period ?? period) ?? worded(text, fixed.period ?? period);
    if (!one && (isWhole(text) || isUnit(text.replace(/^\((.*)\)$/, '$1')))) continue;
    if (!one) return null;
    role = one.role;
    fixed = { ...fixed, ...one.fixed };
  }
  return role && { role, fixed: role === 'value' ? fixed : {} };
};

/** Recognises "TH 2020" and "ƯTH 2021". */
const kindOfHeader = (texts: readonly string[]): Kind | null => {
  const head = plainHeader(texts.join(' '));
  if (/\b(?:uoc|uth|du kien|so bo)\b/.test(head)) return 'estimate';
  return /\b(?:th|thuc hien|chinh thuc|quyet toan)\b/.test(head) ? 'actual' : null;
};

/** Four-digit counts beside the name of an indicator or unit: "Số hộ nghèo; 2015; 2021". */
const isRowOfFigures = (cells: readonly SheetCell[], names: Names): boolean => {
  const labels = cells.filter((cell) => /\p{L}/u.test(textOf(cell)));
  const isLabel = (text: string) => names.indicator(text) !== null || names.unit(text, null) !== null;
  return (
    cells.length > labels.length &&
    labels.every((cell) => !roleOf(textOf(cell))) &&
    labels.some((cell) => isLabel(textOf(cell)))
  );
};

/**
 * The row with the most recognised headers, else the first with two texts; for a header of several rows, the last.
 * 0-based.
 */
export const guessHeaderRow = (sheet: SheetCells, names: Names, period: string): number => {
  let best = { row: sheet.cells[0]?.row ?? 0, score: 1 };
  let first: number | null = null;
  const lines = linesOf(sheet);
  for (const [row, cells] of [...lines].slice(0, HEAD_WITHIN)) {
    const texts = cells.filter((cell) => cell.type === 'text' || cell.type === 'number');
    if (first === null && texts.length >= 2) first = row;
    // A row of figures is not a header, even where some of them look like years.
    const score = isRowOfFigures(texts, names)
      ? 0
      : texts.filter((cell) => meaningOf(textOf(cell), names, period)).length;
    if (score > best.score && cells.some((cell) => cell.type === 'text')) best = { row, score };
  }
  return lastHeaderRow(lines, best.score > 1 ? best.row : (first ?? best.row));
};

const SAMPLES = 40;

/** "An Hòa": each word begins with a capital. */
const isName = (text: string): boolean =>
  isPlaceName(text) || /^\p{Lu}[\p{Ll}’']*(?:[\s-]+[\p{Lu}\d][\p{Ll}’']*)+$/u.test(text.normalize('NFC'));

const LABELS: readonly ColumnRole[] = ['indicator', 'unit', 'period', 'measure'];

/** From the highest level to the lowest, as the first word of a header. */
const LEVELS = [
  /^(?:tinh|thanh pho)\b/,
  /^(?:huyen|quan|thi xa)\b/,
  /^(?:xa|phuong|thi tran)\b/,
  /^(?:thon|ap|ban|khom)\b/,
];

/** "Huyện | Xã": the figures are those of the lowest level, whether its names are known or not. */
const withoutParentUnits = <T extends MappedColumn>(
  columns: readonly T[],
  heads: ReadonlyMap<number, readonly string[]>,
): T[] => {
  const levels = columns.map(({ role, column }) => {
    const head = plainHeader(heads.get(column)?.at(-1) ?? '').replace(/^(?:ten|ma) /, '');
    return role === 'unit' ? LEVELS.findIndex((level) => level.test(head)) : -1;
  });
  const lowest = Math.max(...levels);
  return columns.filter((_, at) => levels[at] === -1 || levels[at] === lowest);
};

/** The best column of a role; one more for each further table beside the first, which begins behind its figures. */
const labelColumns = (columns: readonly (MappedColumn & { score: number })[], role: ColumnRole): number[] => {
  const groups: (typeof columns)[] = [[]];
  columns.forEach((one, at) => {
    const current = groups.at(-1) ?? [];
    const before = columns.slice(columns.indexOf(current.at(-1) ?? one) + 1, at);
    const isValue = (other: MappedColumn) => other.role === 'value';
    if (one.role !== role) return;
    if (!current.length) groups[groups.length - 1] = [one];
    else if (!before.some(isValue)) groups[groups.length - 1] = [...current, one];
    else if (columns.slice(at).some(isValue)) groups.push([one]);
  });
  // "Năm | Quý": two columns state a period together.
  const most = role === 'period' ? 2 : 1;
  return groups.flatMap((group) =>
    group
      .toSorted((a, b) => b.score - a.score)
      .slice(0, most)
      .map(({ column }) => column),
  );
};

export const guessColumns = (
  sheet: SheetCells,
  headRow: number,
  names: Names,
  period: string,
): MappedColumn[] => {
  const lines = linesOf(sheet);
  const below = [...lines].filter(([row]) => row > headRow).slice(0, SAMPLES);
  const textsIn = (column: number): string[] =>
    below.flatMap(([, cells]) => cells.filter((cell) => cell.column === column).map(textOf)).filter(Boolean);
  const share = (column: number, isIt: (text: string) => boolean): number => {
    const texts = textsIn(column);
    return texts.length === 0 ? 0 : texts.filter(isIt).length / texts.length;
  };
  const isUnit = (text: string) => names.unit(text, null) !== null;
  const isMeasure = (column: number) => share(column, names.isMeasure) >= 0.5;
  const isIndicator = (text: string) => names.indicator(text) !== null;
  const heads = [...headersOf(lines, headRow)].sort(([a], [b]) => a - b);
  // "PHẦN THU" above the names and their figures is a caption.
  const captions = new Set(
    heads.flatMap(([, texts]) =>
      ['indicator', 'unit'].includes(roleOf(texts.at(-1) ?? '') ?? '') ? texts.slice(0, -1) : [],
    ),
  );
  const guessed = heads.map(([column, all]): MappedColumn & { score: number } => {
    const texts = all.filter((text, at) => all.indexOf(text) === at && !captions.has(text));
    const meaning = meaningOfHeaders(texts, names, period);
    const role = meaning?.role ?? 'ignore';
    // "Đơn vị" can mean the unit of measurement or the reporting unit; the cells below decide.
    if (role === 'unit' && share(column, isUnit) < 0.5) {
      // Unknown names stay a column of units, so that their figures are not given to another unit.
      const areNames = plainHeader(texts.at(-1) ?? '') !== 'don vi' || share(column, isName) >= 0.5;
      return { column, role: areNames && !isMeasure(column) ? 'unit' : 'measure', score: 0.5 };
    }
    const namesUnits = share(column, isUnit) > 0.5 || share(column, isPlaceName) > 0.5;
    if (role === 'indicator' && share(column, isIndicator) < 0.5 && namesUnits)
      return { column, role: 'unit', score: 0.5 };
    if (role === 'indicator') return { column, role, score: share(column, isIndicator) };
    if (role === 'ignore' && (share(column, isUnit) > 0.8 || share(column, isPlaceName) > 0.5))
      return { column, role: 'unit', score: 0.5 };
    if (role === 'ignore' && share(column, isIndicator) >= 0.5)
      return { column, role: 'indicator', score: 0.5 };
    return { column, role, ...meaning?.fixed, score: 1 };
  });
  // Next to a column that is explicitly the figure, columns of other years are usually comparison figures.
  const hasPlainValue = guessed.some(
    (one) => one.role === 'value' && !one.period && !one.unitId && !one.indicatorId,
  );
  // The user's selection applies to all figures, unless the file itself distinguishes results and estimates.
  const kinds = new Map(heads.map(([column, texts]) => [column, kindOfHeader(texts)]));
  const statedKinds = guessed.flatMap((one) => (one.role === 'value' ? (kinds.get(one.column) ?? []) : []));
  const areDistinguished = new Set(statedKinds).size > 1;
  const candidates = withoutParentUnits(guessed, new Map(heads));
  const labels = new Set(LABELS.flatMap((role) => labelColumns(candidates, role)));
  const withKind = (one: MappedColumn): MappedColumn => {
    const kind = areDistinguished && one.role === 'value' ? kinds.get(one.column) : null;
    return kind ? { ...one, kind } : one;
  };
  return guessed.map(({ score: _, ...one }): MappedColumn => {
    const isFixed = one.role === 'value' && (one.period || one.unitId || one.indicatorId);
    if (hasPlainValue && isFixed) return { column: one.column, role: 'ignore' };
    return LABELS.includes(one.role) && !labels.has(one.column)
      ? { column: one.column, role: 'ignore' }
      : withKind(one);
  });
};

/** Equal for files with the same header, whatever their year. */
export const signatureOf = (sheet: SheetCells, headRow: number): string =>
  createHash('sha256')
    .update(
      [...headersOf(linesOf(sheet), headRow)]
        .sort(([a], [b]) => a - b)
        .map(
          ([column, texts]) =>
            `${column} ${plainHeader(texts.join(' ')).replace(/\b(?:19|20)\d\d\b/g, 'year')}`,
        )
        .join('\n'),
    )
    .digest('hex');
