// A plan as one sheet in which every computed figure is a spreadsheet formula.
import { addressOf } from '../../formats/read/index.ts';
import { writeWorkbook } from '../../formats/write/index.ts';
import {
  depthOf,
  type FinancialPlan,
  isPercent,
  listColumns,
  listParts,
  nameColumn,
  namePlan,
  ROW_CODES,
  ROWS,
  type RowCode,
} from './contract.ts';
import { computeFigures, type Figures, type Formula, type Term } from './rules/figures.ts';

/** Title, two notes, a blank line and the header come first. */
const FIRST_ROW = 5;
const FIRST_COLUMN = 2;

const writeFormula = (formula: Formula, cellOf: (term: Term) => string): string | null => {
  const [first, second] = formula.terms.map(cellOf);
  if (formula.kind === 'law') return null;
  if (formula.kind === 'share') return `${first}*${second}/100`;
  if (formula.kind === 'ratio') return `${first}/${second}*100`;
  return formula.terms
    .map((term, at) => `${term.isSubtracted ? '-' : at > 0 ? '+' : ''}${cellOf(term)}`)
    .join('');
};

/** An empty total gets its formula too, so that the sheet can be filled in; it stays blank until then. */
const writeOpenTotal = (row: RowCode, column: string, cellOf: (term: Term) => string): string | null => {
  const cellsOf = (rows: RowCode[]) => rows.map((one) => cellOf({ row: one, column }));
  if (row === 'deficit') {
    const cells = cellsOf(['spending', 'local_revenue']);
    return `IF(COUNT(${cells.join(',')})=2,${cells.join('-')},"")`;
  }
  const parts = cellsOf(listParts(row)).join(',');
  return parts ? `IF(COUNT(${parts})>0,SUM(${parts}),"")` : null;
};

const listFormulas = ({ plan, figure }: Figures, row: RowCode): Record<string, string> => {
  const columns = listColumns(plan);
  const addressIn = (term: Term) =>
    addressOf(FIRST_ROW + ROW_CODES.indexOf(term.row), FIRST_COLUMN + columns.indexOf(term.column));
  // N() turns the "" of an empty total into zero.
  const cellOf = (term: Term) =>
    figure(term.row, term.column).value === null && listParts(term.row).length > 0
      ? `N(${addressIn(term)})`
      : addressIn(term);
  return Object.fromEntries(
    columns.flatMap((column) => {
      const { formula, value } = figure(row, column);
      const open = value === null ? writeOpenTotal(row, column, addressIn) : null;
      const text = formula ? writeFormula(formula, cellOf) : open;
      return text ? [[column, text]] : [];
    }),
  );
};

export const writePlanWorkbook = (plan: FinancialPlan): Promise<Uint8Array> => {
  const figures = computeFigures(plan, plan.values);
  const columns = listColumns(plan);
  const marks = `${plan.isDraft ? ', dự thảo' : ''}${plan.illustrative ? ', số liệu minh họa' : ''}`;
  return writeWorkbook([
    {
      name: 'Kế hoạch tài chính',
      title: namePlan(plan).vi,
      notes: [`Bản ${plan.shownVersion}${marks}`, 'Đơn vị: triệu đồng'],
      frozenColumns: 1,
      boldRows: new Set(ROW_CODES.flatMap((row, at) => (depthOf(row) === 0 && !isPercent(row) ? [at] : []))),
      columns: [
        { header: 'Nội dung', key: 'name', width: 46 },
        { header: 'Đơn vị tính', key: 'unit', width: 12 },
        ...columns.map((column) => ({
          header: nameColumn(plan, column).vi,
          key: column,
          format: 'decimal' as const,
          width: 17,
        })),
      ],
      rows: ROW_CODES.map((row) => ({
        name: '   '.repeat(depthOf(row)) + ROWS[row].name.vi,
        unit: isPercent(row) ? '%' : 'triệu đồng',
        ...Object.fromEntries(columns.map((column) => [column, figures.value(row, column)])),
      })),
      formulas: new Map(ROW_CODES.map((row, at) => [at, listFormulas(figures, row)])),
    },
  ]);
};
