// Other ways to write the range "7 - 7,5%".
import { decimal } from '../../../../kernel/decimal.ts';
import { NUMBER, UNIT } from './notation-parts.ts';
import type { Notation } from './synonym.ts';

const TOLERANCE = String.raw`(?:±|\+/-) ?(\d(?:,\d\d?)?) ?(?:điểm (?:%|phần trăm)|%)`;

function asRange([middle = '', bare, inBrackets = '']: readonly string[]): string {
  const [size, tolerance] = [decimal(middle.replace(',', '.')), (bare ?? inBrackets).replace(',', '.')];
  return `${size.minus(tolerance).toFixed()} - ${size.plus(tolerance).toFixed()}%`.replaceAll('.', ',');
}

export const RANGES: readonly Notation[] = [
  // "8,5% ± 0,5%", "4% (± 0,5 điểm %)"
  {
    pattern: String.raw`(?<![\d.,])(\d\d?(?:,\d\d?)?)%? ?(?:${TOLERANCE}|\(${TOLERANCE}\))`,
    usual: asRange,
  },
  // "(7 - 7,5)%"
  { pattern: String.raw`\((${NUMBER} ?- ?${NUMBER})\)(?= ?(?:${UNIT})(?![A-Za-zÀ-ỹ]))`, usual: '$1' },
  // "7 ÷ 7,5%", "7% ~ 7,5%"; after an amount, "~" means "about".
  { pattern: String.raw`(?:÷|~|--)(?<=\d%? ?(?:÷|~|--))(?= ?\d)`, usual: '-' },
];
