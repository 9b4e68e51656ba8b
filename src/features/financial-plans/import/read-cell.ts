// One cell of a form as an amount in million đồng, or as a percentage.
import type { SheetCell } from '../../../formats/read/index.ts';
import { type DecimalString, decimal } from '../../../kernel/decimal.ts';
import { foldLabel, toHalfWidth } from '../../../kernel/folding.ts';
import { readTypedNumber } from '../../../kernel/format.ts';
import { readNoFigureSign } from '../../../kernel/no-figure-signs.ts';
import type { Words } from '../../../kernel/problem.ts';
import { isPercent, isTotal, MONEY_UNITS, type MoneyUnit, type RowCode } from '../contract.ts';
import { findValueFault } from '../rules/amounts.ts';
import { rounded } from '../rules/figures.ts';
import { findMoneyUnit } from './match-names.ts';

type DecimalMark = ',' | '.';

export type Reading =
  /** `step`: the value of the last digit written, by which a rounded total may differ from its parts. */
  | { kind: 'value'; value: DecimalString; step: DecimalString }
  | { kind: 'bad'; message: Words }
  | { kind: 'empty' | 'needs_unit' | 'needs_mark' };

const bad = (vi: string, en: string): Reading => ({ kind: 'bad', message: { vi, en } });

const isText = (cell: SheetCell): boolean => (cell.resultType ?? cell.type) === 'text';
/** One separator before exactly three digits: "4.960" and "4,960". */
const AMBIGUOUS = /^\D*[1-9]\d{0,2}([.,])\d{3}\D*$/;

const splitText = (text: string): [number: string, unit: string] => {
  const [, number = '', unit = ''] =
    /^([^\p{L}%]*)(.*)$/su.exec(toHalfWidth(text).trim().replace(/^'/, '')) ?? [];
  return [number.trim(), unit.trim()];
};

/** The mark that the unambiguous numbers among the texts agree on. */
export const findDecimalMark = (cells: readonly SheetCell[]): DecimalMark | null => {
  const marks = new Set(
    cells.filter(isText).flatMap(({ value }): DecimalMark[] => {
      const [number] = splitText(value);
      const used = number.replace(/[^.,]/g, '');
      if (!used || AMBIGUOUS.test(number) || !readTypedNumber(number).ok) return [];
      const isGrouping = used.length > 1 && new Set(used).size === 1;
      return [used.endsWith(',') === isGrouping ? '.' : ','];
    }),
  );
  return marks.size === 1 ? ([...marks][0] ?? null) : null;
};

type Setting = { row: RowCode; unit: MoneyUnit | null; mark: DecimalMark | null };

const toReading = (number: DecimalString, decimals: number, { row, unit }: Setting): Reading => {
  const factor = isPercent(row) ? '1' : unit && MONEY_UNITS[unit].millions;
  if (!factor) return { kind: 'needs_unit' };
  // The forms give prices as an index, such as 104 for inflation of 4%.
  const isIndex = row === 'cpi' && decimal(number).gte(80);
  const value = rounded(isIndex ? decimal(number).minus(100) : decimal(number).times(factor));
  const fault = findValueFault(row, value);
  if (fault) return { kind: 'bad', message: fault };
  return { kind: 'value', value, step: rounded(decimal(factor).div(decimal(10).pow(decimals))) };
};

const decimalsOf = (number: DecimalString): number => number.split('.')[1]?.length ?? 0;

const readText = (text: string, setting: Setting): Reading => {
  if (text.trim() === '' || readNoFigureSign(text)) return { kind: 'empty' };
  const [written, suffix] = splitText(text);
  if (written && /^e[-+]?\d+$/i.test(suffix))
    return bad(
      'Số viết ở dạng lũy thừa có thể đã mất chữ số; hãy gửi tệp .xlsx, hoặc định dạng ô là số',
      'A number with an exponent may have lost digits; send the .xlsx file, or format the cell as a number',
    );
  const unit = /^(ty|ti|trieu|nghin|ngan)? ?(dong|d|vnd)?$/.test(foldLabel(suffix))
    ? findMoneyUnit(`${suffix} đồng`)
    : null;
  const separator = AMBIGUOUS.exec(written)?.[1];
  const plain = separator && written.replace(separator, separator === setting.mark ? ',' : '');
  const read = readTypedNumber(plain || written);
  if (!read.ok) return bad('Không phải một con số', 'This is not a number');
  if (suffix && (isPercent(setting.row) ? suffix !== '%' : !unit))
    return bad(`“${suffix}” không phải đơn vị của khoản này`, `“${suffix}” is not a unit of this row`);
  if (separator && !setting.mark) return { kind: 'needs_mark' };
  return toReading(read.value, decimalsOf(read.value), suffix ? { ...setting, unit } : setting);
};

export const readCell = (cell: SheetCell, setting: Setting): Reading => {
  const type = cell.resultType ?? cell.type;
  if (type === 'text') return readText(cell.value, setting);
  // A total is computed from its parts, whether or not the file stores its result.
  if (type === 'formula' && isTotal(setting.row)) return { kind: 'empty' };
  if (type === 'formula')
    return bad(
      'Công thức chưa có kết quả; hãy mở tệp bằng Excel rồi lưu lại',
      'The formula has no result; open the file in Excel and save it',
    );
  if (type === 'error') return bad('Ô báo lỗi công thức', 'The cell shows a formula error');
  if (type === 'date')
    return bad('Excel đã đổi số này thành ngày', 'Excel has turned this number into a date');
  if (type !== 'number') return bad('Không phải một con số', 'This is not a number');
  if (cell.isPercent && !isPercent(setting.row))
    return bad(
      'Ô là tỷ lệ %, nhưng khoản này là số tiền',
      'The cell is a percentage, but the row is an amount',
    );
  const number = cell.isPercent ? rounded(decimal(cell.value).times(100)) : cell.value;
  return toReading(number, decimalsOf(number), setting);
};
