// What a report calls not met, beside what the scorecard computes.
import { beforeAll, describe, expect, it } from 'vitest';
import { openSharedApp } from '../../../../test/harness/index.ts';
import { acceptAll, adoptTargets, composeDraft, must } from '../../../../test/harness/read-documents.ts';
import { contract as assessments, type ScorecardRow } from '../../assessments/contract.ts';
import { type Announcement, contract } from '../contract.ts';
import { listTodos } from '../rules.ts';
import { statedMissWarnings } from './stated-misses.ts';

const { newWorld } = await openSharedApp();

const RESULTS =
  'GRDP tăng 7,4%. GRDP bình quân đầu người đạt 52 triệu đồng. Thu ngân sách nhà nước đạt 5.460 tỷ đồng.';

const remindersAfter = async (...sentences: string[]) => {
  const world = await newWorld();
  await adoptTargets(world, [
    'Tốc độ tăng trưởng GRDP: 7%',
    'GRDP bình quân đầu người: 60 triệu đồng',
    'Thu ngân sách nhà nước: 5.200 tỷ đồng',
    'Tỷ lệ trường đạt chuẩn quốc gia: 72%',
  ]);
  for (const [at, sentence] of sentences.entries())
    await acceptAll(
      world,
      `Ngày 2${at} tháng 12 năm 2024\nBÁO CÁO\nKết quả năm 2024\n\n${RESULTS}\n${sentence}`,
    );
  return listTodos((await composeDraft(world)).content).flatMap(
    ({ prompt }) => /^Văn bản nêu là chưa đạt: (.*)\. /.exec(prompt)?.[1] ?? [],
  );
};

it.each([
  'Ba chỉ tiêu chưa đạt gồm: GRDP bình quân đầu người, thu NSNN và tỷ lệ trường đạt chuẩn quốc gia.',
  'Hội nghị nhìn nhận thu ngân sách và trường đạt chuẩn quốc gia là hai chỉ tiêu chưa đạt.',
  'Do thiên tai, các chỉ tiêu về thu ngân sách, trường đạt chuẩn quốc gia không đạt nghị quyết.',
])('names the targets that the scorecard rates otherwise than “%s”', async (sentence) =>
  expect(await remindersAfter(sentence)).toEqual([
    '“Thu ngân sách nhà nước” (bảng chỉ tiêu tính là đạt), “Tỷ lệ trường đạt chuẩn quốc gia” (bảng chỉ tiêu chưa có số liệu)',
  ]),
);

it('follows the newest list, and adds nothing where that agrees', async () =>
  expect(
    await remindersAfter(
      'Chỉ tiêu chưa đạt là thu ngân sách.',
      'Chỉ tiêu duy nhất chưa đạt là GRDP bình quân đầu người, còn thu ngân sách đã vượt.',
    ),
  ).toEqual([]));

describe('a forecast of November that meets its target', () => {
  let draft: Announcement;
  let rows: ScorecardRow[];
  let forecastId: string;

  beforeAll(async () => {
    const world = await newWorld();
    await adoptTargets(world, ['Thu ngân sách: 5.000 tỷ đồng', 'Kim ngạch xuất khẩu: 900 triệu USD']);
    const report = (day: string, text: string) =>
      acceptAll(world, `Ngày ${day}\nBÁO CÁO\nKết quả năm 2024\n\n${text}`);
    const forecast = 'Thu ngân sách ước cả năm đạt 5.100 tỷ đồng. Xuất khẩu ước cả năm đạt 950 triệu USD.';
    forecastId = (await report('15 tháng 11 năm 2024', forecast)).documentId;
    const { id } = await composeDraft(world);
    await report('10 tháng 1 năm 2025', 'Chỉ tiêu thu ngân sách không đạt kế hoạch.');
    draft = must(await world.call('nga', contract.getAnnouncement, { id }));
    rows = must(await world.call('nga', assessments.getOverview, { year: 2024 })).rows;
  });

  it('gets a warning with the source, also from a report that is saved after the draft', () =>
    expect(draft.warnings).toMatchObject([
      {
        code: 'stated_as_missed',
        message: {
          vi: expect.stringMatching(
            /theo số ước.*“Kết quả năm 2024” ngày 10.0?1.2025 nêu “Chỉ tiêu thu ngân sách không/u,
          ),
          en: expect.stringContaining('by an estimate'),
        },
      },
    ]));

  const namedBy = (text: string, issuedOn = '2025-01-10') => {
    const head = { fileId: '', number: null, title: 'Báo cáo', confidentiality: 'internal' };
    const reports = [
      { ...head, documentId: '', issuedOn, text },
      { ...head, documentId: forecastId, issuedOn: '2024-11-15', text: '' },
    ];
    return statedMissWarnings({ rows, period: '2024' }, reports).map(
      ({ message }) => message.vi.split(/[“ ]/u)[1],
    );
  };

  it.each([
    ['Có 2 chỉ tiêu chưa đạt là thu ngân sách và kim ngạch xuất khẩu.', ['Thu', 'Kim']],
    ['Tuy nhiên, thu NSNN năm 2024 không đạt dự toán.', ['Thu']],
    ['Năm 2024, thu ngân sách và xuất khẩu đều chưa hoàn thành kế hoạch đề ra.', ['Thu', 'Kim']],
    ['- Riêng chỉ tiêu về xuất khẩu chưa đạt do thiếu đơn hàng.', ['Kim']],
    ['Thu ngân sách vượt dự toán nhưng xuất khẩu không đạt so với nghị quyết.', ['Kim']],
    ['Thu ngân sách đạt 5.100 tỷ đồng, xuất khẩu chưa đạt kế hoạch.', ['Kim']],
    ['Năm 2023, thu ngân sách không đạt dự toán.', []],
    ['Trong quý I, xuất khẩu không đạt kế hoạch.', []],
    ['Ở một số xã, thu ngân sách chưa đạt dự toán.', []],
    ['Thu ngân sách xã Tân Lập chưa đạt dự toán.', []],
    ['Nếu không tính tiền đất, thu ngân sách không đạt dự toán.', []],
    ['Xuất khẩu chưa đạt mục tiêu của nhiệm kỳ.', []],
    ['Về thu ngân sách, còn ba khoản chưa đạt dự toán.', []],
    ['Thu ngân sách, du lịch vượt chỉ tiêu đề ra, trồng rừng và chăn nuôi không đạt.', []],
    ['Xuất khẩu gạo không đạt kế hoạch.', []],
    ['Xuất khẩu chưa đạt như kỳ vọng.', []],
  ])('after “%s” is in doubt for %j', (text, names) => expect(namedBy(text)).toEqual(names));

  it('overrules what an earlier report expected', () =>
    expect(namedBy('Thu ngân sách ước không đạt dự toán.', '2024-10-10')).toEqual([]));
});
