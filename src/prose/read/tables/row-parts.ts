// A second column of words can say which part of its name a row has: "Lúa | Đông Xuân", "Lúa | Cả năm".
import { isFigureCell, isNoFigure } from './cells.ts';
import type { Column } from './heads.ts';
import { asSeason, isSeason } from './level-names.ts';
import { isWhole } from './name-kinds.ts';
import type { Row } from './tables.ts';

const LONGEST_PART = 40;
const ALL = /^(?:cả năm|các vụ|tất cả|chung các .*)$/iu;

/** Its cells are seasons, or are all that tells rows of one name apart. */
function holdsParts(rows: readonly Row[], nameAt: number, c: number): boolean {
  const pairs = rows
    .map(({ cells }) => [cells[nameAt]?.text ?? '', cells[c]?.text ?? ''] as const)
    .filter(([, part]) => !isNoFigure(part));
  if (pairs.some(([, part]) => part.length > LONGEST_PART || isFigureCell(part))) return false;
  if (pairs.some(([, part]) => isSeason(part))) return true;
  return pairs.some(([name, part], r) => {
    const [nameAbove, partAbove] = pairs[r - 1] ?? [];
    return partAbove !== undefined && partAbove !== part && (name === '' || name === nameAbove);
  });
}

export function markRowParts(columns: readonly Column[], rows: readonly Row[]): Column[] {
  const nameAt = columns.findIndex(({ role }) => role === 'name');
  const firstValue = columns.findIndex(({ role }) => role === 'value');
  const at = columns.findIndex(
    ({ role, head }, c) =>
      nameAt >= 0 &&
      c > nameAt &&
      c < firstValue &&
      head !== '' &&
      (role === 'other' || role === 'group') &&
      holdsParts(rows, nameAt, c),
  );
  return columns.map((column, c) => (c === at ? { ...column, role: 'part' } : column));
}

export function withRowPart(subject: string, part: string): string {
  if (subject === '' || isNoFigure(part) || isWhole(part) || ALL.test(part)) return subject;
  return isSeason(part) ? `${subject} ${asSeason(part)}` : `${subject}: ${part}`;
}
