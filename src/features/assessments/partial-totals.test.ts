// A total over some of the districts is not the result of the province.
import { describe, expect, it } from 'vitest';
import { openSharedApp } from '../../../test/harness/index.ts';
import { acceptAll, must } from '../../../test/harness/read-documents.ts';
import { contract as indicators } from '../indicators/contract.ts';
import { contract as people } from '../people/contract.ts';
import { contract as plans } from '../plans/contract.ts';
import { contract as resolutions } from '../resolutions/contract.ts';
import { contract as yearPapers } from '../year-papers/contract.ts';
import { contract } from './contract.ts';

const { newWorld } = await openSharedApp();

const withDistricts = async ({ formula }: { formula?: string } = {}) => {
  const world = await newWorld();
  const { TINH, BT } = world.unit;
  const addUnit = async (code: string, more = {}) => {
    const unit = { code, name: `Huyện ${code}`, kind: 'district' as const, parentId: TINH, ...more };
    return must(await world.call('quan', people.createUnit, unit)).id;
  };
  const [BD, CL] = [await addUnit('BD'), await addUnit('CL')];
  must(await world.call('quan', people.closeUnit, { id: await addUnit('CU'), on: '2021-03-01' }));
  const addIndicator = async (code: string, more: object) => {
    const fields = { code, nameVi: code, unit: 'tấn', direction: 'up', area: 'economy', ...more };
    return must(await world.call('nga', indicators.createIndicator, fields as never)).id;
  };
  const sums = { frequency: 'quarter', unitAggregation: 'sum', timeAggregation: 'sum' };
  const indicatorId = await addIndicator('MUOI', sums);
  const { id } = must(await world.call('nga', resolutions.createResolution, { title: 'NQ', period: '2021' }));
  must(
    await world.call('nga', resolutions.addTarget, {
      id,
      indicatorId: formula ? await addIndicator('TINH_RA', { formula }) : indicatorId,
      unitId: TINH,
      period: '2021',
      operator: 'gte',
      baselines: [{ name: 'plan', isRating: true, value: '100' }],
    } as never),
  );
  must(await world.call('nga', resolutions.adoptResolution, { id, adoptedOn: '2021-01-05' }));
  const report = async (unitId: string, value: string, period = '2021') =>
    must(await world.call('nga', indicators.reportValue, { indicatorId, unitId, period, value }));
  const overview = async () => must(await world.call('mai', contract.getOverview, { year: 2021 }));
  const row = async () => (await overview()).rows[0];
  return { world, indicatorId, report, overview, row, addUnit, TINH, BT, BD, CL };
};

const QUARTERS = ['2021-Q1', '2021-Q2', '2021-Q3', '2021-Q4'];
const RATED = { band: 'met_or_exceeded', result: { owing: 0 } };

describe('a total over districts without due dates', () => {
  it('is neither rated nor published until each existing district has a figure or a reason', async () => {
    const { world, indicatorId, report, row, BT, BD, CL } = await withDistricts();
    await report(BT, '40');
    expect(await row()).toMatchObject({ band: 'no_data', result: { value: '40', owing: 2 } });
    const { id } = must(await world.call('nga', contract.takeSnapshot, { period: '2021', reason: 'Thử' }));
    const { content } = must(await world.call('mai', contract.getSnapshot, { id }));
    expect(content.facts.filter(({ part }) => part === 'value')).toEqual([]);
    const { columns } = must(await world.call('nga', yearPapers.listYearPapers, { year: 2021 }));
    expect(columns).toMatchObject([{ result: null }]);
    await report(BD, '70');
    const none = { indicatorId, unitId: CL, period: '2021', noFigureReason: 'not_applicable' as const };
    must(await world.call('nga', indicators.reportValue, none));
    expect(await row()).toMatchObject(RATED);
  });

  it('is partial where a district has only some of its communes', async () => {
    const { world, report, row, addUnit, BT, BD, CL } = await withDistricts();
    await addUnit('AT', { kind: 'commune', parentId: BT });
    for (const unitId of [world.unit.BTX, BD, CL]) await report(unitId, '40');
    expect(await row()).toMatchObject({ band: 'no_data', result: { value: '120', owing: 1 } });
    await report(BT, '50');
    expect(await row()).toMatchObject(RATED);
  });

  it('is partial when it is summed over quarters', async () => {
    const { report, row, BT } = await withDistricts();
    for (const quarter of QUARTERS) await report(BT, '10', quarter);
    expect(await row()).toMatchObject({ band: 'no_data', result: { value: '40', owing: 2 } });
  });

  it('is partial when a formula uses it', async () => {
    const { report, row, BT } = await withDistricts({ formula: '[MUOI] * 2' });
    await report(BT, '40');
    expect(await row()).toMatchObject({ band: 'no_data', result: { value: '80', owing: 2 } });
  });

  it('gives way to the province’s own figures of parts of the year', async () => {
    const { report, row, TINH, BT } = await withDistricts();
    await report(BT, '40');
    await report(TINH, '80', '2021-9M');
    expect(await row()).toMatchObject({ result: { value: '80', period: '2021-9M', owing: 0 } });
    for (const quarter of QUARTERS) await report(TINH, '30', quarter);
    // Nine months and the fourth quarter.
    expect(await row()).toMatchObject({ ...RATED, result: { value: '110' } });
  });

  it('names the districts’ figures, and is an estimate if one of them is', async () => {
    const { world, indicatorId, report, row, BT, BD, CL } = await withDistricts();
    const estimate = { indicatorId, unitId: CL, period: '2021', value: '40', vintage: 'estimate' as const };
    const values = [
      await report(BT, '40'),
      await report(BD, '40'),
      must(await world.call('nga', indicators.reportValue, estimate)),
    ];
    const result = (await row())?.result;
    expect(result).toMatchObject({ value: '120', vintage: 'estimate' });
    expect(result?.inputIds?.toSorted()).toEqual(values.map(({ id }) => id).toSorted());
  });

  it('needs only the districts that were given a plan', async () => {
    const { world, indicatorId, report, row, BT, BD } = await withDistricts();
    await report(BT, '60');
    await report(BD, '60');
    expect(await row()).toMatchObject({ band: 'no_data' });
    const given = [BT, BD].map((unitId) => ({ unitId, value: '50' }));
    must(await world.call('nga', plans.assignPlans, { indicatorId, period: '2021', plans: given } as never));
    expect(await row()).toMatchObject(RATED);
  });

  it('does not take a district without a plan for one with a plan', async () => {
    const { world, indicatorId, report, row, addUnit, BD, CL } = await withDistricts();
    const given = [BD, CL].map((unitId) => ({ unitId, value: '50' }));
    must(await world.call('nga', plans.assignPlans, { indicatorId, period: '2021', plans: given } as never));
    for (const unitId of [BD, await addUnit('GT')]) await report(unitId, '60');
    expect(await row()).toMatchObject({ band: 'no_data', result: { value: '120', owing: 1 } });
  });

  it('needs only last year’s districts, if they added up to the province’s own figure', async () => {
    const { report, row, TINH, BT, BD } = await withDistricts();
    for (const period of ['2020', '2021']) for (const unitId of [BT, BD]) await report(unitId, '60', period);
    expect(await row()).toMatchObject({ band: 'no_data' });
    await report(TINH, '300', '2020');
    expect(await row()).toMatchObject({ band: 'no_data' });
    await report(TINH, '120', '2020');
    expect(await row()).toMatchObject(RATED);
  });
});

describe('a total over departments without due dates', () => {
  const REPORT = `UBND TỈNH BẾN TRE
SỞ TÀI CHÍNH
Số: 41/BC-STC
Bến Tre, ngày 18 tháng 12 năm 2021

BÁO CÁO
Kết quả thực hiện nhiệm vụ năm 2021

Năm 2021, Sở đã giải ngân vốn đầu tư công đạt 120 tỷ đồng.`;

  const withTarget = async (owner?: 'indicator' | 'target') => {
    const world = await newWorld();
    const { TINH, STC } = world.unit;
    const { id: indicatorId } = must(
      await world.call('nga', indicators.createIndicator, {
        code: 'GN',
        nameVi: 'Giải ngân vốn đầu tư công',
        unit: 'tỷ đồng',
        direction: 'up',
        area: 'economy',
        unitAggregation: 'sum',
        ...(owner === 'indicator' && { ownerUnitId: STC }),
      }),
    );
    const { id } = must(
      await world.call('nga', resolutions.createResolution, { title: 'NQ', period: '2021' }),
    );
    must(
      await world.call('nga', resolutions.addTarget, {
        id,
        indicatorId,
        unitId: TINH,
        period: '2021',
        operator: 'gte',
        baselines: [{ name: 'plan', isRating: true, value: '100' }],
        ...(owner === 'target' && { ownerUnitId: STC }),
      } as never),
    );
    must(await world.call('nga', resolutions.adoptResolution, { id, adoptedOn: '2021-01-05' }));
    const report = async (unitId: string) =>
      must(
        await world.call('nga', indicators.reportValue, {
          indicatorId,
          unitId,
          period: '2021',
          value: '120',
        }),
      );
    const row = async () => must(await world.call('mai', contract.getOverview, { year: 2021 })).rows[0];
    return { world, indicatorId, report, row };
  };

  it('is complete with the typed figure of one department, unless others were given a plan', async () => {
    const { world, indicatorId, report, row } = await withTarget();
    const { STC, SCT } = world.unit;
    await report(STC);
    expect(await row()).toMatchObject(RATED);
    const given = [STC, SCT].map((unitId) => ({ unitId, value: '50' }));
    must(await world.call('nga', plans.assignPlans, { indicatorId, period: '2021', plans: given } as never));
    expect(await row()).toMatchObject({ band: 'no_data', result: { owing: 1 } });
  });

  it.each(['indicator', 'target'] as const)(
    'is complete with the report of the owner of the %s',
    async (owner) => {
      const { world, row } = await withTarget(owner);
      await acceptAll(world, REPORT);
      expect(await row()).toMatchObject({ ...RATED, result: { value: '120', how: 'units', owing: 0 } });
    },
  );

  it('is partial with a figure from the report of a department that is not responsible', async () => {
    const { world, row } = await withTarget();
    await acceptAll(world, REPORT);
    expect(await row()).toMatchObject({ band: 'no_data', result: { value: '120', how: 'units', owing: 1 } });
  });
});

it('lists a total of districts that exceeds the province’s own figure by more than rounding', async () => {
  const { report, overview, TINH, BT, BD } = await withDistricts();
  await report(TINH, '100');
  await report(BT, '60');
  await report(BD, '41');
  expect((await overview()).findings).toEqual([]);
  await report(BD, '65');
  expect((await overview()).findings).toMatchObject([
    { code: 'two_values', message: { vi: 'MUOI: 2 đơn vị cộng lại là 125, lớn hơn số chung 100' } },
  ]);
});
