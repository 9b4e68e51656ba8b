// Reads a .csv as one sheet of text cells. Delimiter and encoding are detected from the file unless a person has
// chosen them.
import { detectDelimiter, parseCsv } from 'hucre/csv';
import { MAX_SHEET_CELLS } from '../../limits.ts';
import { guardRead, PaperError } from '../../paper-error.ts';
import { decodeText } from '../decode-text.ts';
import { addressOf, CELLS_AT_ONCE, type SheetCell, type SheetPiece } from './cells.ts';

export type CsvLook = { delimiter: string; encoding: string };

/** What Excel takes as a word to itself, not as a line: "sep=;" at the beginning. */
const SEPARATOR = /^sep=(.)\r?\n/i;
const SAMPLE_LENGTH = 20_000;

/** The library judges by the first line with a delimiter, which can be a title; far more of another one outweigh it. */
const detect = (text: string): string => {
  const guessed = detectDelimiter(text);
  const unquoted = text.slice(0, SAMPLE_LENGTH).replace(/"[^"]*"/g, '');
  const count = (delimiter: string) => unquoted.split(delimiter).length - 1;
  return [';', '\t'].find((other) => count(other) > 3 * count(guessed) && count(other) > 20) ?? guessed;
};
const delimiterOf = (text: string): string => SEPARATOR.exec(text)?.[1] ?? detect(text);

export const openCsv = async (
  bytes: Uint8Array,
  said: Partial<CsvLook> = {},
): Promise<{ rows: string[][]; look: CsvLook; guessed: CsvLook }> => {
  const { text, encoding } = decodeText(bytes, said.encoding);
  const delimiter = said.delimiter ?? delimiterOf(text);
  const bare = said.encoding ? decodeText(bytes) : { text, encoding };
  const rows = await guardRead('csv', () => parseCsv(text.replace(SEPARATOR, ''), { delimiter }));
  return {
    rows: rows.map((line) => line.map((plain) => (plain === null ? '' : String(plain).normalize('NFC')))),
    look: { delimiter, encoding },
    guessed: { delimiter: delimiterOf(bare.text), encoding: bare.encoding },
  };
};

export function* csvPieces(rows: readonly (readonly string[])[], name: string): Generator<SheetPiece> {
  let cells: SheetCell[] = [];
  let count = 0;
  for (const [row, line] of rows.entries()) {
    for (const [column, value] of line.entries()) {
      if (value === '') continue;
      if (++count > MAX_SHEET_CELLS)
        throw new PaperError('too_many_cells', { format: 'csv', limit: MAX_SHEET_CELLS });
      cells.push({ address: addressOf(row, column), row, column, type: 'text', value });
    }
    if (cells.length < CELLS_AT_ONCE) continue;
    yield { of: name, cells };
    cells = [];
  }
  yield { of: name, cells };
  yield { sheet: { name, isHidden: false, merges: [] } };
}
