// Decides by the cells of a column what its header leaves open.
import { isGrown } from '../frame/bare-names.ts';
import { SECTOR_NAME } from '../lexicon/sectors.ts';
import { holdsFigure, isDay, isNoFigure, isUnit, readCell } from './cells.ts';
import { type Column, columnOf, isGenericHeader, kindIn, withoutFrame } from './heads.ts';
import { isSeason } from './level-names.ts';
import { settleMergerColumns } from './merged-units.ts';
import { fold, isPlaceName, isProperName, isWhole, withoutOffice } from './name-kinds.ts';
import { placeBareNames } from './places.ts';
import type { Row } from './tables.ts';

const ROWS_TO_JUDGE_BY = 60;

/** The cells of a column that hold anything. */
export const cellsIn = (rows: readonly Row[], c: number): string[] =>
  rows
    .slice(0, ROWS_TO_JUDGE_BY)
    .map(({ cells }) => cells[c]?.text ?? '')
    .filter((text) => !isNoFigure(text));

type Content = { figures: number; words: number };

function contentOf(rows: readonly Row[], c: number): Content {
  const cells = cellsIn(rows, c);
  const figures = cells.filter((text) => holdsFigure(text) || isDay(text)).length;
  return { figures, words: cells.length - figures };
}

const SECTOR = new RegExp(`^(?:${SECTOR_NAME}|thương mại|xây dựng)$`, 'iu');

/** Some offices capitalise every word: "Cà Phê". */
const isSubject = (text: string): boolean => isSeason(text) || SECTOR.test(text) || isGrown(fold(text));

/** "Đơn vị" also heads the names of places. */
const holdsPlaces = (rows: readonly Row[], c: number): boolean => {
  const texts = rows.slice(0, ROWS_TO_JUDGE_BY).flatMap(({ cells }) => cells[c]?.text || []);
  const isPlace = (text: string) =>
    isPlaceName(withoutOffice(text)) || (isProperName(text) && !isUnit(text) && !isSubject(text));
  return texts.length > 0 && texts.filter(isPlace).length > texts.length / 2;
};

const isPeriod = (text: string): boolean => isWhole(text) || withoutFrame(text.replace(/\(.*\)/, '')) === '';

const RESULT_OF_PLAN = /^(?:thực hiện|TH|kết quả) ?\/ ?(?:kế hoạch|KH|chỉ tiêu)(?: năm)?(?: \d{4})?$/iu;

const PLAN_THEN_RESULT = /^(?:kế hoạch|KH|chỉ tiêu) ?\/ ?(?:thực hiện|TH|kết quả)(?: năm)?(?: \d{4})?$/iu;

/** "Thực hiện/Kế hoạch" above "1.260/1.200", and "Đạt" above "105%" beside it. */
function withPlans(
  column: Column,
  c: number,
  rows: readonly Row[],
  columns: readonly Column[],
): Column | undefined {
  const { head, group, period } = column;
  const cells = cellsIn(rows, c);
  const holdsPlans = RESULT_OF_PLAN.test(head) ? 'last' : PLAN_THEN_RESULT.test(head) ? 'first' : undefined;
  if (holdsPlans && cells.every((text) => readCell(text)?.total !== undefined))
    return { role: 'value', head, group, period, kind: 'actual', holdsPlans };
  const isShare =
    fold(head) === 'đạt' &&
    cells.every((text) => text.endsWith('%')) &&
    columns.slice(0, c).some((other) => other.kind === 'actual' || RESULT_OF_PLAN.test(other.head));
  return isShare ? { role: 'comparison', head, group, period, comparison: 'plan', unit: '%' } : undefined;
}

const isResultColumn = ({ role, kind }: Column): boolean =>
  role === 'value' && (kind === 'actual' || kind === 'estimate');

/** "Đơn vị tính | Thực hiện | Kết quả (%)", "Cùng kỳ (%)": beside results in the units of their rows, these compare them. */
function asComparison(column: Column, c: number, columns: readonly Column[]): Column | undefined {
  const { role, head, group, unit, part, place, isPrior } = column;
  if (role !== 'value' || unit !== '%' || (part ?? place) !== undefined || column.kind === 'target')
    return undefined;
  const result = columns.slice(0, c).findLast(isResultColumn);
  if (result === undefined || result.unit !== undefined || !columns.some((one) => one.role === 'unit'))
    return undefined;
  return { role: 'comparison', head, group, period: {}, comparison: isPrior ? 'prior' : 'unsure', unit };
}

const ASSESSED =
  /^(?:đánh giá (?:thực hiện|kết quả)|kết quả đánh giá|tiến độ thực hiện|đánh giá(?= cả năm))/iu;

/** "Kế hoạch | Đánh giá cả năm" above amounts: a table without other results has them there. */
function asResults(
  column: Column,
  c: number,
  rows: readonly Row[],
  columns: readonly Column[],
): Column | undefined {
  if (!ASSESSED.test(column.head) || columns.some(isResultColumn) || column.head.includes('%'))
    return undefined;
  const cells = cellsIn(rows, c);
  const areAmounts = cells.every((text) => holdsFigure(text)) && cells.some((text) => !text.endsWith('%'));
  return areAmounts && columns.some(({ kind }) => kind === 'target')
    ? { ...columnOf([column.head.replace(ASSESSED, 'Thực hiện')]), head: column.head }
    : undefined;
}

/** Above figures, the same words count such organisations. */
const PARTY_UNITS =
  /^(?:tên )?(?:đảng (?:bộ|ủy)|chi(?:,)? (?:đảng )?bộ|tổ chức (?:cơ sở )?đảng)(?:, chi bộ| trực thuộc| cơ sở)?$/iu;

export function settleColumns(headed: readonly Column[], rows: readonly Row[]): Column[] {
  const content = headed.map((_, c) => contentOf(rows, c));
  const isWords = (c: number): boolean => content[c]!.words > content[c]!.figures;
  const columns = headed.map(
    (column, c): Column =>
      c < 2 && PARTY_UNITS.test(column.head) && isWords(c)
        ? { ...column, role: 'name', namesPlaces: true }
        : column,
  );
  const hasUnits = columns.some(({ role }) => role === 'unit');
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
    if (/^thời (?:gian|điểm)$/iu.test(column.head) && c < 2 && cellsIn(rows, c).every(isPeriod))
      return { ...column, role: 'period' };
    if (column.role === 'other' && c > 1 && !hasUnits && isWords(c) && cellsIn(rows, c).every(isUnit))
      return { ...column, role: 'unit' };
    if (column.role === 'value' && isWords(c)) return { ...column, role: 'other' };
    if (column.role === 'unit' && holdsPlaces(rows, c)) return { ...column, role: 'place' };
    if (/^(?:khu vực|vùng|)$/iu.test(column.head) && c < 2 && isWords(c) && holdsPlaces(rows, c))
      return { ...column, role: 'name', namesPlaces: true };
    return (
      withPlans(column, c, rows, columns) ??
      asComparison(column, c, columns) ??
      asResults(column, c, rows, columns) ??
      column
    );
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
    // Words behind the figures assess them.
    const firstValue = settled.findIndex(({ role }) => role === 'value');
    const isBehind = settled[unitAt]?.role === 'place' && unitAt < firstValue && firstValue < at;
    const nameAt = at < 0 || isBehind ? unitAt : at;
    // "Năm | Kế hoạch | Thực hiện": the rows are periods of what the title names
    const periodAt = settled.findIndex(({ role }) => role === 'period');
    if (nameAt < 0 && periodAt >= 0) settled[periodAt] = { ...settled[periodAt]!, role: 'name' };
    if (nameAt >= 0) settled[nameAt] = { ...settled[nameAt]!, role: 'name', namesPlaces: nameAt === unitAt };
  }
  for (const c of settled.keys())
    if (namesAgain(settled, rows, c)) settled[c] = { ...settled[c]!, role: 'name' };
  const kindAt = settled.findIndex(({ role }, c) => role === 'other' && isWords(c) && isKindColumn(rows, c));
  if (kindAt >= 0) settled[kindAt] = { ...settled[kindAt]!, role: 'kind' };
  return placeBareNames(settleMergerColumns(settled));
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
