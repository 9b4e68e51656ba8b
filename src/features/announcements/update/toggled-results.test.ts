// Results that the editor takes out and puts back in the list of results, without typing.
import { expect, it } from 'vitest';
import { openSharedApp } from '../../../../test/harness/index.ts';
import { acceptAll, adoptTargets, composeDraft, must } from '../../../../test/harness/read-documents.ts';
import { type Content, contract } from '../contract.ts';
import { listTodos, mapRuns, plainText, textOf, tidyContent, toggleResult } from '../rules.ts';

const { newWorld } = await openSharedApp();

const REPORT = `Đến ngày 26/12/2024, thu ngân sách nhà nước đạt 5.410 tỷ đồng, bằng 127% cùng kỳ năm 2023.
Trong đó, thu nội địa đạt 4.870 tỷ đồng, tăng 21% so với năm 2023, gồm: thu thuế, phí đạt 3.150 tỷ đồng (tăng 12% so với năm 2023); tiền sử dụng đất đạt 1.720 tỷ đồng (tăng 44% so với năm 2023).
Sản lượng thóc đạt 91.400 tấn. Sản lượng ngô đạt 23.700 tấn. Kim ngạch xuất khẩu đạt 1.380 triệu USD, tăng 3% so với cùng kỳ.`;

const startDraft = async () => {
  const world = await newWorld();
  await adoptTargets(world, ['Thu ngân sách nhà nước: 5.200 tỷ đồng']);
  await acceptAll(world, `Ngày 27 tháng 12 năm 2024\nBÁO CÁO\nKết quả năm 2024\n\n${REPORT}`);
  const draft = await composeDraft(world);
  const list = must(await world.call('nga', contract.listAnnouncementResults, { id: draft.id }));
  const toggle = (content: Content, number: string) =>
    toggleResult(content, list.results.find(({ runs }) => textOf(runs).includes(number))!, list);
  return { world, draft, toggle };
};

const { draft, toggle } = await startDraft();

it.each([
  [['4.870']],
  [['5.410']],
  [['3.150']],
  [['1.720']],
  [['91.400']],
  [['23.700']],
  [['1.380']],
  [['4.870', '1.720', '3.150']],
  [['5.410', '4.870']],
])('restores the text when %j is taken out and put back', (numbers) => {
  expect(plainText(draft.content)).toMatch(/Trong đó, thu nội địa[^;]*; riêng thu thuế/);
  const without = numbers.reduce(toggle, draft.content);
  for (const number of numbers) expect(plainText(without)).not.toContain(number);
  expect(tidyContent(numbers.reduce(toggle, without))).toEqual(tidyContent(draft.content));
});

it('keeps the words that the editor has typed in the sentence meanwhile', () => {
  const reworded = mapRuns(toggle(draft.content, '4.870'), (runs) =>
    runs.map((run) => ({ ...run, text: run.text.replace('tiền sử dụng đất', 'nguồn thu từ đất') })),
  );
  expect(plainText(toggle(reworded, '4.870'))).toMatch(/nguồn thu từ đất.*4\.870/);
});

it.each([[['4.870']], [['4.870', '4.870']]])(
  'rewrites the sentence of the total after toggling %j',
  async (numbers) => {
    const { world, draft, toggle } = await startDraft();
    const { id, title, official, revision } = draft;
    const content = numbers.reduce(toggle, draft.content);
    const copy = { id, title, official, content, expectedRevision: revision };
    const saved = must(await world.call('nga', contract.saveAnnouncement, copy));
    await acceptAll(
      world,
      'Ngày 9 tháng 1 năm 2025\nBÁO CÁO\nKết quả năm 2024\n\nThu ngân sách nhà nước năm 2024 đạt 5.790 tỷ đồng.',
    );
    const { digest } = must(await world.call('nga', contract.listDraftUpdates, { id }));
    const input = { id, digest: digest ?? '', expectedRevision: saved.revision };
    const updated = must(await world.call('nga', contract.applyDraftUpdates, input)).content;
    expect(plainText(updated)).toMatch(/Thu ngân sách nhà nước (?:đạt|thực hiện) 5\.790 tỷ đồng/);
    expect(plainText(updated)).not.toContain('127%');
    expect(JSON.stringify(listTodos(updated))).not.toContain('sửa lời văn');
  },
);
