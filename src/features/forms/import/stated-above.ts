// What a sheet states for all its figures: the period and the place in the lines above the header, else in its name.
import type { SheetCells } from '../../../formats/read/index.ts';
import { parsePeriod } from '../../../kernel/period.ts';
import { fold } from '../../../prose/read/tables/name-kinds.ts';
import { periodCode, periodIn } from '../../../prose/read/tables/periods.ts';
import { readTitle } from '../../../prose/read/tables/titles.ts';
import type { Mapping } from '../contract/import.ts';
import { textOf } from '../read-table.ts';
import { firstHeaderRow, linesOf } from './headers.ts';
import { isPlaceName, type Names } from './names.ts';

const MOST_LINES = 6;
/** A reference to a document, and the day it was signed. */
const NO_TITLE = /\([^()]*\)|(?:ban hành )?kèm theo.*|(?:^|,)[^,]*ngày\s.*/giu;

const PROVINCE = /(?:^|\s)(?:tỉnh|thành phố|tp)(?:\s|\.)/iu;

const linesAbove = (sheet: SheetCells, headRow: number): string[] => {
  const first = firstHeaderRow(linesOf(sheet), headRow);
  return sheet.cells
    .filter(({ row, type }) => row < first && type === 'text')
    .map((cell) => textOf(cell))
    .toReversed()
    .slice(0, MOST_LINES);
};

const YEARS = /(?<![\d.,])(?:19|20)\d\d(?![\d.,]*\d)/g;

/**
 * Null where a title names several years and the page's is none of them ("Thực hiện năm 2022, kế hoạch năm 2023"): the
 * person is asked which one the figures are of.
 */
const statedPeriod = (texts: readonly string[], page: string): string | null => {
  const year = page.slice(0, 4);
  let rest: string | undefined;
  for (const text of texts) {
    const bare = fold(text.replace(NO_TITLE, ' '));
    const found = periodIn(bare);
    const years = new Set(bare.match(YEARS));
    if (years.size > 1 && found.toYear === undefined) return years.has(year) ? page : null;
    rest ??= found.rest;
    if (found.year === undefined) continue;
    const code = periodCode({ ...found, ...(rest !== undefined && { rest }) });
    return (code && parsePeriod(code)?.code) || page;
  }
  return (rest !== undefined && parsePeriod(year + rest)?.code) || page;
};

/**
 * A unit named above the table is used where it is not the page's own or one that contains it, as in a letterhead. Null
 * for a place that is not among the units: its figures must not become those of another one.
 */
const statedUnit = (
  texts: readonly string[],
  sheetName: string,
  names: Names,
  unitId: string,
): string | null => {
  const bySheet = names.unit(sheetName, null);
  if (bySheet) return 'one' in bySheet ? bySheet.one.id : null;
  for (const text of texts) {
    const found = names.unitIn(text);
    if (found) return names.contains(found.id, unitId) ? unitId : found.id;
    if (isPlaceName(text) && !PROVINCE.test(text)) return null;
  }
  return unitId;
};

/** For a table that names its indicator only in the title: "Số hộ nghèo năm 2023". */
const statedIndicator = (subject: string | undefined, names: Names): string | null => {
  const found = subject === undefined ? null : names.indicator(subject);
  return found && 'one' in found ? found.one.id : null;
};

/** `isPlan`: the title announces plans, which are no reported figures. */
export const statedFor = (
  sheet: SheetCells,
  headRow: number,
  names: Names,
  page: { unitId: string; period: string },
): { of: Pick<Mapping['otherwise'], 'unitId' | 'period' | 'indicatorId'>; isPlan: boolean } => {
  const titles = linesAbove(sheet, headRow);
  const texts = [...titles, sheet.name];
  const { subject, kind } = readTitle(titles.toReversed());
  const of = {
    indicatorId: statedIndicator(subject, names),
    period: statedPeriod(texts, page.period),
    unitId: statedUnit(texts, sheet.name, names, page.unitId),
  };
  return { of, isPlan: kind === 'target' };
};
