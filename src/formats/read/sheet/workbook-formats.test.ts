// One workbook written by XlsxWriter with shared and with inline strings, and saved by LibreOffice as .xls and .ods.
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { readXls } from 'hucre';
import { describe, expect, it } from 'vitest';
import { PaperError, readPaper, readSheets } from '../index.ts';
import { RECORD } from './xls-records.ts';

const load = (name: string): Buffer =>
  readFileSync(new URL(`../../../../test/papers/workbooks/${name}`, import.meta.url));

describe.each(['formats.xlsx', 'formats-inline.xlsx', 'formats.xls', 'formats.ods'])('%s', (name) => {
  it('has the figures that a spreadsheet shows', async () => {
    const { tables, notes } = await readPaper(load(name), name);
    expect(tables[0]?.rows.slice(2, 8).map((row) => row[2])).toEqual([
      '27,4',
      '86,4%',
      '-2,35',
      '6,7',
      '318',
      '03/05/2025',
    ]);
    expect(notes).toEqual([
      { code: 'hidden_sheet_left_out', name: 'Nháp' },
      { code: 'hidden_cells_left_out', name: 'Chợ', rows: 1, columns: 1 },
    ]);
  });

  it('keeps merged areas, hidden cells, errors and long texts', async () => {
    const [sheet, draft] = await readSheets(load(name));
    expect(sheet?.merges).toEqual(['A1:C1']);
    expect(sheet?.cells.filter((cell) => cell.isHidden).map((cell) => cell.address)).toEqual([
      'D2',
      'A9',
      'B9',
      'C9',
    ]);
    expect(sheet?.cells.at(-1)).toMatchObject({ type: 'formula', resultType: 'error', value: '#DIV/0!' });
    expect(draft?.cells.map((cell) => cell.value)).toEqual(['Chợ nổi. '.repeat(600), 'Hết']);
  });
});

describe('an .xls', () => {
  it('has the same texts as in another reader', async () => {
    const [sheet] = await readSheets(load('formats.xls'));
    const { sheets } = await readXls(load('formats.xls'));
    expect(sheet?.cells.filter((cell) => cell.column === 0).map((cell) => cell.value)).toEqual(
      sheets[0]?.rows.map((row) => row[0]),
    );
  });

  it.each([
    ['encrypted', 20, RECORD.password],
    ['old_xls', 4, 0x500],
  ])('is refused as %s', async (code, offset, value) => {
    const bytes = load('formats.xls');
    const firstRecord = bytes.indexOf(Buffer.from('090810000006', 'hex'));
    bytes.writeUInt16LE(value, firstRecord + offset);
    await expect(readPaper(bytes, 'a.xls')).rejects.toMatchObject({ code });
  });

  it('is refused when cut off', async () => {
    await expect(readSheets(load('formats.xls').subarray(0, 9000))).rejects.toMatchObject({
      code: 'old_xls',
    });
  });

  it('is read or refused, whichever bytes are damaged', async () => {
    const original = load('formats.xls');
    const changes = fc.array(fc.tuple(fc.nat(original.length - 1), fc.nat(255)), { minLength: 10 });
    await fc.assert(
      fc.property(changes, async (list) => {
        const bytes = new Uint8Array(original);
        for (const [at, byte] of list) bytes[at] = byte;
        await readPaper(bytes, 'a.xls').catch((error) => expect(error).toBeInstanceOf(PaperError));
      }),
      { seed: 97, numRuns: 300 },
    );
  });
});
