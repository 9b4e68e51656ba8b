// Columns for the units that were merged, and for the unit that they formed: "An Sơn (cũ) | Bình Hà (cũ) | Sau hợp nhất".
import { placeKey } from '../../../kernel/place-names.ts';
import { isProvince } from '../../../kernel/provinces.ts';
import {
  AFTER_MERGER,
  asFormer,
  BEFORE_MERGER,
  FORMER_MARK,
  MERGED_MARK,
  YEAR_OF_MERGERS,
} from '../lexicon/mergers.ts';
import type { Column } from './heads.ts';
import { isPlaceName, isProperName, withoutLevel } from './name-kinds.ts';
import type { Table } from './tables.ts';

const LEVEL = '(?:tỉnh|thành phố|huyện|xã|phường)';
const FORMER = new RegExp(`^(.+?)${FORMER_MARK}$`, 'iu');
const MERGED = new RegExp(`^(.+?)${MERGED_MARK}$`, 'iu');
const UNNAMED = new RegExp(`^(?:toàn )?(?:${LEVEL}|địa bàn|địa giới)$`, 'iu');
/** "[Thực hiện năm 2024] (tỉnh An Sơn cũ)", "[Năm 2024] của An Sơn (cũ)". */
const FRAMED = /^(.+?) (?:\((?:của )?([^()]{6,}(?:\([^()]+\))?)\)|của (.+))$/u;
const AFTER_FRAME = /^((?:.* )?(?:\d{4}|thực hiện|kế hoạch|TH|KH))(?: -)? (.+)$/iu;

const isName = (words: string): boolean =>
  (isPlaceName(words) || isProperName(words) || isProvince(words)) && !/[,+]| và /iu.test(words);

/** "An Sơn (cũ)" for "An Sơn cũ" and "An Sơn (trước sáp nhập)". */
export function readFormerUnit(words: string): string | undefined {
  const name = FORMER.exec(words)?.[1];
  return name !== undefined && (isName(name) || UNNAMED.test(name)) ? asFormer(name) : undefined;
}

/** "An Sơn" for "An Sơn (mới)". */
export function readMergedUnit(words: string): string | undefined {
  const name = MERGED.exec(words)?.[1] ?? /^(.+ \p{Lu}\S* \p{Lu}\S*) mới$/u.exec(words)?.[1];
  return name !== undefined && isName(name) ? name : undefined;
}

type Split = { rest: string; place?: string; isMerged?: boolean };

const WHOLE = new RegExp(
  `^(?:(?:(?:toàn )?${LEVEL}|tổng(?: số| cộng)?) )?\\(?${AFTER_MERGER}\\)?$|^(?:toàn )?${LEVEL} \\(?mới\\)?$`,
  'iu',
);

/** One level of a header, without the unit that it marks as former or merged. */
export function splitUnit(level: string): Split {
  if (!/cũ|mới|sáp nhập|hợp nhất|sắp xếp/iu.test(level)) return { rest: level };
  if (WHOLE.test(level)) return { rest: level, isMerged: true };
  const [, frame = '', bracketed, owner = bracketed ?? ''] = FRAMED.exec(level) ?? [];
  const [, opening = '', closing = ''] = AFTER_FRAME.exec(level) ?? [];
  for (const [rest = '', words = ''] of [
    ['', level],
    [frame, owner],
    [opening, closing],
  ]) {
    const former = readFormerUnit(words);
    if (former !== undefined) return { rest, place: former };
    const merged = readMergedUnit(words);
    if (merged !== undefined) return { rest, place: merged, isMerged: true };
  }
  return { rest: level };
}

const ENDS_WITH_TIME = new RegExp(`(?:^| )\\(?(?:(${BEFORE_MERGER})|(${AFTER_MERGER}))\\)?$`, 'iu');

const isBesideYear = (column: Column, columns: readonly Column[]): boolean =>
  column.period.rest === undefined &&
  columns.some(
    ({ group, kind, period }) =>
      group === column.group &&
      (kind === 'target') === (column.kind === 'target') &&
      period.rest === '' &&
      period.year === column.period.year,
  );

/** "Trước sáp nhập" and "Sau sáp nhập" are territories, unless they have dates or stand beside the whole year. */
export function settleMergerColumns(columns: readonly Column[]): Column[] {
  return columns.map((column) => {
    const [, before, time = before] = ENDS_WITH_TIME.exec(column.head) ?? [];
    if (column.role !== 'value' || column.place !== undefined || !(time || column.isMerged)) return column;
    const { part, ...rest } = column;
    if (column.period.rest) return { ...column, isMerged: false };
    if (isBesideYear(column, columns)) return { ...column, isMerged: false, part: part ?? time };
    if (part !== undefined && !WHOLE.test(part) && ENDS_WITH_TIME.exec(part)?.index !== 0) return column;
    return before ? { ...rest, place: asFormer('địa bàn') } : rest;
  });
}

const SUM_OF_UNITS = new RegExp(`(?:^| )(?:(?:tổng(?: số| cộng| hợp)?|cộng|chung) \\d|toàn) ${LEVEL}$`, 'iu');
const NAMES_LEVEL = new RegExp(`(?:^| )(${LEVEL})(?: |$)`, 'iu');
const levelIn = (words: string): string | undefined => NAMES_LEVEL.exec(words)?.[1]?.toLowerCase();

/** "Phường An Sơn" is a part of "tỉnh An Sơn", and no former one. */
const isSameName = (a: string, b: string): boolean =>
  placeKey(a) === placeKey(withoutLevel(b)) || [placeKey(a), placeKey(withoutLevel(a))].includes(placeKey(b));

/**
 * Beside the column of the merged unit, its bare name is the former unit that gave it the name.
 * `home`: the locality for which the table is read.
 */
export function markNamesakes(table: Table, home: string | undefined, year: number | null): Table {
  const isSinceMergers = (table.title.period.year ?? year ?? 0) >= YEAR_OF_MERGERS;
  const nameOfWhole = ({ place, isMerged, head }: Column): string | undefined => {
    if (place !== undefined) return isMerged ? place : undefined;
    const isSum = isMerged || (isSinceMergers && SUM_OF_UNITS.test(head));
    return isSum && [undefined, levelIn(home ?? '')].includes(levelIn(head)) ? home : undefined;
  };
  const columns = table.columns.map((column) => {
    const { place, kind, period } = column;
    if (place === undefined) return column;
    if (column.isMerged) return { ...column, isHome: home !== undefined && isSameName(place, home) };
    const isNamesake = table.columns
      .filter((other) => other.kind === kind && other.period.year === period.year)
      .map(nameOfWhole)
      .some((name) => name !== undefined && isSameName(place, name));
    return isNamesake ? { ...column, place: asFormer(place) } : column;
  });
  return { ...table, columns };
}
