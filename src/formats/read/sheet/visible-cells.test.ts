import { writeXlsx } from 'hucre/xlsx';
import { expect, it } from 'vitest';
import { readPaper } from '../index.ts';

type Layout = { hiddenRows?: number[]; hiddenColumns?: number[]; merges?: string[] };

const read = async (lines: string[], { hiddenRows = [], hiddenColumns = [], merges = [] }: Layout) => {
  const rows = lines.map((line) => line.split('|').map((text) => text || null));
  const columns = rows[0]?.map((_, at) => ({ hidden: hiddenColumns.includes(at) }));
  const rowDefs = new Map(hiddenRows.map((at) => [at, { hidden: true }]));
  const bytes = await writeXlsx({ sheets: [{ name: 'Biểu 1', rows, columns, rowDefs, merges }] });
  const { text, notes } = await readPaper(bytes, 'a.xlsx');
  return { lines: text.replaceAll('\t', '|').split('\n'), notes };
};

it('leaves out hidden rows and columns, and counts them in a note', async () =>
  expect(
    await read(['Tên|Ước|Ước', 'Lúa|50|41', 'Ngô|20|18', 'Sắn|9|7'], {
      hiddenRows: [2, 3],
      hiddenColumns: [2],
    }),
  ).toEqual({
    lines: ['Tên|Ước', 'Lúa|50'],
    notes: [{ code: 'hidden_cells_left_out', name: 'Biểu 1', rows: 2, columns: 1 }],
  }));

it('keeps the text of a merged area that begins in a hidden column', async () =>
  expect(
    await read(['Kết quả|||', 'Mã|Tên|Năm 2026|', '||9 tháng|Cả năm', 'a|Lúa|41|50'], {
      hiddenColumns: [0, 2],
      merges: ['A1:D1', 'C2:D2'],
    }),
  ).toEqual({
    lines: ['Kết quả|', 'Tên|Năm 2026', '|Cả năm', 'Lúa|50'],
    notes: [{ code: 'hidden_cells_left_out', name: 'Biểu 1', rows: 0, columns: 2 }],
  }));

it('keeps the name of a merged area that begins in a hidden row', async () => {
  const { lines } = await read(['Tên|Vụ|Tấn', 'Lúa|Xuân|30', '|Mùa|20', '|Đông|5'], {
    hiddenRows: [1],
    merges: ['A2:A4'],
  });
  expect(lines).toEqual(['Tên|Vụ|Tấn', 'Lúa|Mùa|20', 'Lúa|Đông|5']);
});

it('does not show a hidden title', async () => {
  const { lines } = await read(['Năm 2019|', 'Tên|Tấn', 'Lúa|50'], { hiddenRows: [0], merges: ['A1:B1'] });
  expect(lines).toEqual(['Tên|Tấn', 'Lúa|50']);
});
