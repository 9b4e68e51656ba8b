import { describe, expect, it } from 'vitest';
import { makePdf, type PageSpec, paragraph, type Stroke } from '../../../../test/papers/make-pdf.ts';
import { readPaper } from '../index.ts';

const read = (pages: PageSpec[]) => readPaper(makePdf(pages), 'a.pdf');

const LONG =
  'Giá trị sản xuất công nghiệp tăng khá, một số ngành hàng chủ lực giữ được thị trường xuất khẩu, góp phần giải quyết việc làm cho lao động nông thôn trong giai đoạn 2021 - 2025.';
const OTHER =
  'Chăn nuôi phục hồi, đàn bò ổn định; người nuôi tôm công nghệ cao mở rộng thêm diện tích và áp dụng quy trình mới.';

it('joins wrapped lines and keeps paragraphs apart', async () => {
  const first = paragraph(LONG, 120);
  const paper = await read([{ texts: [...first, ...paragraph(OTHER, 120 + first.length * 18 + 8)] }]);
  expect(paper.text).toBe(`${LONG}\n\n${OTHER}`);
  expect(paper.pages).toBe(1);
});

it('reads two columns one after the other', async () => {
  const left = paragraph(LONG, 120, 30, 60, 0);
  const right = paragraph(OTHER, 120, 30, 330, 0);
  expect(
    (await read([{ texts: left.flatMap((line, i) => (right[i] ? [line, right[i]] : [line])) }])).text,
  ).toBe(`${LONG}\n\n${OTHER}`);
});

it('reads the halves of an official header left side first', async () => {
  const texts = [
    { x: 90, y: 70, text: 'TỈNH ỦY BẾN TRE' },
    { x: 330, y: 75, text: 'ĐẢNG CỘNG SẢN VIỆT NAM' },
    { x: 120, y: 88, text: '*' },
    { x: 100, y: 106, text: 'Số 05-BC/TU' },
    { x: 340, y: 106, text: 'Bến Tre, ngày 04 tháng 3 năm 2022' },
    { x: 260, y: 150, text: 'BÁO CÁO' },
    ...paragraph(LONG, 180),
  ];
  expect((await read([{ texts }])).text).toBe(
    `TỈNH ỦY BẾN TRE\n*\nSố 05-BC/TU\n\nĐẢNG CỘNG SẢN VIỆT NAM\nBến Tre, ngày 04 tháng 3 năm 2022\n\nBÁO CÁO\n\n${LONG}`,
  );
});

it('drops page numbers and running heads, and joins a sentence over a page break', async () => {
  const pages = [1, 2, 3].map(
    (page): PageSpec => ({
      texts: [
        { x: 230, y: 40, text: `Báo cáo năm 2021, trang ${page}` },
        ...(page === 1
          ? paragraph(LONG, 700).slice(0, 2)
          : page === 2
            ? paragraph(LONG, 100, 60, 85, 28).slice(2)
            : paragraph(OTHER, 100)),
        { x: 300, y: 815, text: String(page) },
      ],
    }),
  );
  expect((await read(pages)).text).toBe(`${LONG}\n\n${OTHER}`);
});

it('joins a title of two lines set in the middle, and leaves out a contents list', async () => {
  const middle = (text: string, y: number) => ({ x: 265 - text.length * 3, y, text });
  const texts = [
    middle('BÁO CÁO', 100),
    middle('kết quả thực hiện nhiệm vụ năm 2021', 118),
    middle('và phương hướng năm 2022', 136),
    { x: 85, y: 170, text: `I- KẾT QUẢ${'.'.repeat(50)} 2` },
    ...paragraph(LONG, 200),
  ];
  expect((await read([{ texts }])).text).toBe(
    `BÁO CÁO\n\nkết quả thực hiện nhiệm vụ năm 2021 và phương hướng năm 2022\n\n${LONG}`,
  );
});

it('keeps a line that stands at the same place on every page inside the margins', async () => {
  const page: PageSpec = { texts: [...paragraph(LONG, 84), { x: 300, y: 815, text: '5' }] };
  expect((await read([page, page, page])).text.split('hàng chủ lực')).toHaveLength(4);
});

describe('ruled tables', () => {
  const grid = (xs: number[], ys: number[]): Stroke[] => [
    ...xs.map((x) => ({ x1: x, x2: x, y1: ys[0] ?? 0, y2: ys.at(-1) ?? 0 })),
    ...ys.map((y) => ({ y1: y, y2: y, x1: xs[0] ?? 0, x2: xs.at(-1) ?? 0 })),
  ];
  const head = [
    { x: 64, y: 116, text: 'Chỉ tiêu' },
    { x: 204, y: 116, text: 'Đơn vị' },
    { x: 304, y: 116, text: 'Kế hoạch' },
  ];
  it('keep a cell of several lines together', async () => {
    const paper = await read([
      {
        lines: grid([60, 200, 300, 400], [100, 122, 162, 184]),
        texts: [
          ...head,
          { x: 64, y: 138, text: 'Sản lượng tôm' },
          { x: 64, y: 154, text: 'nước lợ' },
          { x: 204, y: 146, text: 'tấn' },
          { x: 304, y: 146, text: '92.500' },
          { x: 64, y: 178, text: 'Hộ nghèo' },
          { x: 204, y: 178, text: '%' },
          { x: 304, y: 178, text: '2,25' },
        ],
      },
    ]);
    expect(paper.tables[0]?.rows).toEqual([
      ['Chỉ tiêu', 'Đơn vị', 'Kế hoạch'],
      ['Sản lượng tôm nước lợ', 'tấn', '92.500'],
      ['Hộ nghèo', '%', '2,25'],
    ]);
  });
  it('go on over a page break without their repeated header', async () => {
    const page = (name: string, value: string): PageSpec => ({
      lines: grid([60, 200, 300, 400], [100, 122, 144]),
      texts: [
        ...head,
        { x: 64, y: 138, text: name },
        { x: 204, y: 138, text: 'xã' },
        { x: 304, y: 138, text: value },
      ],
    });
    const paper = await read([page('Nông thôn mới', '05'), page('Kiểu mẫu', '02')]);
    expect(paper.tables.map((table) => table.rows)).toEqual([
      [
        ['Chỉ tiêu', 'Đơn vị', 'Kế hoạch'],
        ['Nông thôn mới', 'xã', '05'],
        ['Kiểu mẫu', 'xã', '02'],
      ],
    ]);
  });
});

it('puts letters of a second font back into their words', async () => {
  const word = 'địa bàn tỉnh có nhiều chuyển biến tích cực';
  const plain = [...word].map((letter, i) => ({ letter, x: 85 + i * 6 }));
  const rare = /[ịỉềểự]/;
  const texts = [
    ...plain.filter(({ letter }) => !rare.test(letter)).map(({ letter, x }) => ({ x, y: 100, text: letter })),
    ...plain.filter(({ letter }) => rare.test(letter)).map(({ letter, x }) => ({ x, y: 100, text: letter })),
  ];
  expect((await read([{ texts }])).text).toBe(word);
});

describe('bad files', () => {
  const codeOf = (bytes: Uint8Array) =>
    readPaper(bytes, 'a.pdf').then(
      () => 'read',
      (error) => error.code,
    );
  it('each have their own error', async () => {
    expect(await codeOf(makePdf([{ texts: [] }, { texts: [{ x: 300, y: 815, text: '2' }] }]))).toBe(
      'scanned',
    );
    const lock = `/Encrypt << /Filter /Standard /V 2 /R 3 /Length 128 /P -44 /O <${'ab'.repeat(32)}> /U <${'cd'.repeat(32)}> >> /ID [<${'01'.repeat(16)}> <${'01'.repeat(16)}>]`;
    expect(await codeOf(makePdf([{ texts: paragraph(LONG, 100) }], lock))).toBe('encrypted');
    expect(await codeOf(Buffer.from('%PDF-1.7\nnothing of the kind'))).toBe('unreadable');
  });
});

it('reads lines that follow by their leading from the top down', async () => {
  const lines = ['Thu phí chợ đạt 12 tỷ đồng;', 'diện tích rừng đạt 300 ha;', 'đàn bò có 900 con.'];
  expect((await read([{ texts: [], flow: { x: 85, y: 120, leading: 18, lines } }])).text).toBe(
    lines.join(' '),
  );
});

it('leaves out the raised mark of a note, and keeps a power', async () => {
  const texts = [
    { x: 85, y: 120, text: 'Thu 45' },
    { x: 121.5, y: 115, text: '2', size: 7 },
    { x: 130, y: 120, text: 'tấn trên 9 km' },
    { x: 208.5, y: 115, text: '2', size: 7 },
  ];
  expect((await read([{ texts }])).text).toBe('Thu 45 tấn trên 9 km2');
});

it('drops what a browser printed in the margins of a single page', async () => {
  const texts = [
    { x: 25, y: 22, text: '09:20 26/12/31' },
    { x: 250, y: 22, text: 'Kinh tế năm 2030' },
    ...paragraph(LONG, 120),
    { x: 25, y: 824, text: 'https://bao.example/kinh-te/203012/bai-3121.html' },
    { x: 550, y: 824, text: '1/1' },
  ];
  expect((await read([{ texts }])).text).toBe(LONG);
});

describe('footnotes', () => {
  const small = (y: number, text: string) => ({ x: 85, y, text, size: 9 });
  const marked = (y: number, text: string, mark: string) => [
    { x: 113, y, text },
    { x: 113 + text.length * 6, y: y - 4, text: mark, size: 7 },
  ];

  it('follow the paragraph that refers to them, and split no sentence', async () => {
    const lines = paragraph(LONG, 660);
    const { text } = await read([
      {
        texts: [
          ...marked(620, 'Lương thực tăng khá.', '12'),
          ...lines.slice(0, 2),
          small(730, '12 Lúa đạt 900 tấn; ngô đạt'),
        ],
      },
      { texts: [...paragraph(LONG, 100, 60, 85, 28).slice(2), small(730, '40 tấn.')] },
    ]);
    expect(text.split('\n\n')).toEqual([
      'Lương thực tăng khá.',
      '[12] Lúa đạt 900 tấn; ngô đạt 40 tấn.',
      LONG,
    ]);
  });

  it('are not taken from small lines that nothing refers to', async () => {
    const texts = [...marked(620, 'Lương thực tăng khá.', '3'), small(730, '12 xã đã báo cáo đúng hạn.')];
    expect((await read([{ texts }])).text).toBe('Lương thực tăng khá.\n\n12 xã đã báo cáo đúng hạn.');
  });
});

it.each(['OCOP.', 'USD…', 'OCOP,…'])('joins a last line that holds only %s', async (last) => {
  const [first, second] = paragraph(LONG, 120);
  const texts = [first, second, { x: 85, y: 156, text: last }].flatMap((line) => line ?? []);
  expect((await read([{ texts }])).text).toBe(`${first?.text} ${second?.text} ${last}`);
});
