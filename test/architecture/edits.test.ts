// Two windows, one record: every endpoint that saves a record keeps what a colleague changed since the form was opened, or names it.
import { describe, expect, it } from 'vitest';
import { contract as cascade } from '../../src/features/cascade/contract.ts';
import { contract as conferences } from '../../src/features/conferences/contract.ts';
import { contract as documents } from '../../src/features/documents/contract.ts';
import { contract as exchange } from '../../src/features/exchange/contract.ts';
import { contract as financialPlans } from '../../src/features/financial-plans/contract.ts';
import { slices } from '../../src/features/index.ts';
import { contract as indicators } from '../../src/features/indicators/contract.ts';
import { contract as notices } from '../../src/features/notices/contract.ts';
import { contract as people } from '../../src/features/people/contract.ts';
import { contract as programme } from '../../src/features/programme/contract.ts';
import { contract as projects } from '../../src/features/projects/contract.ts';
import { contract as resolutions } from '../../src/features/resolutions/contract.ts';
import { contract as tasks } from '../../src/features/tasks/contract.ts';
import { hasLabel } from '../../src/kernel/field-labels.ts';
import { newId } from '../../src/kernel/ids.ts';
import { openTestApp, type World } from '../harness/index.ts';
import { DISBURSEMENT_FORMS } from './disbursement-cases.ts';
import { STEERING_FORMS } from './steering-forms.ts';

/** Saves that need no protection, each with its reason. */
const EXEMPT: Record<string, string> = {
  'notices.setMailChoices': 'the choices of the person who saves them',
  'indicators.updateComposite': 'needs the version that the person saw',
  'indicators.setReportDues': 'adds due days; what was due is named and stays until replaced',
  'plans.assignPlans': 'each plan carries the version that the person saw, and earlier versions are kept',
  'announcements.saveAnnouncement': 'needs the revision that the person saw',
  'announcements.setCommentsOpen': 'one switch: it says what was pressed, whatever it was before',
};

type Fields = Record<string, unknown>;
type Form = {
  /** What names the record, and what is sent along but is no field of it. */
  ids: Fields;
  /** As the form was opened. */
  opened: Fields;
  /** What the first person changes, and what the second one would make of the same field. */
  first: Fields;
  clash: Fields;
  /** What the second person changes beside it; left out where there is one field only. */
  beside?: Fields;
};

const { store, newWorld } = await openTestApp();

const INDICATOR = {
  code: 'THU',
  nameVi: 'Thu ngân sách',
  definition: null,
  unit: 'tỷ đồng',
  direction: 'up' as const,
  area: 'economy' as const,
};
const addIndicator = async (world: World, code = 'THU') =>
  (await world.call('nga', indicators.createIndicator, { ...INDICATOR, code })).body;
const addConference = async (world: World) => {
  const fields = {
    title: 'Hội nghị',
    organ: 'Ban Chấp hành',
    period: '2021',
    days: ['2021-12-01'],
    incumbents: 50,
  };
  const { body } = await world.call('nga', conferences.createConference, { ...fields, place: 'Hội trường' });
  return { id: body.id, fields: { ...fields, place: 'Hội trường' } };
};
const addItems = async (world: World, id: string) => {
  const items: string[] = [];
  for (const title of ['Một', 'Hai', 'Ba'])
    items.push((await world.call('nga', conferences.addAgendaItem, { id, title })).body.id);
  return items;
};
const addDraft = async (world: World) => {
  const opened = { title: 'Nghị quyết', theme: 'Tăng tốc' };
  return {
    opened,
    id: (await world.call('nga', resolutions.createResolution, { ...opened, period: '2021' })).body.id,
  };
};
const targetFields = (indicatorId: string) => ({
  indicatorId,
  title: 'Thu',
  period: '2021',
  operator: 'gte' as const,
  area: 'economy' as const,
  baselines: [{ name: 'plan' as const, value: '5000', isRating: true }],
});
const orderOf = (ids: string[]) => [ids, [ids[1], ids[0], ids[2]], [ids[2], ids[1], ids[0]]];

const FORMS: Record<string, (world: World) => Promise<Form>> = {
  'people.updateBody': async (world) => {
    const { name, shortName, kind, place } = (await world.call('nga', people.getBody)).body;
    return {
      ids: {},
      opened: { name, shortName, kind, place },
      first: { name: 'Tỉnh ủy A' },
      clash: { name: 'Tỉnh ủy B' },
      beside: { place: 'Mỏ Cày' },
    };
  },
  'people.updateUnit': async (world) => ({
    ids: { id: world.unit.STC },
    opened: { name: 'Sở Tài chính', shortName: null },
    first: { name: 'Sở Tài chính tỉnh' },
    clash: { name: 'Sở TC' },
    beside: { shortName: 'STC' },
  }),
  'people.updatePerson': async (world) => ({
    ids: { id: world.person.hoa },
    opened: { name: 'Lê Thị Hoa', title: null },
    first: { name: 'Lê Thị Hòa' },
    clash: { name: 'Lê Hoa' },
    beside: { title: 'Chuyên viên' },
  }),
  'notices.setReminderSettings': async (world) => ({
    ids: {},
    opened: (await world.call('quan', notices.getReminderSettings)).body,
    first: { giveUpAfter: 41 },
    clash: { giveUpAfter: 42 },
    beside: { urgentPerDay: 4 },
  }),
  'public-projects.setOpenDataSettings': async () => ({
    ids: {},
    opened: { prefix: null, licenseUrl: null },
    first: { prefix: 'oc4ids-aaaaaa' },
    clash: { prefix: 'oc4ids-bbbbbb' },
    beside: { licenseUrl: 'https://example.vn/giay-phep' },
  }),
  'documents.updateDocument': async (world) => {
    const opened = { type: 'bao_cao' as const, title: 'Báo cáo', note: 'Bản in' };
    const { body } = await world.call('nga', documents.createDocument, opened);
    return {
      ids: { id: body.id, expectedRevision: body.revision },
      opened,
      first: { title: 'Báo cáo năm' },
      clash: { title: 'Báo cáo quý' },
      beside: { note: 'Bản giấy' },
    };
  },
  'documents.updateTerm': async (world) => {
    const opened = { name: 'Khóa XI', startsOn: '2020-10-01', endsOn: '2025-10-01' };
    const { body } = await world.call('nga', documents.createTerm, { ...opened, issuerSymbol: 'TU' });
    return {
      ids: { id: body.id },
      opened,
      first: { name: 'Nhiệm kỳ XI' },
      clash: { name: 'Khóa 11' },
      beside: { endsOn: '2025-09-30' },
    };
  },
  'indicators.updateIndicator': async (world) => {
    const { id, version } = await addIndicator(world);
    return {
      ids: { id, expectedVersion: version },
      opened: INDICATOR,
      first: { nameVi: 'Thu' },
      clash: { nameVi: 'Thu nội địa' },
      beside: { definition: 'Thu cân đối' },
    };
  },
  'indicators.updateDimension': async (world) => {
    const members = ['NAM', 'NU'].map((code) => ({ code, nameVi: code }));
    const fields = { code: 'GIOI', nameVi: 'Giới', nameEn: 'Sex' };
    const { body } = await world.call('nga', indicators.createDimension, { ...fields, members });
    return {
      ids: { id: body.id, expectedVersion: body.version },
      opened: { ...fields, members: body.members },
      first: { nameVi: 'Giới tính' },
      clash: { nameVi: 'Nam, nữ' },
      beside: { nameEn: 'Gender' },
    };
  },
  'resolutions.updateResolution': async (world) => {
    const { id, opened } = await addDraft(world);
    return {
      ids: { id },
      opened,
      first: { title: 'Nghị quyết 2021' },
      clash: { title: 'NQ' },
      beside: { theme: 'Bứt phá' },
    };
  },
  'resolutions.updateTarget': async (world) => {
    const { id } = await addDraft(world);
    const opened = targetFields((await addIndicator(world)).id);
    const { body } = await world.call('nga', resolutions.addTarget, { ...opened, id });
    return {
      ids: { id, targetId: body.id },
      opened,
      first: { title: 'Thu ngân sách' },
      clash: { title: 'Tổng thu' },
      beside: { area: 'society' },
    };
  },
  'resolutions.orderTargets': async (world) => {
    const { id } = await addDraft(world);
    const ids: string[] = [];
    for (const code of ['A', 'B', 'C']) {
      const fields = targetFields((await addIndicator(world, code)).id);
      ids.push((await world.call('nga', resolutions.addTarget, { ...fields, id })).body.id);
    }
    const [targetIds, one, other] = orderOf(ids);
    return { ids: { id }, opened: { targetIds }, first: { targetIds: one }, clash: { targetIds: other } };
  },
  'conferences.updateConference': async (world) => {
    const { id, fields } = await addConference(world);
    return {
      ids: { id },
      opened: fields,
      first: { title: 'Hội nghị 7' },
      clash: { title: 'Hội nghị 8' },
      beside: { place: 'Nhà văn hóa' },
    };
  },
  'conferences.updateAgendaItem': async (world) => {
    const { id } = await addConference(world);
    const opened = { title: 'Thảo luận', presenter: 'Chủ tọa' };
    const { body } = await world.call('nga', conferences.addAgendaItem, { ...opened, id });
    return {
      ids: { id, itemId: body.id },
      opened,
      first: { title: 'Thảo luận tổ' },
      clash: { title: 'Chất vấn' },
      beside: { presenter: 'Thư ký' },
    };
  },
  'conferences.orderAgenda': async (world) => {
    const { id } = await addConference(world);
    const [itemIds, one, other] = orderOf(await addItems(world, id));
    return { ids: { id }, opened: { itemIds }, first: { itemIds: one }, clash: { itemIds: other } };
  },
  'conferences.setAttendance': async (world) => {
    const { id } = await addConference(world);
    const people = (an: string) => [{ name: 'An', title: null, role: 'member', state: an, reason: null }];
    await world.call('nga', conferences.setAttendance, { id, people: people('unknown') as never });
    return {
      ids: { id },
      opened: { people: people('unknown') },
      first: { people: people('present') },
      clash: { people: people('absent') },
    };
  },
  'projects.updateProject': async (world) => {
    const opened = {
      code: 'CT-1',
      name: 'Cầu',
      kind: 'key_work' as const,
      ownerUnitId: world.unit.STC,
      investor: 'A',
    };
    const { body } = await world.call('nga', projects.createProject, opened);
    return {
      ids: { id: body.id, expectedRevision: body.revision, reason: 'Sửa' },
      opened,
      first: { name: 'Cầu Rạch Miễu' },
      clash: { name: 'Cầu 2' },
      beside: { investor: 'B' },
    };
  },
  'programme.updateProgrammeItem': async (world) => {
    const opened = { content: 'Báo cáo năm', leadUnitId: world.unit.STC, basis: 'Quy chế' };
    const { body } = await world.call('nga', programme.createProgrammeItem, { ...opened, year: 2021 });
    return {
      ids: { id: body.id, expectedRevision: body.revision },
      opened,
      first: { content: 'Báo cáo kết quả năm' },
      clash: { content: 'Báo cáo chuyên đề' },
      beside: { basis: 'Nghị quyết' },
    };
  },
  ...STEERING_FORMS,
  ...DISBURSEMENT_FORMS,
  'tasks.updateTask': async (world) => {
    const opened = { title: 'Rà soát', leadUnitId: world.unit.STC, product: 'Báo cáo' };
    const { body } = await world.call('nga', tasks.createTask, opened);
    return {
      ids: { id: body.id, expectedRevision: body.revision },
      opened,
      first: { title: 'Rà soát thu' },
      clash: { title: 'Rà soát chi' },
      beside: { product: 'Kế hoạch' },
    };
  },
  'tasks.saveTaskSettings': async (world) => ({
    ids: {},
    opened: (await world.call('nga', tasks.getTaskSettings)).body,
    first: { urgentDays: 3 },
    clash: { urgentDays: 4 },
    beside: { manyDays: 9 },
  }),
  'cascade.changeDuty': async (world) => {
    const { body } = await world.call('nga', documents.createDocument, {
      type: 'nghi_quyet',
      title: 'Nghị quyết',
      symbol: '03-NQ/TU',
      issuedOn: '2021-01-29',
    });
    const asked = { id: body.id, unitIds: [world.unit.STC], note: 'Gửi bản giấy', dueOn: '2021-03-01' };
    const tree = (await world.call('nga', cascade.requireImplementing, asked)).body.cascade;
    const { id, revision } = tree.nodes[0]!.duty!;
    return {
      ids: { id, expectedRevision: revision },
      opened: { note: asked.note, dueOn: asked.dueOn },
      first: { note: 'Gửi cả tệp' },
      clash: { note: 'Gửi thư' },
      beside: { dueOn: '2021-04-01' },
    };
  },
  'financial-plans.updateFinancialPlan': async (world) => {
    const plan = { kind: 'five_year', firstYear: 2021 } as const;
    return {
      ids: { id: (await world.call('nga', financialPlans.createFinancialPlan, plan)).body.id },
      opened: { generalAim: null, measures: null },
      first: { generalAim: 'Tăng thu' },
      clash: { generalAim: 'Giảm nợ' },
      beside: { measures: 'Chống thất thu' },
    };
  },
  'exchange.setCentralNames': async (world) => {
    const { status, evaluation, column } = (await world.call('nga', exchange.getCentralNames)).body;
    const [state, grade] = [Object.keys(status)[0]!, Object.keys(evaluation)[0]!];
    return {
      ids: {},
      opened: { status, evaluation, column },
      first: { status: { ...status, [state]: 'Một' } },
      clash: { status: { ...status, [state]: 'Hai' } },
      beside: { evaluation: { ...evaluation, [grade]: 'Tốt lắm' } },
    };
  },
  'exchange.updateWebhook': async (world) => {
    const opened = { name: 'Trục', url: 'https://hooks.example.vn/a', kinds: ['grading' as const] };
    const { body } = await world.call('quan', exchange.createWebhook, opened);
    return {
      ids: { id: body.webhook.id },
      opened: { ...opened, isActive: true },
      first: { name: 'Trục A' },
      clash: { name: 'Trục B' },
      beside: { isActive: false },
    };
  },
  'insights.setPlanPath': async (world) => ({
    ids: { indicatorId: (await addIndicator(world)).id, unitId: world.unit.TINH, year: 2021 },
    opened: { points: [] },
    first: { points: [{ month: 6, value: '10' }] },
    clash: { points: [{ month: 6, value: '20' }] },
  }),
};

const routes = slices.flatMap((slice) =>
  Object.entries(slice.routes).map(([name, route]) => ({ name: `${slice.name}.${name}`, ...route })),
);
const edits = routes.filter(({ edit }) => edit);

describe('saving a record', () => {
  it('is protected wherever it replaces what is stored, or exempt for a reason', () => {
    const replacing = routes.filter(
      ({ endpoint }) => endpoint.method === 'PUT' || endpoint.method === 'PATCH',
    );
    const open = replacing.filter(({ edit, name }) => !edit && !(name in EXEMPT)).map(({ name }) => name);
    expect(open, 'add the endpoint to the edits.ts of its slice').toEqual([]);
    expect(Object.keys(FORMS).sort()).toEqual(edits.map(({ name }) => name).sort());
  });

  it.each(edits)('$name', async ({ name, endpoint, edit }) => {
    const world = await newWorld();
    // Two people who may both do everything.
    for (const [who, role] of [
      ['nga', 'administrator'],
      ['quan', 'office'],
    ] as const)
      await store.db
        .insertInto('role_grant')
        .values({ body_id: world.bodyId, id: newId(), person_id: world.person[who], role, unit_id: null })
        .execute();
    const { ids, opened, first, clash, beside } = await FORMS[name]!(world);
    const save = (who: 'nga' | 'quan', fields: Fields) =>
      world.call(who, endpoint, { ...ids, ...opened, ...fields } as never);
    const stored = async () =>
      (await world.run('nga', (ctx) => edit!.read(ctx, { ...ids, ...opened }))) as Fields;
    expect(
      [...Object.keys(opened)].filter((field) => !hasLabel(field) && !(field in (edit?.labels ?? {}))),
    ).toEqual([]);
    const [field] = Object.keys(first) as [string];
    expect(await save('nga', { ...first, before: opened })).toMatchObject({ status: 200 });
    const kept = (await stored())[field];
    if (beside) {
      expect(await save('quan', { ...beside, before: opened })).toMatchObject({ status: 200 });
      expect(await stored()).toMatchObject({ ...beside, ...first });
    }
    const refused = await save('quan', { ...clash, before: opened });
    expect(refused.body).toMatchObject({ status: 409, reason: 'changed_meanwhile', conflicts: [{ field }] });
    expect(refused.body.detail).toContain('Nguyễn Thị Nga');
    // A program, or a page from before, that sends the whole old form.
    expect((await save('quan', {})).status).toBe(409);
    expect((await stored())[field]).toEqual(kept);
    const { stored: now, withMine } = refused.body.conflicts![0]!;
    const chosen = await save('quan', { [field]: withMine, before: { ...opened, [field]: now } });
    expect(chosen.status).toBe(200);
    expect((await stored())[field]).not.toEqual(kept);
  });
});
