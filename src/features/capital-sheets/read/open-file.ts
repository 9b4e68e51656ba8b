// Parses an uploaded file into its tables of projects. Slow; runs before the transaction.
import { createHash } from 'node:crypto';
import { toPaperProblem } from '../../../formats/paper-problem.ts';
import { addressOf, type Paper, PaperError, type SheetCells } from '../../../formats/read/index.ts';
import { readPaperInWorker } from '../../../formats/read/worker.ts';
import { Problem, type Words } from '../../../kernel/problem.ts';
import type { Upload } from '../../../kernel/schemas.ts';
import { refuseSecretWords } from '../../documents/index.ts';
import { openTable } from '../../forms/index.ts';
import { MAX_ROWS } from '../contract.ts';
import { findTables, MAX_COLUMNS, type Table } from './find-tables.ts';

export type OpenFile = { hash: string; tables: Table[]; sheetsLeftOut: string[] };

const MAX_TABLES = 100;
const TITLE_LINES = 6;
const SELECTION = { head: 0, from: 0, rows: MAX_ROWS, rowLimit: MAX_ROWS, wholeSheet: '', table: null };

const refuse = (code: string, message: Words): Problem =>
  new Problem('unreadable_file', code, message, [{ field: 'file', code, message }]);

/** Each table of a document with the paragraphs before it, which have its title and unit. */
const toSheets = ({ text, tables }: Paper): SheetCells[] =>
  tables.map(({ start, rows: own }, at) => {
    const before = text.slice(tables[at - 1]?.end ?? 0, start).split('\n');
    const titles = before.filter((line) => line.trim() !== '').slice(-TITLE_LINES);
    const rows = [...titles.map((line) => [line]), ...own];
    const cells = rows.flatMap((line, row) =>
      line.flatMap((value, column) =>
        value === '' ? [] : { address: addressOf(row, column), row, column, type: 'text' as const, value },
      ),
    );
    const size = { filledRows: rows.length, rowCount: rows.length, columnCount: own[0]?.length ?? 0 };
    return { name: `Bảng ${at + 1}`, isHidden: false, cells, merges: [], ...size };
  });

const readAllSheets = async (file: Upload): Promise<SheetCells[]> => {
  try {
    const sheets = /\.docx?$/i.test(file.fileName)
      ? toSheets(await readPaperInWorker(file.bytes, file.fileName))
      : (await openTable(file, {}, SELECTION)).sheets;
    const count = sheets.reduce((sum, sheet) => sum + (sheet.isHidden ? 0 : sheet.filledRows), 0);
    if (count > MAX_ROWS) throw new PaperError('too_many_rows', { count, limit: MAX_ROWS });
    return sheets;
  } catch (error) {
    // The reader states its own, higher limits.
    const isLong = error instanceof Problem && ['too_many_rows', 'table_too_large'].includes(error.reason);
    if (!isLong) throw toPaperProblem(error);
    throw new Problem('too_large', 'too_many_rows', {
      vi: 'Tệp quá dài; mỗi lần nhận nhiều nhất 10.000 dòng và 500.000 ô. Hãy chia thành nhiều tệp',
      en: 'The file is too long; at most 10,000 rows and 500,000 cells are taken at once. Split it',
    });
  }
};

export const openFile = async (file: Upload): Promise<OpenFile> => {
  const sheets = await readAllSheets(file);
  const found = sheets.flatMap((sheet) => (sheet.isHidden ? [] : findTables(sheet)));
  const tables = found.filter(({ rows }) => rows.length > 0);
  if (tables.length === 0)
    throw refuse('no_table', {
      vi: 'Không thấy dòng dự án nào: cần đầu bảng có cột như “Danh mục dự án” hoặc “Tên công trình”, và các dự án bên dưới',
      en: 'No rows of projects: a header with a column such as “Danh mục dự án” is needed, and the projects below it',
    });
  if (tables.length > MAX_TABLES || tables.some(({ heads }) => heads.length > MAX_COLUMNS))
    throw refuse('too_wide', {
      vi: `Mỗi tệp nhận nhiều nhất ${MAX_TABLES} bảng, mỗi bảng ${MAX_COLUMNS} cột; hãy bỏ bớt phần không cần`,
      en: `A file can have ${MAX_TABLES} tables of ${MAX_COLUMNS} columns each; remove what is not needed`,
    });
  refuseSecretWords(tables.flatMap(({ above }) => above));
  return {
    hash: createHash('sha256').update(file.bytes).digest('hex'),
    tables,
    sheetsLeftOut: sheets
      .map(({ name }) => name)
      .filter((name) => !tables.some(({ sheet }) => sheet === name)),
  };
};
