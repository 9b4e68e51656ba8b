// What a file would change in a plan, and everything in it that is left out or needs an answer.
import type { SheetCell } from '../../../formats/read/index.ts';
import { invalidField, type Words } from '../../../kernel/problem.ts';
import { type Choices, type FormPreview, listColumns, type PlanPeriod, type Value } from '../contract.ts';
import { isSameAmount, keyOf } from '../rules/figures.ts';
import { findLayout, type Layout } from './find-layout.ts';
import { findMoneyUnit } from './match-names.ts';
import { findDecimalMark, readCell } from './read-cell.ts';
import type { Table } from './read-tables.ts';
import { reconcile, type Stated } from './reconcile.ts';

const MAX_SHOWN = 60;

/** The unit of a cell is its own, else that of its line, of its column, or of its table. */
const readSheet = (sheet: Layout, chosenMark: Choices['decimalMark']) => {
  const sources = sheet.lines.flatMap((line) => line.sources.filter((cell) => cell !== undefined));
  const mark = findDecimalMark(sources) ?? chosenMark;
  return sheet.lines.flatMap(({ row, sources: cells, unitText }) =>
    sheet.columns.flatMap(({ column, head }, at) => {
      const cell = cells[at];
      if (!row || !column || !cell) return [];
      const unit =
        findMoneyUnit(unitText) ?? findMoneyUnit(/\(([^()]*)\)/.exec(head)?.[1] ?? '') ?? sheet.unit;
      const place = `${sheet.name.slice(0, 100)}!${cell.address}`;
      return [{ sheet, row, column, cell, place, reading: readCell(cell, { row, unit, mark }) }];
    }),
  );
};

type ReadCell = ReturnType<typeof readSheet>[number];

const toBadCell = ({ place, cell }: { place: string; cell: SheetCell }, message: Words) => ({
  place,
  text: cell.value.slice(0, MAX_SHOWN),
  message,
});

/** A figure that two places of the file state differently is held back. */
const collect = (cells: readonly ReadCell[]) => {
  const badCells = cells.flatMap((one) =>
    one.reading.kind === 'bad' ? [toBadCell(one, one.reading.message)] : [],
  );
  const values = cells.flatMap(({ reading, ...one }) =>
    reading.kind === 'value' ? [{ ...one, ...reading, isFormula: one.cell.type === 'formula' }] : [],
  );
  const stated: Stated[] = [];
  for (const [first, ...others] of Map.groupBy(values, keyOf).values()) {
    if (!first) continue;
    const differing = others.filter(({ value }) => !isSameAmount(value, first.value));
    if (differing.length === 0) stated.push(first);
    const message = {
      vi: `Khác với ô ${first.place} của cùng khoản và cột; hãy bỏ qua một trong hai dòng`,
      en: `Differs from ${first.place} for the same row and column; leave out one of the two lines`,
    };
    badCells.push(...differing.map((one) => toBadCell(one, message)));
  }
  return { stated, badCells };
};

const refuseUnknownColumns = (plan: PlanPeriod, choices: Choices): void => {
  const columns = listColumns(plan);
  const unknown = Object.values(choices.columns).find((column) => column && !columns.includes(column));
  if (unknown)
    throw invalidField('choices', 'bad_column', {
      vi: `Kế hoạch không có cột ${unknown}`,
      en: `The plan has no column ${unknown}`,
    });
};

export const previewForm = (
  plan: PlanPeriod,
  stored: readonly Value[],
  tables: readonly Table[],
  choices: Choices,
): FormPreview => {
  refuseUnknownColumns(plan, choices);
  const layouts = tables.map((table, at) =>
    table.isHidden ? null : findLayout(plan, table, String(at), choices),
  );
  const sheets = layouts.filter((layout) => layout !== null);
  if (sheets.length === 0)
    throw invalidField('file', 'no_form', {
      vi: 'Không thấy bảng nào có dòng của kế hoạch, như “Thu nội địa” hay “Chi thường xuyên”. Hãy dùng biểu mẫu của Nghị định 31/2017, hoặc tệp xuất từ trang này',
      en: 'No table has a row of the plan, such as “Thu nội địa” or “Chi thường xuyên”. Use a form of Decree 31/2017, or the workbook exported from this page',
    });
  const cells = sheets.flatMap((sheet) => readSheet(sheet, choices.decimalMark));
  const { stated, badCells } = collect(cells);
  return {
    sheets: sheets.map((sheet) => ({
      ...sheet,
      needsUnit: cells.some((one) => one.sheet === sheet && one.reading.kind === 'needs_unit'),
    })),
    skippedSheets: tables
      .filter(({ cells: own }, at) => !layouts[at] && own.length > 0)
      .map(({ name }) => name),
    ambiguous: cells.find(({ reading }) => reading.kind === 'needs_mark')?.cell.value ?? null,
    badCells,
    ...reconcile(plan, stored, stated, choices.totals),
  };
};
