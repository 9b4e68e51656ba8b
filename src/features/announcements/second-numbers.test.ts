// The second number of a pair: a denominator, the size of a ranking, the upper end of a range.
import { beforeAll, expect, it } from 'vitest';
import { openSharedApp, type World } from '../../../test/harness/index.ts';
import { acceptAll, adoptTargets, composeDraft, must } from '../../../test/harness/read-documents.ts';
import { getSnapshotContent, type SnapshotContent } from '../assessments/index.ts';
import { checkSnapshot } from '../assessments/rules.ts';
import { nextSection } from './compose/next-year.ts';
import { createResultWriter, writeTogether } from './compose/result-writer.ts';
import { type Announcement, contract, type Run } from './contract.ts';
import { listRuns } from './rules.ts';
import { isUnchanged } from './update/digest.ts';
import { findStyle } from './update/wording.ts';
import { publicFields } from './verbs/public-facts.ts';

const { newWorld } = await openSharedApp();

const report = (day: number, text: string) =>
  `Ngày ${day} tháng 12 năm 2024\nBÁO CÁO\nKết quả năm 2024\n\n${text}`;
const marked = (runs: readonly Run[]): string =>
  runs.map(({ text, factId }) => (factId ? `[${text}]` : text)).join('');

let world: World;
let draft: Announcement;
let snapshot: SnapshotContent;

beforeAll(async () => {
  world = await newWorld();
  await adoptTargets(world, ['Tỷ lệ che phủ rừng đạt 41 - 42,5%']);
  await acceptAll(
    world,
    report(
      10,
      `Tỷ lệ che phủ rừng đạt 41,8%. Toàn tỉnh còn 7.310/152.400 hộ nghèo.
Quy mô kinh tế đạt 64.000 tỷ đồng, xếp thứ 39/63 tỉnh, thành phố.
Sản lượng thủy sản đạt 84.300 tấn, giảm 2 - 3% so với cùng kỳ.
Kim ngạch xuất khẩu đạt 900 triệu USD, vượt 12% kế hoạch, đạt 98% kế hoạch, tăng 6% so với cùng kỳ.`,
    ),
  );
  draft = await composeDraft(world);
  snapshot = await world.run('nga', (ctx) => getSnapshotContent(ctx, draft.snapshot.id));
});

it.each(['[7.310]/[152.400]', '[39]/[63]', 'kế hoạch [41] - [42,5%]', '[2] - [3%]', 'tăng [6%]'])(
  'links every number of %s',
  (words) => {
    const writer = createResultWriter(snapshot);
    expect(marked(writeTogether(writer, writer.results))).toContain(words);
  },
);

it('links both ends of a target for the coming year', () => {
  const resolution = { id: '', period: '2024', targets: [], taskGroups: [] } as never;
  const { blocks } = nextSection({ resolution, snapshot, isOfConference: true });
  expect(marked(listRuns({ lead: '', sections: [{ heading: null, blocks }] }))).toContain('[41] - [42,5%]');
});

it.each([
  ['152.400', 'so sánh, tổng số'],
  ['42,5%', 'mức đề ra, cận trên, kế hoạch'],
])('leads from %s to its passage', async (number, label) => {
  const { facts, quotes } = must(await world.call('nga', contract.listAnnouncementOrigins, { id: draft.id }));
  const run = listRuns(draft.content).find(({ text }) => text === number);
  const fact = facts.find(({ id }) => id === run?.factId);
  expect(fact?.label.vi).toBe(label);
  expect(quotes[fact?.quote ?? -1]?.passage?.marked).toContain(number);
});

it('tells the two ends of a plan apart in public data', () => {
  const plans = snapshot.facts.filter(({ part }) => part === 'plan').map(publicFields);
  expect(plans.map(({ value, second }) => [value, second])).toEqual([
    ['41', undefined],
    ['42.5', 'max'],
  ]);
});

it('verifies second numbers, and snapshots without them', () => {
  const { facts } = snapshot;
  const forged = facts.map((fact) => (fact.second ? { ...fact, value: '1' } : fact));
  expect(checkSnapshot(snapshot)).toEqual([]);
  expect(checkSnapshot({ ...snapshot, facts: facts.filter(({ second }) => !second) })).toEqual([]);
  expect(checkSnapshot({ ...snapshot, facts: forged })).toHaveLength(4);
});

it('does not call a snapshot outdated only because it lacks second numbers', () => {
  const older = { ...snapshot, facts: snapshot.facts.filter(({ second }) => !second) };
  const revised = { ...snapshot, facts: snapshot.facts.map((fact) => ({ ...fact, value: '1' })) };
  expect([isUnchanged(older, snapshot), isUnchanged(older, revised)]).toEqual([true, false]);
});

it('counts an older sentence with a plain denominator as composed', () => {
  const writer = createResultWriter(snapshot);
  const older = createResultWriter({ ...snapshot, facts: snapshot.facts.filter(({ second }) => !second) });
  const sentence = writeTogether(older, older.results);
  expect(marked(sentence)).toContain('[39]/63');
  expect(findStyle(sentence, writer, writer.results, [])).toBe(0);
});

it('updates a draft where only the denominator was revised', async () => {
  const { id, revision } = draft;
  await acceptAll(world, report(20, 'Toàn tỉnh còn 7.310/153.100 hộ nghèo.'));
  const { digest } = must(await world.call('nga', contract.listDraftUpdates, { id }));
  const input = { id, digest: digest ?? '', expectedRevision: revision };
  const { content } = must(await world.call('nga', contract.applyDraftUpdates, input));
  expect(marked(listRuns(content))).toContain('[7.310]/[153.100]');
});
