// Values as people read them, and the values that a row accepts.
import { type DecimalString, decimal } from '../../../kernel/decimal.ts';
import { formatDecimal } from '../../../kernel/format.ts';
import { toBillions } from '../../../kernel/money.ts';
import type { Lang, Words } from '../../../kernel/problem.ts';
import { isPercent, ROWS, type RowCode } from '../contract/rows.ts';

/** Billion đồng without the unit; nine decimals are exact to the đồng. */
export const showAmount = (amount: DecimalString, lang: Lang, decimals = 1): string =>
  formatDecimal(toBillions(amount), lang, { decimals });

export const showPercent = (percent: DecimalString, lang: Lang, decimals = 1): string =>
  `${formatDecimal(percent, lang, { decimals })}%`;

export const showValue = (row: RowCode, value: DecimalString, lang: Lang, decimals = 1): string =>
  isPercent(row) ? showPercent(value, lang, Math.max(2, decimals)) : showAmount(value, lang, decimals);

/** In million đồng: several times the state budget of five years. Larger amounts are in a wrong unit. */
const MAX_AMOUNT = '100000000000';

export const findValueFault = (row: RowCode, value: DecimalString): Words | null => {
  const number = decimal(value);
  if (number.lt(0) && !ROWS[row].isSigned)
    return { vi: 'Khoản này không thể âm', en: 'This row cannot be negative' };
  if (isPercent(row))
    return number.lte(-100) || number.gt(1000)
      ? { vi: 'Tỷ lệ phải trên −100% và không quá 1.000%', en: 'A rate is above −100% and at most 1,000%' }
      : null;
  return number.abs().gt(MAX_AMOUNT)
    ? { vi: 'Số quá lớn; hãy xem lại đơn vị tính', en: 'The amount is too large; check its unit' }
    : null;
};
