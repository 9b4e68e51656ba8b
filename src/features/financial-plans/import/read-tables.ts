// The tables of an uploaded form, from a spreadsheet or from a Word, PDF or HTML file.
import { toPaperProblem } from '../../../formats/paper-problem.ts';
import {
  addressOf,
  type Paper,
  readSheets,
  type SheetCell,
  type SheetCells,
} from '../../../formats/read/index.ts';
import { readPaperInWorker } from '../../../formats/read/worker.ts';
import { invalidField } from '../../../kernel/problem.ts';
import type { Upload } from '../../../kernel/schemas.ts';
import { refuseSecrets } from '../../documents/index.ts';

export type Table = Pick<SheetCells, 'name' | 'isHidden' | 'cells' | 'merges'> & {
  /** The text above a table of a document, where title and unit are stated. */
  caption?: string;
};

const MAX_TABLES = 60;
const MAX_CELLS = 20_000;
const CAPTION_LENGTH = 400;

const tablesOf = ({ text, tables }: Paper): Table[] =>
  tables.map(({ rows, start }, at) => ({
    name: `Bảng ${at + 1}`,
    isHidden: false,
    merges: [],
    caption: text.slice(Math.max(tables[at - 1]?.end ?? 0, start - CAPTION_LENGTH), start),
    cells: rows.flatMap((texts, row) =>
      texts.flatMap((value, column): SheetCell[] =>
        value ? [{ address: addressOf(row, column), row, column, type: 'text', value }] : [],
      ),
    ),
  }));

const readFile = async ({ bytes, fileName }: Upload): Promise<Table[]> => {
  try {
    return /\.(docx?|pdf|html?)$/i.test(fileName)
      ? tablesOf(await readPaperInWorker(bytes, fileName))
      : await readSheets(bytes);
  } catch (error) {
    throw toPaperProblem(error);
  }
};

export const readTables = async (file: Upload): Promise<Table[]> => {
  const tables = await readFile(file);
  if (tables.length > MAX_TABLES || tables.reduce((sum, { cells }) => sum + cells.length, 0) > MAX_CELLS)
    throw invalidField('file', 'too_many_cells', {
      vi: `Tệp có hơn ${MAX_TABLES} bảng hoặc hơn 20.000 ô; hãy chỉ giữ lại các biểu của kế hoạch`,
      en: `The file has more than ${MAX_TABLES} tables or 20,000 cells; keep only the forms of the plan`,
    });
  for (const { caption = '', cells } of tables)
    refuseSecrets({ text: [caption, ...cells.slice(0, 30).map(({ value }) => value)].join('\n') });
  return tables;
};
