// Columns and rows that stand for places: "An Hòa | Bình Tân | Toàn huyện", "Tỉnh An Sơn | Cả nước".
import { isProvince } from '../../../kernel/provinces.ts';
import type { Column } from './heads.ts';
import { fold, isPlaceName, isProperName, isWhole } from './name-kinds.ts';
import type { Table } from './tables.ts';

const WHOLE_LEVEL =
  /^(?:(?:bình quân|trung bình)(?: chung)?(?: của| toàn)?|của|toàn|cả) (tỉnh|thành phố|huyện|thị xã|quận|xã|phường|nước)$/u;

/** "Toàn tỉnh" for "Bình quân của tỉnh". */
function levelIn(words: string): string | undefined {
  const level = WHOLE_LEVEL.exec(fold(words))?.[1];
  return level === 'nước' ? 'cả nước' : level && `toàn ${level}`;
}

/**
 * "Toàn tỉnh" is the total of the districts that are listed with it, and so the table's own figure. Beside another level,
 * or beside one place or result only, it is compared with them.
 */
const comparesLevels = (levels: readonly (string | undefined)[], others: number): boolean =>
  new Set(levels.filter((level) => level && level !== 'cả nước')).size > 1 || others === 1;

/** Names without their level are places where all columns are. */
export function placeBareNames(columns: readonly Column[]): Column[] {
  const values = columns.filter(({ role }) => role === 'value');
  const bare = values.filter(({ part }) => part !== undefined && isProperName(part));
  const placed = values.filter(({ place }) => place !== undefined);
  const areAllPlaces = values.every(
    (one) => bare.includes(one) || placed.includes(one) || isWhole(one.group || one.head),
  );
  const isListed =
    (areAllPlaces || values.some(({ isMerged }) => isMerged)) && bare.length + placed.length > 1;
  const others = values.filter(({ head }) => levelIn(head) === undefined);
  const isCompared =
    comparesLevels(
      values.map(({ head }) => levelIn(head)),
      others.filter((one) => bare.includes(one) || placed.includes(one)).length,
    ) || others.some(({ kind, part, place }) => kind === 'actual' && !part && !place);
  return columns.map((column) => {
    const { part = '', ...rest } = column;
    const level = isCompared && values.includes(column) ? levelIn(column.head) : undefined;
    if (level !== undefined) return { ...rest, place: column.place ?? level };
    const isPlace = isListed || isProvince(part) || (isCompared && areAllPlaces);
    return bare.includes(column) && isPlace ? { ...rest, place: part } : column;
  });
}

/** For the name of a row, the level that it stands for, where the rows compare levels. */
export function placeLevelRows({ rows, nameAt }: Table): (name: string) => string | undefined {
  const names = rows.map(({ cells }) => cells[nameAt]?.text ?? '');
  const levels = names.map(levelIn);
  const isCompared = comparesLevels(levels, names.filter(isPlaceName).length);
  const hasLocality = levels.some((level) => level && level !== 'cả nước');
  return (name) => {
    const level = levelIn(name);
    return isCompared || (hasLocality && level === 'cả nước') ? level : undefined;
  };
}
