// A table described once and written for Word, where it is rounded, and for Excel, where it is exact.
import type { Sheet, SheetColumn, TableBlock } from '../../../formats/write/index.ts';
import { formatDecimal } from '../../../kernel/format.ts';
import { formatBillions } from '../../../kernel/money.ts';
import { percent } from './phrases.ts';

export type Column = {
  header: string;
  kind: 'number' | 'text' | 'amount' | 'rate' | 'points';
  width: number;
};
export type Row = { cells: (string | null)[]; style?: 'bold' | 'italic' };
export type Table = { title: string; sheetName: string; columns: Column[]; rows: Row[] };

const hasAmounts = ({ columns }: Table): boolean => columns.some(({ kind }) => kind === 'amount');

export const toWordTable = (table: Table, unit: 'billions' | 'millions'): TableBlock => {
  const print = ({ kind }: Column, value: string | null): string => {
    if (value === null) return kind === 'rate' ? '-' : '';
    if (kind === 'rate') return percent(value, { fixed: true });
    if (kind === 'points') return formatDecimal(value, 'vi', { decimals: 1, fixed: true });
    if (kind !== 'amount') return value;
    return unit === 'billions' ? formatBillions(value) : formatDecimal(value, 'vi', { decimals: 0 });
  };
  return {
    kind: 'table',
    ...(unit === 'billions' && { caption: table.title }),
    ...(hasAmounts(table) && { unitNote: `Đơn vị tính: ${unit === 'billions' ? 'tỷ' : 'triệu'} đồng` }),
    columns: table.columns.map(({ header, kind, width }) => ({
      header,
      width,
      align: kind === 'text' ? 'left' : kind === 'number' ? 'center' : 'right',
    })),
    rows: table.rows.map(({ cells, style }) =>
      table.columns.map((column, at) => {
        const text = at < cells.length ? print(column, cells[at] ?? null) : '';
        return style ? { text, [style]: true } : text;
      }),
    ),
  };
};

const FORMATS: Record<Column['kind'], Pick<SheetColumn, 'format' | 'decimals'>> = {
  number: { format: 'text' },
  text: { format: 'text' },
  amount: { format: 'decimal', decimals: 0 },
  rate: { format: 'percent', decimals: 1 },
  points: { format: 'decimal', decimals: 1 },
};

export const toSheet = (table: Table, notes: readonly string[]): Sheet => ({
  name: table.sheetName,
  title: table.title,
  notes: [...notes, ...(hasAmounts(table) ? ['Đơn vị tính: triệu đồng'] : [])],
  columns: table.columns.map(({ header, kind, width }, at) => ({
    header,
    // The header row has room for two lines.
    width: Math.max(width, Math.ceil(header.length / 2) + 5),
    key: String(at),
    ...FORMATS[kind],
  })),
  rows: table.rows.map(({ cells }) => Object.fromEntries(cells.entries())),
  boldRows: new Set(table.rows.flatMap(({ style }, at) => (style === 'bold' ? at : []))),
});
