// Tells apart columns that would otherwise have the same meaning, so that none replaces another.
import type { Line } from '../text/lines.ts';
import type { Column } from './heads.ts';
import { rateOf } from './level-names.ts';
import { fold } from './name-kinds.ts';

/**
 * "Huyện | Xã", "Xã | Chỉ tiêu", "Lĩnh vực | Chỉ tiêu": of several columns of names before the figures, one names the
 * row. The others give its place or only group it.
 */
export function chooseNameColumn(columns: readonly Column[]): Column[] {
  const firstValue = columns.findIndex(({ role }) => role === 'value');
  const names = columns.filter(({ role }, c) => role === 'name' && c < firstValue);
  const chosen =
    names.find(({ head }) => /^(?:tên )?chỉ tiêu$/iu.test(head)) ??
    names.find(({ namesPlaces }) => !namesPlaces) ??
    names.at(-1);
  const place = names.findLast((column) => column.namesPlaces && column !== chosen);
  return columns.map((column) =>
    column === chosen || !names.includes(column)
      ? column
      : { ...column, role: column === place ? 'place' : 'group' },
  );
}

/** A workbook indents a name by moving it to the next column, which has no header. */
export function markIndents(
  columns: readonly Column[],
  rows: readonly { cells: readonly Line[] }[],
): Column[] {
  const nameAt = columns.findIndex(({ role }) => role === 'name');
  const end = columns.findIndex(({ role, head }, c) => c > nameAt && (role !== 'other' || head !== ''));
  const isIndent = (c: number) =>
    nameAt >= 0 && c > nameAt && c < end && rows.some(({ cells }) => cells[c]?.text && !cells[nameAt]?.text);
  return columns.map((column, c) => (isIndent(c) ? { ...column, role: 'indent' } : column));
}

const MEASURE = /số lượng|giá trị|số tiền|thành tiền|t[ỷỉ] lệ/u;
const measureOf = ({ head, unit }: Column): string => `${MEASURE.exec(fold(head))?.[0] ?? ''}|${unit ?? ''}`;
const frameOf = ({ part, place, kind, period, isPrior, isRunning, relative, priceBasis }: Column): string =>
  JSON.stringify([part, place, kind, period, isPrior, isRunning, relative, priceBasis]);

/** "Số lượng | Tỷ lệ (%)", "Số lượng (tấn) | Giá trị (USD)": two measures of the same subject. */
export function separateMeasures(columns: readonly Column[]): Column[] {
  const frames = Map.groupBy(
    columns.filter(({ role }) => role === 'value'),
    frameOf,
  );
  const mixed = new Set([...frames.values()].filter((same) => new Set(same.map(measureOf)).size > 1).flat());
  return columns.map((column) => {
    if (!mixed.has(column)) return column;
    const { part } = column;
    const measure = measureOf(column);
    const isRate = part !== undefined && /^t[ỷỉ] lệ/u.test(measure);
    return {
      ...column,
      measure,
      ...(isRate && { part: rateOf(part) }),
    };
  });
}
