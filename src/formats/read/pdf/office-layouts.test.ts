import { describe, expect, it } from 'vitest';
import {
  makePdf,
  type PageSpec,
  type Put,
  paragraph,
  type Stroke,
} from '../../../../test/papers/make-pdf.ts';
import { readPaper } from '../index.ts';
import { drawnBullet } from './bullets.ts';
import { dropLoneLinks, dropSideLinks } from './side-links.ts';

const read = async (...pages: PageSpec[]) => (await readPaper(makePdf(pages), 'a.pdf')).text.split(/\n+/);
const stack = (texts: string[], x: number, y: number): Put[] =>
  texts.map((text, i) => ({ x, y: y + i * 18, text }));

const LONG =
  'Các hợp tác xã đã mở rộng vùng trồng rau an toàn, ký thêm hợp đồng với bếp ăn của trường học và đưa sản lượng cả năm lên mức cao nhất từ trước đến nay, dù giá phân bón còn tăng.';

describe('paragraphs', () => {
  it('continue past the running header of a document of two pages', async () => {
    const head = { x: 85, y: 45, text: 'Tài liệu kỳ họp', size: 10 };
    const first = { texts: [head, ...paragraph(LONG, 740).slice(0, 2)] };
    expect(await read(first, { texts: [head, ...paragraph(LONG, 50).slice(2)] })).toEqual([LONG]);
  });

  it('end with each list item, also without punctuation', async () => {
    const items = ['1.1. Trồng mới 40 ha rừng', '1.2. Xây thêm 12 phòng học', '1.3. Kết nạp 30 đảng viên'];
    expect(await read({ texts: stack(items, 113, 120) })).toEqual(items);
  });

  it('keep their number before a wide tab', async () => {
    const items = ['Trồng trọt và chăn nuôi', 'Thương mại và dịch vụ'];
    const texts = [...stack(['1.', '2.'], 113, 120), ...stack(items, 158, 120)];
    expect(await read({ texts })).toEqual(items.map((item, i) => `${i + 1}. ${item}`));
  });

  it('get plain signs for those of a symbol font', async () => {
    const texts = stack(['\uf0b7Độ che phủ rừng \uf0b3 40%;', '\uf02d 12 thôn có nhà văn hóa.'], 113, 120);
    expect(await read({ texts })).toEqual(['- Độ che phủ rừng ≥ 40%;', '- 12 thôn có nhà văn hóa.']);
  });

  it.each([
    ['KẾT QUẢ THỰC HIỆN CÁC CHỈ TIÊU PHÁT TRIỂN KINH TẾ VÀ XÃ', 'HỘI NĂM 2031', ' '],
    ['Vùng rau an toàn của huyện Bình Hà có thêm nhiều bạn hàng', '12/01/2032', '\n'],
  ])('join a wrapped title, but not its date: %s', async (first, second, gap) => {
    const title = stack([first, second], 0, 120).map((put) => ({ ...put, x: 265 - put.text.length * 3 }));
    const lines = await read({ texts: [...title, ...paragraph(LONG, 180)] });
    expect(lines.join('\n')).toBe(`${first}${gap}${second}\n${LONG}`);
  });
});

describe('columns with a narrow gutter', () => {
  const SECOND =
    'Đàn bò của các xã vùng đồi tăng đều qua từng quý, nhờ người dân được vay vốn ưu đãi, chủ động trồng cỏ và tiêm phòng đúng lịch, nên không có ổ dịch nào xảy ra trong cả năm.';
  const column = (text: string, x: number) => paragraph(`${text} ${text}`, 120, 38, x, 0);

  it('are read one after the other', async () => {
    const texts = [...column(LONG, 60), ...column(SECOND, 60 + 38 * 6 + 14)];
    expect((await read({ texts })).join(' ')).toBe([LONG, LONG, SECOND, SECOND].join(' '));
  });

  it('keep a sentence whole that goes on in the second one', async () => {
    const lines = column(LONG, 60);
    const half = Math.ceil(lines.length / 2);
    const texts = lines.map((put, i) => (i < half ? put : { ...put, x: 302, y: put.y - half * 18 }));
    expect(await read({ texts })).toEqual([`${LONG} ${LONG}`]);
  });

  it('are not seen in a table', async () => {
    const names = Array.from(
      { length: 8 },
      (_, i) => `Diện tích rau an toàn của hợp tác xã ${'ABCDEGHK'[i]}`,
    );
    const cells = (text: string, x: number) => stack(Array(8).fill(text), x, 120);
    const texts = [...stack(names, 60, 120), ...cells('120', 304), ...cells('135', 340)];
    expect(await read({ texts })).toEqual(names.map((name) => `${name}\t120\t135`));
  });
});

describe('text that is added to a page', () => {
  it('is left out if it is a watermark', async () => {
    const mark = { x: 120, y: 160, text: 'BẢN NHÁP', size: 60 };
    expect(await read({ texts: [...paragraph(LONG, 120), mark] })).toEqual([LONG]);
  });

  it('is distinguished from a large title', async () => {
    const title = { x: 85, y: 90, text: 'MÙA RAU', size: 40 };
    expect(await read({ texts: [title, ...paragraph(LONG, 120)] })).toEqual([title.text, LONG]);
  });

  it.each([-7, 7])('fills the blanks of a letterhead from %i points away', async (shift) => {
    const texts = [
      { x: 85, y: 100, text: 'Số:      /BC-UBND' },
      { x: 300, y: 100, text: 'An Hòa, ngày     tháng 12 năm 2031' },
      { x: 121, y: 100 + shift, text: '214' },
      { x: 381, y: 100 + shift, text: '19' },
      ...paragraph(LONG, 180),
    ];
    expect(await read({ texts })).toEqual(['Số: 214/BC-UBND', 'An Hòa, ngày 19 tháng 12 năm 2031', LONG]);
  });
});

describe('tables', () => {
  const XS = [60, 240, 300, 360];
  const across = (y: number, xs = XS): Stroke[] =>
    xs.slice(1).map((x2, c) => ({ x1: xs[c] ?? 0, x2, y1: y, y2: y }));
  const table = (rows: string[], xs = XS) => ({
    texts: rows.flatMap((row, r) =>
      row.split('\t').map((text, c) => ({ x: (xs[c] ?? 0) + 4, y: 136 + r * 24, text })),
    ),
    lines: [
      ...['', ...rows].flatMap((_, r) => across(120 + r * 24, xs)),
      ...xs.map((x) => ({ x1: x, x2: x, y1: 120, y2: 120 + rows.length * 24 })),
    ],
  });
  const HEAD = 'Chỉ tiêu\tKế hoạch\tKết quả';
  const ROWS = ['Diện tích rau an toàn\t120\t135', 'Diện tích cây ăn quả\t300\t280'];

  it('join a row that breaks across pages', async () => {
    const lines = await read(table([HEAD, 'Diện tích rừng\t40\t42']), table(['trồng mới', ...ROWS]));
    expect(lines).toEqual([HEAD, 'Diện tích rừng trồng mới\t40\t42', ...ROWS]);
  });

  it.each(['Xã hội', 'b) Xã hội', 'trong đó:'])('keep the row "%s" that opens a page', async (name) => {
    expect(await read(table([HEAD, ...ROWS]), table([name, ...ROWS]))).toContain(`${name}\t\t`);
  });

  it('join a merged header that breaks across pages', async () => {
    const rest = ['\tKế hoạch\tKết quả', ...ROWS];
    const lines = await read(table(['Chỉ tiêu\tNăm 2031'], [60, 240, 360]), table(rest));
    expect(lines).toEqual(['Chỉ tiêu\tNăm 2031\t', ...rest]);
  });

  it('join the lower row of a header that breaks across pages', async () => {
    const head = table(['Chỉ tiêu\tNăm 2031', '\tKế hoạch\tƯớc']);
    expect(await read(head, table(['\t\tTH', ...ROWS]))).toContain('\tKế hoạch\tƯớc TH');
  });

  it('are read with lines between their rows only', async () => {
    const { texts } = table(['Chỉ tiêu\tCả năm 2031', '\tKế hoạch\tKết quả', ...ROWS]);
    const lines = [...across(144, XS.slice(1)), ...[168, 192, 216].flatMap((y) => across(y))];
    expect(await read({ texts, lines })).toEqual(['Chỉ tiêu\tCả năm 2031\t', HEAD, ...ROWS]);
  });

  it('join a header that breaks before a date', async () => {
    expect(await read(table([HEAD]), table(['\t\tđến 30-6', ...ROWS]))).toEqual([
      `${HEAD} đến 30-6`,
      ...ROWS,
    ]);
  });

  const WIDE = [60, 240, 380, 520];
  const readText = async (page: PageSpec) => (await readPaper(makePdf([page]), 'a.pdf')).text;
  const ruled = (rows: string[], edges: number[], down = 0) => ({
    texts: table(rows, WIDE).texts.map((put) => ({ ...put, y: put.y + down })),
    lines: edges.flatMap((r) => across(120 + down + r * 24, WIDE)),
  });

  it.each([
    ['below the header', 1, [1]],
    ['around the header', 1, [0, 1]],
    ['between the rows', 1, [1, 2]],
    ['around the header and at the bottom', 1, [0, 1, 3]],
    ['around the header and far below it', 5, [0, 1, 11]],
    ['around the header and the last row', 2, [0, 1, 4, 5]],
    ['below every second row', 2, [1, 3, 5]],
    ['at the bottom', 2, [5]],
  ])('stay whole with lines only %s', async (_, length, edges) => {
    const rows = [HEAD, ...Array.from({ length }, () => ROWS).flat()];
    expect(await readText(ruled(rows, edges))).toBe(rows.join('\n'));
  });

  it.each([
    [LONG.slice(0, 48), 90, [1, 2, 3]],
    [LONG.slice(0, 48), 60, [0, 1, 2, 3]],
    [LONG.slice(0, 60), 60, [1, 2]],
    ['Năm 2032', 60, [1, 2, 3]],
  ])('with equal columns are separated by "%s" at %i', async (text, x, edges) => {
    const rows = [HEAD, ...ROWS];
    const [a, b] = [ruled(rows, edges), ruled(rows, edges, 120)];
    const texts = [...a.texts, { x, y: 220, text }, ...b.texts];
    expect(await read({ texts, lines: [...a.lines, ...b.lines] })).toEqual([...rows, text.trim(), ...rows]);
  });

  it('continue past a row of merged cells', async () => {
    const rows = [HEAD, 'Các chỉ tiêu về trồng trọt và chăn nuôi\t\t', ...ROWS];
    expect(await readText(ruled(rows, [1, 2, 3, 4]))).toBe(rows.join('\n'));
  });

  it.each([
    ['Thu ngân sách\t\t320 tỷ đồng', 'thu nội địa\t\t200 tỷ đồng'],
    ['Thu ngân sách\t\ttrên 320 tỷ đồng', 'thu nội địa\t\tgần 200 tỷ đồng'],
    ['2030 (thực hiện)\tĐạt\tĐạt', '2031 (ước)\tĐạt\tVượt'],
    ['I\tThu ngân sách\tĐạt', '\tThu nội địa\t200 tỷ đồng'],
    ['Trồng rừng\tChưa giao\tChưa có', 'rừng sản xuất\t40 ha\t42 ha'],
  ])('keep the rows %j and %j apart at a page break', async (last, first) => {
    expect(await read(table([HEAD, last], WIDE), table([first], WIDE))).toEqual([HEAD, last, first]);
  });

  it('are read with borders of dots', async () => {
    const { texts, lines } = table([HEAD, ...ROWS]);
    const dots = lines.flatMap(({ x1, x2, y1, y2 }) =>
      Array.from({ length: (x2 - x1 + y2 - y1) / 2 }, (_, i) => {
        const [x, y] = x1 === x2 ? [x1, y1 + i * 2] : [x1 + i * 2, y1];
        return { x1: x, x2: x + 0.5, y1: y, y2: y + 0.5 };
      }),
    );
    expect(await read({ texts, lines: dots })).toEqual([HEAD, ...ROWS]);
  });
});

describe('printed web pages', () => {
  const glyph = (x: number, y: number, width = 6) => ({ text: 'a', x, y, width, size: 12 });

  it('lose an address that is set with a ligature', async () => {
    const address = { x: 25, y: 824, text: '\ufb01le:///D:/tin.html' };
    expect(await read({ texts: [...paragraph(LONG, 120), address] })).toEqual([LONG]);
  });

  it('get a marker for a dot beside a line only', () => {
    const dot = { x1: 50, x2: 54, y1: 94, y2: 98 };
    expect(drawnBullet(dot, glyph(62, 100))).toHaveLength(1);
    expect(drawnBullet(dot, glyph(62, 130))).toEqual([]);
  });

  it.each([
    ['on the baselines of its rows', [30], 0],
    ['centered beside its rows', [30, 200], 7],
  ])('keep a linked table column %s', (_, xs, shift) => {
    const ys = [100, 130, 160];
    const links = ys.map((y) => ({ x1: 420, x2: 560, y1: y - 11, y2: y + 3 }));
    const page = ys.flatMap((y) => [...xs.map((x) => glyph(x, y + shift)), glyph(420, y, 140)]);
    expect(dropSideLinks(page, links, 595)).toEqual(page);
  });

  it.each([
    ['Giá rau tăng mạnh.', 'Chợ đầu mối mở cửa từ tháng 3', 'Nông dân có lãi.', false],
    ['Huyện đã ban hành', 'Kế hoạch trồng 40 ha rau an toàn', 'Nông dân có lãi.', true],
    ['Giá rau tăng mạnh.', 'Kế hoạch trồng 40 ha rau an toàn', 'đã được duyệt.', true],
  ])('lose a link only where it is a paragraph: %s [%s] %s', (above, link, below, stays) => {
    const page = [above, link, below].flatMap((line, row) =>
      [...line].map((text, i) => ({ ...glyph(30 + i * 6, 100 + row * 20), text })),
    );
    const kept = dropLoneLinks(page, [{ x1: 30, x2: 30 + link.length * 6, y1: 109, y2: 123 }]);
    expect(kept.map(({ text }) => text).join('')).toBe(above + (stays ? link : '') + below);
  });

  it('lose a column of links, but no links within the lines of the article', () => {
    const ys = [100, 118, 136];
    const links = ys.map((y) => ({ x1: 420, x2: 560, y1: y - 11, y2: y + 3 }));
    const page = (width: number) => ys.flatMap((y) => [glyph(30, y - 4, width), glyph(420, y, 140)]);
    expect(dropSideLinks(page(370), links, 595).map(({ x }) => x)).toEqual([30, 30, 30]);
    expect(dropSideLinks(page(388), links, 595)).toHaveLength(6);
  });
});
