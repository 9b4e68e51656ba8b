// An item of a resolution with several figures, counted as one target.
import { describe, expect, it } from 'vitest';
import { openSharedApp } from '../../../test/harness/index.ts';
import { acceptAll, must } from '../../../test/harness/read-documents.ts';
import { readPaper } from '../../formats/read/index.ts';
import { contract as announcements } from '../announcements/contract.ts';
import { listRuns, listTodos, plainText } from '../announcements/rules.ts';
import { contract as assessments } from '../assessments/contract.ts';
import { contract as plans } from '../plans/contract.ts';
import { contract as readings } from '../readings/contract.ts';
import { contract as reports } from '../reports/contract.ts';
import { contract as resolutions } from '../resolutions/contract.ts';
import { contract as tasks } from '../tasks/contract.ts';
import { contract } from './contract.ts';

const { newWorld } = await openSharedApp();

const resolution = (items: string) =>
  `NGHỊ QUYẾT\nVề nhiệm vụ năm 2024\n\nCác chỉ tiêu chủ yếu năm 2024:\n${items}`;
const report = (day: number, text: string) =>
  `Ngày ${day} tháng 12 năm 2024\nBÁO CÁO\nKết quả năm 2024\n\n${text}`;

const ITEMS = `1. Thu ngân sách nhà nước 4.200 tỷ đồng, trong đó thu nội địa 3.600 tỷ đồng.
2. Đàn bò 52.000 con; đàn lợn 310.000 con.
3. Tỷ lệ che phủ rừng 42%.`;
const RESULTS = `Có 2/3 chỉ tiêu đạt và vượt. Thu ngân sách nhà nước đạt 4.410 tỷ đồng, trong đó thu nội địa đạt 3.780 tỷ đồng.
Đàn bò đạt 53.040 con. Tỷ lệ che phủ rừng đạt 42,3%.`;
const PIGS = 'Đàn lợn đạt 263.500 con.';

const readYear = async (...texts: string[]) => {
  const world = await newWorld();
  for (const [i, bytes] of texts.entries())
    must(await world.upload('nga', readings.startReading, { name: `van-ban-${i}.txt`, bytes }));
  const open = async () => must(await world.call('nga', contract.listYearPapers, { year: 2024 }));
  const { papers, newResolution } = await open();
  const { counting } = newResolution!;
  const save = (combine = counting.items.map(({ start }) => start)) =>
    world.call('nga', contract.saveYearPapers, {
      year: 2024,
      papers: papers.map(({ readingId, revision }) => ({ readingId, expectedRevision: revision })),
      adoptedOn: '2023-12-08',
      combine,
    });
  const compose = async () =>
    must(await world.call('nga', announcements.composeAnnouncement, { period: '2024' }));
  return { world, counting, open, save, compose };
};

describe('the items with several figures', () => {
  it.each([
    [ITEMS, ['Thu ngân sách nhà nước', 'Đàn bò; đàn lợn']],
    ['1. GRDP tăng 7%. Trong đó:\n- Công nghiệp tăng 9%\n- Dịch vụ tăng 6%\n2. Đàn bò 52.000 con.', ['GRDP']],
    [
      '- Cơ cấu kinh tế: nông nghiệp 20%; công nghiệp 45%; dịch vụ 35%.\n- Đàn bò 52.000 con.',
      ['Cơ cấu kinh tế'],
    ],
    ['a) Về kinh tế: GRDP tăng 7%; thu ngân sách 4.200 tỷ đồng.', []],
    ['(1) GRDP tăng 7%; (2) Thu ngân sách 4.200 tỷ đồng.', []],
  ])('are found in %j', async (items, titles) => {
    const { counting } = await readYear(resolution(items));
    expect(counting).toMatchObject({ items: titles.map((title) => ({ title })), isProposed: false });
  });

  it('stay separate targets unless they are named, and an unknown one is refused', async () => {
    const { save } = await readYear(resolution(ITEMS), report(20, RESULTS));
    expect((await save([1])).status).toBe(400);
    expect(must(await save([])).targets).toBe(5);
  });
});

describe('a compound target', () => {
  it('is proposed by the count of a report, and has the figures of its parts in text and table', async () => {
    const { world, counting, save, open, compose } = await readYear(
      resolution(ITEMS),
      report(20, `${RESULTS} ${PIGS}`),
    );
    expect(counting).toMatchObject({ statedTotal: 3, isProposed: true });
    expect(must(await save())).toMatchObject({ targets: 3, resolution: { status: 'adopted' } });
    const { columns, targetCount } = await open();
    expect(targetCount).toBe(3);
    expect(columns.map(({ result }) => result?.value)).toEqual(['4410', '3780', '53040', '263500', '42.3']);
    expect(must(await world.call('nga', assessments.getTarget, { id: columns[3]!.targetId! })).row.band).toBe(
      'over_80',
    );

    const { id, content } = await compose();
    expect(plainText(content)).toMatch(
      /có 2\/3 chỉ tiêu đạt và vượt.*263\.500 con.*Chỉ tiêu chưa đạt là đàn lợn\./s,
    );
    expect(plainText(content).match(/3\.780/g)).toHaveLength(1);
    expect(listRuns(content)).toContainEqual({ text: '85%', factId: expect.any(String) });

    const { picture } = must(await world.call('nga', announcements.previewAnnouncement, { id }));
    expect(picture.targets[1]?.parts.map(({ result }) => result?.text.vi)).toEqual([
      '53.040 con',
      '263.500 con',
    ]);
  });

  it('names the part that has no result, and follows a later report on it', async () => {
    const { world, save, compose } = await readYear(resolution(ITEMS), report(20, RESULTS));
    must(await save());
    const { id, content } = await compose();
    expect(listTodos(content)[0]?.prompt).toContain('Chưa có số liệu: “Đàn lợn”.');
    await acceptAll(world, report(28, PIGS));
    const { updates } = must(await world.call('nga', announcements.listDraftUpdates, { id }));
    expect(updates.map(({ is }) => is).join(' ')).toMatch(/263\.500 con.*85% kế hoạch/);
  });

  it('takes the adjusted plans of its parts', async () => {
    const adjustment = `Ngày 18 tháng 7 năm 2024\nNGHỊ QUYẾT\nVề điều chỉnh một số chỉ tiêu năm 2024\n
1. Đàn lợn: điều chỉnh từ 310.000 con xuống 260.000 con.\n2. Đàn bò: điều chỉnh từ 52.000 con lên 53.000 con.`;
    const { world, save, open, compose } = await readYear(
      resolution(ITEMS),
      adjustment,
      report(20, `${RESULTS} ${PIGS}`),
    );
    must(await save());
    const { adjustments } = await open();
    must(
      await world.call('nga', contract.adjustYearTargets, {
        year: 2024,
        adoptedOn: '2024-07-18',
        adjustments,
      }),
    );
    expect((await open()).columns.map(({ plans }) => plans[0]?.value)).toEqual([
      '4200',
      '3600',
      '53000',
      '260000',
      '42',
    ]);
    expect(plainText((await compose()).content)).toContain('3/3 chỉ tiêu');
  });
});

describe('the parts of a compound target', () => {
  const saveYear = async () => {
    const { world, save } = await readYear(resolution(ITEMS), report(20, `${RESULTS} ${PIGS}`));
    return { world, id: must(await save()).resolution!.id };
  };

  it('are plans that can be assigned to units, and stand in the yearly report', async () => {
    const { world, id } = await saveYear();
    const { targets } = must(await world.call('nga', plans.listTargetUnits, { resolutionId: id }));
    expect(targets).toHaveLength(5);
    const assignment = await world.call('nga', plans.getAssignment, {
      indicatorId: targets[1]!.indicatorId,
      period: '2024',
    });
    expect(must(assignment).whole).toMatchObject([{ value: '3600' }]);

    const { snapshotId } = must(await world.call('nga', reports.draftReport, { year: 2024 }));
    const { raw } = await world.call('nga', reports.downloadReport, { snapshotId, lang: 'vi' });
    const { text } = await readPaper(new Uint8Array(raw!), 'bao-cao.docx');
    expect(text).toContain('Chỉ tiêu chưa đạt là đàn lợn (85% kế hoạch)');
    expect(text).toMatch(/Đàn bò\t52\.000\scon\t53\.040\scon/);
  });

  it('are changed one by one and split in an amendment, which leaves the adopted resolution as it is', async () => {
    const { world, id: adoptedId } = await saveYear();
    const targetsOf = async (id: string) =>
      must(await world.call('nga', resolutions.getResolution, { id })).targets;
    const adopted = await targetsOf(adoptedId);
    const herds = adopted[1]!;
    const { id } = must(await world.call('nga', resolutions.amendResolution, { id: adoptedId }));
    const setPlan = (at: number, value: string, operator: 'gte' | 'all_of' = 'gte') =>
      world.call('nga', resolutions.updateTarget, {
        id,
        targetId: herds.parts[at]!.id,
        indicatorId: herds.parts[at]!.indicator!.id,
        period: '2024',
        operator,
        baselines: [{ name: 'plan', value, isRating: true }],
      });
    must(await setPlan(0, '50000'));
    must(await setPlan(1, '260000'));
    must(await setPlan(0, '51000'));
    expect((await setPlan(0, '1', 'all_of')).status).toBe(400);

    const input = { id, targetId: herds.id };
    expect((await world.call('hoa', resolutions.splitTarget, input)).status).toBe(403);
    expect((await world.call('stranger', resolutions.splitTarget, input)).status).toBe(404);
    expect((await world.call('nga', resolutions.splitTarget, { ...input, id: adoptedId })).status).toBe(422);
    must(await world.call('nga', resolutions.splitTarget, input));
    expect((await targetsOf(id)).map(({ baselines }) => baselines[0]?.value)).toEqual([
      undefined,
      '51000',
      '260000',
      '42',
    ]);
    expect(await targetsOf(adoptedId)).toEqual(adopted);
  });
});

describe('targets that were saved one by one', () => {
  it('are combined in an amendment, and a draft then counts them once', async () => {
    const { world, save, open, compose } = await readYear(
      resolution(ITEMS),
      report(20, `${RESULTS} ${PIGS}`),
    );
    must(await save([]));
    const draft = await compose();
    const adoptedId = (await open()).resolution!.id;
    const { id, targets } = must(await world.call('nga', resolutions.amendResolution, { id: adoptedId }));
    const ids = targets.map((target) => target.id);
    const input = { id, title: 'Ngân sách', targetIds: ids.slice(0, 2) };
    const combine = (changed: Partial<typeof input>) =>
      world.call('nga', resolutions.combineTargets, { ...input, ...changed });
    expect((await world.call('hoa', resolutions.combineTargets, input)).status).toBe(403);
    expect((await world.call('stranger', resolutions.combineTargets, input)).status).toBe(404);
    expect((await combine({ id: adoptedId })).status).toBe(422);
    const later = must(
      await world.call('nga', resolutions.addTarget, {
        id,
        indicatorId: targets[4]!.indicator!.id,
        period: '2025',
        operator: 'gte',
        baselines: [],
      }),
    );
    expect((await combine({ targetIds: [ids[0]!, later.id] })).status).toBe(400);
    must(await world.call('nga', resolutions.removeTarget, { id, targetId: later.id }));
    const budget = must(await combine({}));
    for (const other of [budget.id, ids[0]!, ids[4]!])
      expect(await combine({ targetIds: [other, ids[4]!] })).toMatchObject({
        status: 400,
        body: { errors: [{ field: 'targetIds' }] },
      });
    const herds = must(await combine({ title: 'Đàn gia súc', targetIds: [ids[3]!, ids[2]!] }));
    expect(herds.parts.map(({ baselines }) => baselines[0]?.value)).toEqual(['52000', '310000']);
    const amended = must(
      await world.call('nga', resolutions.adoptResolution, { id, adoptedOn: '2024-12-21' }),
    );
    expect(amended.targets.map((target) => target.id)).toEqual([budget.id, herds.id, ids[4]]);

    const { updates } = must(await world.call('nga', announcements.listDraftUpdates, { id: draft.id }));
    expect(updates.find(({ was }) => was?.includes('4/5'))?.is).toContain('2/3 chỉ tiêu');
    expect(updates.filter(({ was }) => /con|tỷ đồng/.test(was ?? ''))).toEqual([]);
  });

  it('keep their tasks when they are adjusted, combined and split', async () => {
    const { world, save, open } = await readYear(resolution(ITEMS));
    must(await save([]));
    const { id, targets } = must(
      await world.call('nga', resolutions.amendResolution, { id: (await open()).resolution!.id }),
    );
    const [cows, pigs] = [targets[2]!, targets[3]!];
    const assign = async (title: string, targetId: string) =>
      must(
        await world.call('nga', tasks.createTask, {
          title,
          leadUnitId: world.unit.TINH,
          links: [{ kind: 'target', id: targetId }],
        }),
      );
    const tasksOf = async ({ id: targetId }: { id: string }) =>
      must(await world.call('nga', tasks.listTasks, { targetId }))
        .tasks.map(({ title }) => title)
        .sort();
    await assign('Lai tạo bò', cows.id);
    await assign('Tái đàn lợn', pigs.id);
    const adjusted = must(
      await world.call('nga', resolutions.updateTarget, {
        id,
        targetId: pigs.id,
        indicatorId: pigs.indicator!.id,
        period: '2024',
        operator: 'gte',
        baselines: [{ name: 'plan', value: '260000', isRating: true }],
      }),
    );
    await assign('Dập dịch', adjusted.id);
    expect(await tasksOf(adjusted)).toEqual(['Dập dịch', 'Tái đàn lợn']);
    const herds = must(
      await world.call('nga', resolutions.combineTargets, {
        id,
        title: 'Đàn gia súc',
        targetIds: [cows.id, adjusted.id],
      }),
    );
    expect(await tasksOf(herds)).toHaveLength(3);
    await assign('Vay vốn', herds.id);
    const split = must(await world.call('nga', resolutions.splitTarget, { id, targetId: herds.id }));
    expect(await Promise.all(split.targets.map(tasksOf))).toEqual([
      ['Lai tạo bò', 'Vay vốn'],
      ['Dập dịch', 'Tái đàn lợn', 'Vay vốn'],
    ]);
  });

  it('keep their place when they are combined and split after others were removed', async () => {
    const { world, save, open } = await readYear(resolution(ITEMS));
    must(await save([]));
    const { id, targets } = must(
      await world.call('nga', resolutions.amendResolution, { id: (await open()).resolution!.id }),
    );
    const ids = targets.map((target) => target.id);
    must(await world.call('nga', resolutions.removeTarget, { id, targetId: ids[0]! }));
    const herds = must(
      await world.call('nga', resolutions.combineTargets, {
        id,
        title: 'Đàn gia súc',
        targetIds: ids.slice(2, 4),
      }),
    );
    must(await world.call('nga', resolutions.splitTarget, { id, targetId: herds.id }));
    const split = must(await world.call('nga', resolutions.getResolution, { id }));
    expect(split.targets.map(({ baselines }) => baselines[0]?.value)).toEqual([
      '3600',
      '52000',
      '310000',
      '42',
    ]);
  });
});
