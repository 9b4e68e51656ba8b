// Documents that arrive after a draft was composed, while the editor works on it.
import { describe, expect, it } from 'vitest';
import { openSharedApp } from '../../../../test/harness/index.ts';
import { acceptAll, adoptTargets, composeDraft, must } from '../../../../test/harness/read-documents.ts';
import { contract as conferences } from '../../conferences/contract.ts';
import { contract as yearPapers } from '../../year-papers/contract.ts';
import { type Content, contract } from '../contract.ts';
import {
  addResult,
  listFactIds,
  listRuns,
  listTodos,
  mapBlocks,
  mapRuns,
  plainText,
  removeResult,
} from '../rules.ts';

const { newWorld } = await openSharedApp();

const TARGETS = [
  'Thu ngân sách nhà nước: 5.200 tỷ đồng',
  'Kim ngạch xuất khẩu: 1.600 triệu USD',
  'Tỷ lệ che phủ rừng: 42%',
];
const FIRST = `Thu ngân sách nhà nước đạt 5.410 tỷ đồng. Kim ngạch xuất khẩu ước đạt 1.380 triệu USD, giảm 3% so với cùng kỳ.
Sản lượng thủy sản ước đạt 84.300 tấn, tăng 4% so với cùng kỳ.`;
const EXPORTS = 'Kim ngạch xuất khẩu đạt 1.632 triệu USD, tăng 14,7% so với cùng kỳ.';
const FOREST = 'Tỷ lệ che phủ rừng đạt 41,2%.';

const promptsOf = (content: Content): string =>
  listTodos(content)
    .map(({ prompt }) => prompt)
    .join('\n');

const startDraft = async (first = FIRST) => {
  const world = await newWorld();
  let day = 10;
  const report = (text: string) =>
    acceptAll(world, `Ngày ${day++} tháng 12 năm 2024\nBÁO CÁO\nKết quả năm 2024\n\n${text}`);
  await adoptTargets(world, TARGETS);
  await report(first);
  const draft = await composeDraft(world);
  const { id } = draft;
  const reopen = async () => must(await world.call('nga', contract.getAnnouncement, { id }));
  const list = async () => must(await world.call('nga', contract.listDraftUpdates, { id }));
  const edit = async (change: (content: Content) => Content) => {
    const { title, official, content, revision } = await reopen();
    const copy = { id, title, official, content: change(content), expectedRevision: revision };
    return must(await world.call('nga', contract.saveAnnouncement, copy));
  };
  const reword = (words: string, own: string) =>
    edit((content) => {
      expect(plainText(content)).toContain(words);
      return mapRuns(content, (runs) => runs.map((run) => ({ ...run, text: run.text.replace(words, own) })));
    });
  const update = async () => {
    const { digest, updates } = await list();
    const input = { id, digest: digest ?? '', expectedRevision: (await reopen()).revision };
    const saved = must(await world.call('nga', contract.applyDraftUpdates, input));
    return { ...saved, updates, text: plainText(saved.content), prompts: promptsOf(saved.content) };
  };
  return { world, draft, id, report, reopen, list, edit, reword, update };
};

describe('a draft that nobody has reworded', () => {
  it('follows a revised result in its sentence, counts, shortcomings and table', async () => {
    const { world, draft, id, report, list, update } = await startDraft();
    expect(await list()).toEqual({ digest: null, updates: [] });
    expect(plainText(draft.content)).toContain('Chỉ tiêu chưa đạt là kim ngạch xuất khẩu.');

    await report(EXPORTS);
    const { text, content, changes, updates, snapshot } = await update();
    expect(updates.map(({ kind }) => kind)).toEqual(['rewritten', 'removed', 'rewritten']);
    expect(text).toMatch(/Kim ngạch xuất khẩu (?:đạt|thực hiện) 1\.632 triệu USD.*tăng 14,7%/);
    expect(text).toContain('2/3 chỉ tiêu đạt và vượt, 1/3 chỉ tiêu chưa có số liệu');
    expect(text).not.toMatch(/chưa đạt|giảm/);
    expect(changes).toEqual([]);
    expect((await list()).digest).toBeNull();

    const { picture } = must(await world.call('nga', contract.previewAnnouncement, { id }));
    expect(JSON.stringify(picture)).toContain('1.632 triệu USD');
    const { facts } = must(await world.call('nga', contract.listAnnouncementFacts, { id }));
    expect(facts.map((fact) => fact.id)).toEqual(expect.arrayContaining(listFactIds(content)));
    const conference = must(await world.call('nga', conferences.getConference, { id: draft.conference!.id }));
    expect(conference.snapshot?.id).toBe(draft.snapshot.id);
    expect((await world.events()).at(-1)).toMatchObject({
      verb: 'announcements.update_draft',
      data: { snapshotId: snapshot.id, count: 3 },
    });
  });

  it('gains new results in the order of their areas, and loses the reminder that they settle', async () => {
    const { draft, report, update } = await startDraft();
    expect(promptsOf(draft.content)).toContain('Chưa có số liệu');
    await report(FOREST);
    await update();
    await report(
      'Tỷ lệ hộ nghèo còn 2,6%. Thu ngân sách nhà nước đạt 5.410 tỷ đồng, trong đó thu nội địa 4.870 tỷ đồng.',
    );
    const { text, prompts } = await update();
    expect(text).toMatch(/5\.410 tỷ đồng[^.]*\. Trong đó, thu nội địa.*2,6%.*41,2%.*Hạn chế/s);
    expect(text).toContain('Chỉ tiêu xấp xỉ đạt là tỷ lệ che phủ rừng.');
    expect(prompts).not.toMatch(/Chưa có số liệu|sửa lời văn/);
  });

  it('is rated by a plan that was adjusted afterwards', async () => {
    const { world, update } = await startDraft();
    await acceptAll(
      world,
      `Ngày 18 tháng 7 năm 2024\nNGHỊ QUYẾT\nVề việc điều chỉnh chỉ tiêu năm 2024\n
1. Điều chỉnh giảm chỉ tiêu kim ngạch xuất khẩu từ 1.600 triệu USD xuống còn 1.200 triệu USD.`,
    );
    const { adjustments } = must(await world.call('nga', yearPapers.listYearPapers, { year: 2024 }));
    must(
      await world.call('nga', yearPapers.adjustYearTargets, {
        year: 2024,
        adoptedOn: '2024-07-18',
        adjustments,
      }),
    );
    const { text } = await update();
    expect(text).toContain('115% kế hoạch điều chỉnh');
    expect(text.match(/1\.380/g)).toHaveLength(1);
    expect(text).not.toContain('chưa đạt');
  });

  it('loses the result of a document that has become restricted, with its heading', async () => {
    const { world, report, update } = await startDraft();
    const { documentId } = await report('Tỷ lệ hộ nghèo còn 2,6%.');
    expect((await update()).text).toMatch(/xã hội\nTỷ lệ hộ nghèo/);
    await world.run(null, ({ db }) =>
      db
        .updateTable('document')
        .set({ confidentiality: 'restricted' })
        .where('id', '=', documentId)
        .execute(),
    );
    expect((await update()).text).not.toMatch(/xã hội|hộ nghèo/);
  });
});

describe('the work of the editor', () => {
  it('keeps own paragraphs, and leaves out removed results and reminders', async () => {
    const { report, edit, update } = await startDraft();
    const own = { kind: 'paragraph' as const, runs: [{ text: 'Năm qua có nhiều khó khăn.', bold: true }] };
    await edit((content) => {
      const fish = listRuns(content).find(({ text }) => text === '84.300 tấn')!.factId!;
      return mapBlocks(removeResult(content, [fish]), (block) => (block.kind === 'todo' ? [own] : [block]));
    });
    await report(`${EXPORTS} Sản lượng thủy sản đạt 85.100 tấn, tăng 5% so với cùng kỳ.`);
    const { text, content, prompts } = await update();
    expect(content.sections.flatMap(({ blocks }) => blocks)).toContainEqual(own);
    expect(text).toContain('1.632');
    expect(text).not.toContain('thủy sản');
    expect(prompts).toBe('');
  });

  it('keeps the reminder on differing counts above a paragraph that was written after it', async () => {
    const { report, edit, update } = await startDraft();
    await report('Có 3/3 chỉ tiêu đạt và vượt kế hoạch.');
    await update();
    const own = { kind: 'paragraph' as const, runs: [{ text: 'Kinh tế giữ được đà tăng.' }] };
    await edit((content) =>
      mapBlocks(content, (block) =>
        block.kind === 'todo' && block.prompt.startsWith('Bảng') ? [block, own] : [block],
      ),
    );
    await report(EXPORTS);
    expect(JSON.stringify((await update()).content)).toMatch(/tính được 2\/3 .*Kinh tế giữ được/u);
  });

  it('replaces only the numbers of a reworded sentence, with one reminder that prevents publishing', async () => {
    const { report, reword, update } = await startDraft();
    await reword('Kim ngạch xuất khẩu', 'Do thiếu đơn hàng, xuất khẩu');
    await report(EXPORTS);
    const first = await update();
    expect(first.text).toMatch(/Do thiếu đơn hàng, xuất khẩu ước \D+1\.632 triệu USD/);
    expect(first.updates.filter(({ kind }) => kind === 'to_check')).toHaveLength(1);

    await report(EXPORTS.replace('1.632', '1.640'));
    const { hindrances } = await update();
    expect(hindrances.map(({ message }) => message.vi).filter((one) => one.includes('sửa lời văn'))).toEqual([
      expect.stringContaining('Kim ngạch xuất khẩu đạt 1.640 triệu USD'),
    ]);
  });

  it('asks nothing about a reworded sentence whose figures are unchanged', async () => {
    const { report, reword, update } = await startDraft();
    await reword('Kim ngạch xuất khẩu', 'Xuất khẩu');
    await report(FOREST);
    const { text, prompts } = await update();
    expect(text).toContain('Xuất khẩu ước');
    expect(prompts).not.toContain('sửa lời văn');
  });

  it('rewrites the counts after an own opening of their sentence', async () => {
    const { report, reword, update } = await startDraft();
    await reword('Kết quả thực hiện Nghị quyết về nhiệm vụ năm 2024', 'Dù khó khăn, toàn tỉnh');
    await report(EXPORTS);
    const { text, prompts } = await update();
    expect(text).toContain(
      'Dù khó khăn, toàn tỉnh có 2/3 chỉ tiêu đạt và vượt, 1/3 chỉ tiêu chưa có số liệu.',
    );
    expect(prompts).not.toContain('sửa lời văn');
  });

  it('reminds of a reworded list of missed targets that has become untrue', async () => {
    const { report, reword, update } = await startDraft();
    await reword('Chỉ tiêu chưa đạt là', 'Điểm yếu nhất là');
    await report(EXPORTS);
    const { text, prompts } = await update();
    expect(text).toContain('Điểm yếu nhất là kim ngạch xuất khẩu.');
    expect(prompts).toContain('“Chỉ tiêu chưa đạt”: sửa lời văn');
  });
});

describe('a result that a new draft would no longer state', () => {
  const EARLIER = `${FIRST} Doanh thu du lịch ước đạt 810 tỷ đồng.`;
  const LATER = 'Du khách chi tiêu đạt 875 tỷ đồng.';

  it('is removed where the editor has not chosen it', async () => {
    const { report, update } = await startDraft(EARLIER);
    await report(LATER);
    expect((await update()).text).not.toContain('810');
  });

  it('stays with a reminder where the editor added it back, also after other updates', async () => {
    const { world, id, report, edit, update } = await startDraft(EARLIER);
    const { results } = must(await world.call('nga', contract.listAnnouncementResults, { id }));
    const tourism = results.find(({ name }) => name.includes('du lịch'))!;
    await edit((content) => removeResult(content, tourism.factIds));
    await edit((content) => addResult(content, tourism, results));
    await report(FOREST);
    expect((await update()).prompts).not.toContain('bạn đã thêm');
    await report(LATER);
    const { text, prompts } = await update();
    expect(text).toContain('810');
    expect(prompts).toContain('“Doanh thu du lịch”: bạn đã thêm');
    await report(EXPORTS);
    const last = await update();
    expect(last.text).toContain('810');
    expect(last.prompts.match(/bạn đã thêm/g)).toHaveLength(1);
  });
});

it('takes the unit with a number that a later document states in another one', async () => {
  const { world, id, report, reopen } = await startDraft();
  await report('Sản lượng thủy sản đạt 85,1 nghìn tấn, tăng 4% so với cùng kỳ.');
  const { changes, revision } = await reopen();
  expect(changes.map(({ is }) => is?.vi)).toEqual(['85,1 nghìn tấn']);
  const input = { id, factIds: changes.map(({ factId }) => factId), expectedRevision: revision };
  const { content } = must(await world.call('nga', contract.acceptFactChanges, input));
  expect(plainText(content)).toContain('85,1 nghìn tấn');
});

it('refuses other people, an older revision and figures that were not reviewed', async () => {
  const { world, draft, id, report, reopen, list } = await startDraft();
  await report(EXPORTS);
  const input = { id, digest: (await list()).digest!, expectedRevision: draft.revision };
  for (const endpoint of [contract.listDraftUpdates, contract.applyDraftUpdates]) {
    expect((await world.call('hoa', endpoint, input)).status).toBe(403);
    expect((await world.call('stranger', endpoint, input)).status).toBe(404);
  }
  const apply = (more: Partial<typeof input>) =>
    world.call('nga', contract.applyDraftUpdates, { ...input, ...more });
  expect((await apply({ digest: '' })).status).toBe(400);
  expect((await apply({ expectedRevision: draft.revision + 1 })).status).toBe(409);
  await report(FOREST);
  expect(JSON.stringify((await apply({})).body)).toContain('figures_changed');
  expect((await reopen()).content).toEqual(draft.content);
});

describe("next year's resolution, adopted after the draft", () => {
  it('is added once, as a new draft has it', async () => {
    const { world, id } = await startDraft();
    const find = async () => must(await world.call('nga', contract.findNextYearSection, { id })).period;
    const add = (expectedRevision: number) =>
      world.call('nga', contract.addNextYearSection, { id, expectedRevision });
    expect(await find()).toBeNull();
    await adoptTargets(world, ['Thu ngân sách nhà nước: 5.900 tỷ đồng'], 2025);
    expect(await find()).toBe('2025');
    expect((await add(2)).status).toBe(409);
    expect(
      (await world.call('stranger', contract.addNextYearSection, { id, expectedRevision: 1 })).status,
    ).toBe(404);

    const { content } = must(await add(1));
    expect(plainText(content)).toBe(plainText((await composeDraft(world)).content));
    expect(listRuns(content)).toContainEqual({ text: '5.900 tỷ đồng', factId: expect.any(String) });
    expect(JSON.stringify((await add(2)).body)).toContain('no_next_year');
  });

  it("follows the editor's own words on that year, whose numbers it then checks", async () => {
    const { world, id, edit } = await startDraft();
    const runs = [{ text: 'Phấn đấu thu ngân sách đạt 5.800 tỷ đồng.' }];
    const own = await edit(({ lead, sections }) => ({
      lead,
      sections: [
        ...sections,
        { heading: 'Mục tiêu năm 2025', blocks: [{ kind: 'paragraph', runs }] },
        { heading: 'Sơ kết nhiệm kỳ 2020 - 2025', blocks: [] },
      ],
    }));
    await adoptTargets(world, ['Thu ngân sách nhà nước: 5.900 tỷ đồng'], 2025);
    const { content } = must(
      await world.call('nga', contract.addNextYearSection, { id, expectedRevision: own.revision }),
    );
    expect(content.sections).toHaveLength(own.content.sections.length);
    expect(plainText(content)).toMatch(/5\.800 tỷ đồng\..*5\.900 tỷ đồng.*Sơ kết/s);
    const { numbers } = must(await world.call('nga', contract.listTypedNumbers, { id }));
    expect(numbers).toMatchObject([{ status: 'differs', link: { text: '5.900 tỷ đồng' } }]);
  });
});

describe('an amount that a document gives in đồng', () => {
  const spending = (amount: string) => `Tổng chi ngân sách đạt ${amount} đồng, tăng 6% so với cùng kỳ.`;

  it('is printed in billions, and follows a revision within the editor’s words', async () => {
    const { draft, report, reword, update } = await startDraft(spending('20.684.000.000'));
    expect(listRuns(draft.content)).toContainEqual({ text: '20,684 tỷ đồng', factId: expect.any(String) });

    await reword('Tổng chi ngân sách', 'Nhờ tiết kiệm, tổng chi');
    await report(spending('20.912.400.000'));
    const { text, hindrances } = await update();
    expect(text).toContain('Nhờ tiết kiệm, tổng chi đạt 20,912 tỷ đồng');
    expect(hindrances.filter(({ code }) => code !== 'todo')).toEqual([]);
  });
});

it.each([false, true])(
  'keeps a stated growth when the figure of the year before arrives; reworded: %s',
  async (isReworded) => {
    const { report, reword, update } = await startDraft(
      'Thu ngân sách nhà nước ước đạt hơn 5.500 tỷ đồng, tăng 14,5% so với cùng kỳ.',
    );
    if (isReworded) await reword('Thu ngân sách nhà nước', 'Số thu của tỉnh');
    await report(`${FOREST}\nNăm 2023, thu ngân sách nhà nước đạt 4.822,6 tỷ đồng.`);
    expect((await update()).text).toContain('tăng 14,5%');
  },
);
