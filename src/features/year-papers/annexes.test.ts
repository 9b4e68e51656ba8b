// A resolution whose targets are in separate files, each headed "Kèm theo Nghị quyết số …".
import { describe, expect, it } from 'vitest';
import { openSharedApp } from '../../../test/harness/index.ts';
import { must } from '../../../test/harness/read-documents.ts';
import { startReading } from '../../../test/harness/reading.ts';
import type { World } from '../../../test/harness/world.ts';
import { contract as documents } from '../documents/contract.ts';
import { contract as readings } from '../readings/contract.ts';
import { contract as resolutions } from '../resolutions/contract.ts';
import { contract } from './contract.ts';

const { newWorld } = await openSharedApp();

/** Name, unit, result of 2023, plan of 2024. */
const ROWS = [
  ['Thu ngân sách nhà nước', 'Tỷ đồng', '390', '420'],
  ['Sản lượng lương thực có hạt', 'Tấn', '41.300', '42.000'],
  ['Thu nhập bình quân đầu người', 'Triệu đồng', '58', '64'],
  ['Tỷ lệ hộ nghèo', '%', '2,6', '2,1'],
  ['Tỷ lệ hộ cận nghèo', '%', '2,9', '2,4'],
  ['Kết nạp đảng viên mới', 'Đảng viên', '310', '400'],
];
const CITED = '(Kèm theo Nghị quyết số 05-NQ/TU ngày 22/12/2023 của Tỉnh ủy)';
const TITLE = 'về phương hướng, nhiệm vụ năm 2024';

const resolution = (list = '', number = '05') => `TỈNH ỦY BẾN TRE
Số: ${number}-NQ/TU
Bến Tre, ngày 22 tháng 12 năm 2023
NGHỊ QUYẾT
${TITLE}
I. CÁC CHỈ TIÊU CHỦ YẾU
${list}Các chỉ tiêu theo phụ lục kèm theo.
II. TỔ CHỨC THỰC HIỆN
Ủy ban nhân dân tỉnh tổ chức thực hiện Nghị quyết.`;

const table = (head: string[], columns: string, rows: string[][]) =>
  [
    ...head,
    `TT\tChỉ tiêu\tĐơn vị tính\t${columns}`,
    ...rows.map((row, i) => [i + 1, ...row].join('\t')),
  ].join('\n');
const annex = (rows = ROWS, cited = CITED) =>
  table(
    ['PHỤ LỤC', 'CÁC CHỈ TIÊU CHỦ YẾU NĂM 2024', cited],
    'Ước thực hiện năm 2023\tKế hoạch năm 2024',
    rows,
  );
const BUDGET = table(
  ['Phụ lục II', 'DỰ TOÁN THU, CHI NGÂN SÁCH NĂM 2024', CITED],
  'Dự toán năm 2024',
  ['Thuế ngoài quốc doanh', 'Lệ phí trước bạ', 'Thu tiền sử dụng đất', 'Chi đầu tư', 'Chi thường xuyên'].map(
    (name, i) => [name, 'Tỷ đồng', String(51 + i * 7)],
  ),
);

const list = async (world: World) => must(await world.call('nga', contract.listYearPapers, { year: 2024 }));

const upload = async (texts: string[], existing?: World) => {
  const world = existing ?? (await newWorld());
  for (const text of texts) await startReading(world, text);
  return world;
};

const save = async (world: World, adoptedOn: string | null = '2023-12-22') => {
  const papers = (await list(world)).papers
    .filter(({ status }) => status === 'draft')
    .map(({ readingId, revision }) => ({ readingId, expectedRevision: revision }));
  const input = { year: 2024, papers, ...(adoptedOn && { adoptedOn }) };
  const saved = must(await world.call('nga', contract.saveYearPapers, input));
  expect(saved.papers.flatMap(({ problem }) => problem ?? [])).toEqual([]);
  return saved;
};

const listPlans = async (world: World) => (await list(world)).columns.map(({ plans }) => plans[0]?.value);
const PLANS = ['420', '42000', '64', '2.1', '2.4', '400'];

it('files a resolution without figures under the year of its title', async () => {
  expect((await list(await upload([resolution()]))).years).toEqual([{ year: 2024, drafts: 1 }]);
});

describe('the annexes of a resolution', () => {
  const IN_TEXT =
    '1. Thu ngân sách nhà nước đạt 420 tỷ đồng.\n2. Sản lượng lương thực có hạt đạt 42.000 tấn.\n';
  const BLANK = '(Kèm theo Nghị quyết số    -NQ/TU ngày   /12/2023 của Tỉnh ủy)';

  it.each([
    ['follow its text', [resolution(), annex()]],
    ['precede its text', [annex(), resolution()]],
    ['are two files', [annex(ROWS.slice(0, 4)), resolution(), annex(ROWS.slice(4))]],
    ['include the budget', [BUDGET, resolution(), annex()]],
    ['continue the list in its text', [resolution(IN_TEXT), annex(ROWS.slice(2))]],
    ['repeat the list in its text', [annex(), resolution(IN_TEXT)]],
    ['leave its number blank', [annex(ROWS, BLANK), resolution()]],
  ])('give it their targets where they %s', async (_, texts) => {
    const world = await upload(texts);
    const before = await list(world);
    expect(before).toMatchObject({ years: [{ year: 2024 }], questions: [], total: { targets: 6 } });
    expect(await listPlans(world)).toEqual(PLANS);
    const saved = await save(world);
    expect(saved).toMatchObject({ resolution: { status: 'adopted' }, targets: 6, waiting: 0 });
    expect(await listPlans(world)).toEqual(PLANS);
    const [id = '', ...others] = new Set(saved.papers.map(({ documentId }) => documentId ?? ''));
    expect([saved.papers.length, others]).toEqual([texts.length, []]);
    expect(must(await world.call('nga', documents.getDocument, { id }))).toMatchObject({
      symbol: '05-NQ/TU',
      title: TITLE,
    });
    const adopted = await world.call('nga', resolutions.getResolution, { id: saved.resolution?.id ?? '' });
    expect(must(adopted).title).toBe(TITLE);
  });

  it('are registered under its number where its text is missing', async () => {
    const world = await upload([annex()]);
    const id = (await save(world)).papers[0]?.documentId ?? '';
    expect(must(await world.call('nga', documents.getDocument, { id }))).toMatchObject({
      type: 'nghi_quyet',
      symbol: '05-NQ/TU',
      issuedOn: '2023-12-22',
    });
  });

  it('are not joined with those of another resolution', async () => {
    const other = annex(ROWS.slice(5), CITED.replace('05', '06'));
    expect(await listPlans(await upload([other, resolution(), annex(ROWS.slice(0, 5))]))).toHaveLength(5);
  });

  it('complete a draft that was saved before them', async () => {
    const world = await upload([resolution(IN_TEXT)]);
    await save(world, null);
    await upload([annex()], world);
    expect((await list(world)).total.targets).toBe(4);
    expect(await save(world, null)).toMatchObject({ targets: 4, waiting: 0 });
    expect(await listPlans(world)).toEqual(PLANS);
  });

  it('are named where they have targets that the adopted resolution lacks', async () => {
    const world = await upload([resolution(IN_TEXT)]);
    const id = (await save(world)).resolution?.id ?? '';
    await upload([BUDGET, annex()], world);
    const year = await list(world);
    expect([year.rivalResolution, year.lateAnnexes]).toMatchObject([undefined, [{ targets: 4 }]]);
    must(await world.call('nga', resolutions.reopenResolution, { id, reason: 'Thiếu phụ lục' }));
    const { rivalResolution, lateAnnexes } = await list(world);
    expect([rivalResolution, lateAnnexes]).toEqual([undefined, undefined]);
    expect(await save(world)).toMatchObject({ targets: 4, waiting: 0 });
    expect(await listPlans(world)).toEqual(PLANS);
  });

  it('report a level that differs from that of the saved draft', async () => {
    const world = await upload([resolution(IN_TEXT.replace('420', '450'))]);
    await save(world, null);
    const { papers } = await save(await upload([annex()], world), null);
    expect(papers[0]?.errors.map(({ name }) => name)).toEqual(['Thu ngân sách nhà nước']);
  });

  it('raise a question where a level differs from that of the text', async () => {
    const world = await upload([resolution(IN_TEXT.replace('420', '450')), annex()]);
    const { questions } = await list(world);
    expect(questions.map(({ kind }) => kind)).toEqual(['two_plans']);
    for (const { readingId: id, factId, state } of questions[0]?.answers[1]?.decisions ?? [])
      must(await world.call('nga', readings.saveDecisions, { id, since: 0, decisions: [{ factId, state }] }));
    expect(await save(world)).toMatchObject({ resolution: { status: 'adopted' }, targets: 6 });
    expect((await listPlans(world)).toSorted()).toEqual(PLANS.toSorted());
  });

  it('set no targets for the year that they review', async () => {
    const head = ['KẾT QUẢ THỰC HIỆN CÁC CHỈ TIÊU NĂM 2023', CITED];
    const world = await upload([table(head, 'Ước thực hiện năm 2023\tKế hoạch năm 2023', ROWS)]);
    const { papers } = must(await world.call('nga', contract.listYearPapers, { year: 2023 }));
    expect(papers).toMatchObject([{ setsTargets: false }]);
  });
});
