// Results that belong together share a sentence, and the table of targets reads without the resolution.
import { beforeAll, expect, it } from 'vitest';
import { contract as announcements } from '../../src/features/announcements/contract.ts';
import { listRuns, plainText } from '../../src/features/announcements/rules.ts';
import { openSharedApp } from '../harness/index.ts';
import { acceptAll, adoptTargets, composeDraft, must } from '../harness/read-documents.ts';

const { newWorld } = await openSharedApp();

const TARGETS = [
  'Tốc độ tăng trưởng GRDP khoảng 8%',
  'Tỷ trọng công nghiệp - xây dựng 40 - 41%',
  'Thu ngân sách nhà nước đạt trên 9.400 tỷ đồng',
  'Đón 1,9 triệu lượt khách du lịch',
  'Có thêm 6 xã đạt chuẩn nông thôn mới',
  'Tỷ lệ hộ nghèo giảm 1,5%',
];
const REVIEW = `Kết quả năm 2024
20/12/2024
Tốc độ tăng trưởng GRDP đạt 9,6%, gấp 1,35 lần bình quân cả nước (7,1%).
Trong cơ cấu kinh tế, nông nghiệp chiếm 22,4%; công nghiệp - xây dựng chiếm 41,6%; dịch vụ chiếm 32,1%; thuế chiếm 3,9%.
Quy mô GRDP đạt 98.400 tỷ đồng. Thu ngân sách nhà nước đạt 9.820 tỷ đồng; trong đó thu nội địa 8.610 tỷ đồng, riêng tiền sử dụng đất 1.240 tỷ đồng.
Tỉnh đón trên 2,3 triệu lượt khách du lịch.
Có 812 doanh nghiệp thành lập mới, tổng vốn đăng ký 7.350 tỷ đồng. Tỉnh thu hút 31 dự án FDI với 412 triệu USD.
Tỷ lệ hộ nghèo giảm 1,74%, còn 3,12%.`;

let text: string;
let live: string[];
let table: string[];

beforeAll(async () => {
  const world = await newWorld();
  await adoptTargets(world, TARGETS);
  await acceptAll(world, REVIEW);
  await acceptAll(world, 'Kinh tế năm 2024\n28/12/2024\nQuy mô GRDP đạt 98.400 tỷ đồng (3,9 tỷ USD).');
  const { id, content } = await composeDraft(world);
  const { picture } = must(await world.call('nga', announcements.previewAnnouncement, { id }));
  text = plainText(content);
  live = listRuns(content).flatMap((run) => (run.factId ? run.text : []));
  table = picture?.targets.map(({ name, plans }) => `${name.vi} | ${plans[0]?.text.vi}`) ?? [];
});

it.each([
  ['a count with its capital', /812 doanh nghiệp thành lập mới, tổng vốn đăng ký đạt 7\.350 tỷ đồng/],
  ['capital that was attracted, not spent', /31 dự án FDI, vốn đạt 412 triệu USD/],
  ['an amount with its dollars', /98\.400 tỷ đồng, tương đương 3,9 tỷ USD/],
  ['a fall with what is left', /giảm 1,74% \(bằng 116% kế hoạch\), còn 3,12%/],
  ['a multiple with its base', /bình quân cả nước \(7,1%\)/],
  [
    'all shares in one list',
    /22,4%[,;] công nghiệp - xây dựng 41,6% \(kế hoạch 40 - 41%\)[,;] dịch vụ 32,1%[,;] thuế 3,9%/,
  ],
  ['a part of a part as such', /8\.610 tỷ đồng; riêng (?:thu )?tiền sử dụng đất/],
  ['the share of a rough figure roughly', /khoảng 121% kế hoạch/],
])('states %s', (_, words) => expect(text).toMatch(words));

it('links the numbers of shared sentences to their sources', () =>
  expect(live).toEqual(expect.arrayContaining(['7.350 tỷ đồng', '3,9 tỷ USD', '121%', '7,1%'])));

it('names each target of the table as a quantity, with the bound of its plan', () =>
  expect(table).toEqual([
    'Tốc độ tăng trưởng GRDP | khoảng 8%',
    'Tỷ trọng công nghiệp - xây dựng | 40 – 41%',
    'Thu ngân sách nhà nước | trên 9.400 tỷ đồng',
    'Số lượt khách du lịch | 1,9 triệu lượt khách',
    'Số xã đạt chuẩn nông thôn mới tăng thêm | 6 xã',
    'Mức giảm tỷ lệ hộ nghèo | 1,5%',
  ]));

const draftOf = async (targets: readonly string[], ...reviews: string[]) => {
  const world = await newWorld();
  await adoptTargets(world, targets);
  for (const review of reviews) await acceptAll(world, `Kết quả năm 2024\n${review}`);
  const { id, content } = await composeDraft(world);
  const { picture } = must(await world.call('nga', announcements.previewAnnouncement, { id }));
  return {
    draft: plainText(content),
    live: listRuns(content).flatMap((run) => (run.factId ? run.text : [])),
    rows: picture?.targets ?? [],
  };
};

it.each([
  [
    'an addition with its total',
    'Có thêm 5 xã đạt chuẩn nông thôn mới',
    'Có thêm 7 xã đạt chuẩn nông thôn mới, nâng tổng số lên 64 xã.',
    /7 xã đạt chuẩn nông thôn mới \(bằng 140% kế hoạch\), nâng tổng số lên 64 xã/,
  ],
  [
    'a rate once, with its fall and its count',
    'Tỷ lệ hộ nghèo còn 4,2%',
    'Toàn tỉnh còn 9.410 hộ nghèo, chiếm 3,86%, giảm 1,27 điểm phần trăm so với năm 2023.',
    /3,86% \(kế hoạch 4,2%\), giảm 1,27 điểm phần trăm [^;]+; còn 9\.410 hộ nghèo\./,
  ],
  [
    'what a rank is among, and a fall of last year as one',
    'Tốc độ tăng trưởng GRDP đạt 8%',
    'Tốc độ tăng trưởng GRDP đạt 9,14% (cùng kỳ âm 1,6%), xếp thứ 11/63.',
    /; (?:cùng kỳ|năm 2023)[^,]* giảm 1,6%\), xếp thứ 11\/63 tỉnh, thành phố/,
  ],
  [
    'no plan as last year’s level',
    'Sản lượng lương thực đạt 27 vạn tấn',
    'Sản lượng lương thực đạt 26,4 vạn tấn, hụt so với mức 27 vạn tấn.',
    /26,4 vạn tấn[^.]*97,78% kế hoạch\)?\./,
  ],
])('states %s', async (_, target, review, words) =>
  expect((await draftOf([target], review)).draft).toMatch(words),
);

it('leaves a growth to its own target', async () => {
  const { draft } = await draftOf(
    ['Tổng giá trị sản xuất đạt 4.100 tỷ đồng', 'Tốc độ tăng giá trị sản xuất đạt 8,5%'],
    'Tổng giá trị sản xuất đạt 4.182 tỷ đồng, tăng 8,93% so với năm 2023.',
  );
  expect(draft.match(/8,93%/g)).toHaveLength(1);
});

it('leaves out a part that is many times its total', async () => {
  const { draft } = await draftOf(
    ['Đón 1,2 triệu lượt khách du lịch'],
    'Tỉnh đón 1,45 triệu lượt khách du lịch.',
    'Khách nội địa đạt 96 triệu lượt, tăng 2,4%.',
  );
  expect(draft).toContain('1,45 triệu');
  expect(draft).not.toContain('96 triệu');
});

it('keeps an exact amount that a later lower bound only rounds', async () => {
  const { draft } = await draftOf(
    ['Kim ngạch xuất khẩu đạt 12.000 triệu USD'],
    '17/12/2024\nKim ngạch xuất khẩu đạt hơn 12.436 triệu USD.',
    '28/12/2024\nKim ngạch xuất khẩu đạt hơn 12.400 triệu USD.',
  );
  expect(draft).toContain('12.436');
});

it('gives the table the unit of the document rather than four decimals, and names each addition of a list', async () => {
  const { rows } = await draftOf(
    ['Sản lượng lương thực đạt 27,5 vạn tấn', 'Có thêm 2 huyện, 14 xã đạt chuẩn nông thôn mới'],
    'Sản lượng lương thực đạt 281.437 tấn.',
  );
  expect(rows[0]?.result?.text.vi).toBe('281.437 tấn');
  expect(rows.at(-1)?.name.vi).toBe('Số xã đạt chuẩn nông thôn mới tăng thêm');
});

it('links both numbers of a count that a rate was computed from', async () => {
  const { live } = await draftOf(
    ['Tỷ lệ trường đạt chuẩn quốc gia đạt 75%'],
    'Toàn tỉnh có 312/400 trường đạt chuẩn quốc gia, đạt tỷ lệ 78%.',
  );
  expect(live).toEqual(expect.arrayContaining(['312', '400']));
});
