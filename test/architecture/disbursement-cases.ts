// The forms of disbursement for edits.test.ts, and its reports for unit-scope.test.ts.
import { contract } from '../../src/features/disbursements/contract.ts';
import type { PersonName, UnitCode, World } from '../harness/index.ts';
import { addPlan, addProject } from '../harness/investment.ts';

const curveFrom = (percent: string) => [...Array<string>(12).fill(percent), '100'];

export const DISBURSEMENT_FORMS = {
  'disbursements.setDisbursementSchedule': async (world: World) => {
    await addPlan(world);
    const opened = { curve: curveFrom('10'), dueDay: 5 };
    await world.call('nga', contract.setDisbursementSchedule, { year: 2021, ...opened });
    return {
      ids: { year: 2021 },
      opened,
      first: { dueDay: 7 },
      clash: { dueDay: 10 },
      beside: { curve: curveFrom('20') },
    };
  },
  'disbursements.saveDisbursementStatement': async (world: World) => {
    await addPlan(world);
    const ids = { year: 2021, month: 11 };
    const total = { scope: 'total', key: null, paid: '5', percent: null, base: 'plan' } as const;
    const opened = { issuer: 'Kho bạc', documentId: null, totals: [total] };
    await world.call('nga', contract.saveDisbursementStatement, { ...ids, ...opened });
    return {
      ids,
      opened,
      first: { issuer: 'Sở Tài chính' },
      clash: { issuer: 'UBND tỉnh' },
      beside: { totals: [{ ...total, paid: '6' }] },
    };
  },
};

const addLine = async (world: World, unit: UnitCode) => {
  const projectId = await addProject(world, 'DA-01', { ownerUnitId: world.unit[unit] });
  const { lines } = await addPlan(world, { lines: [{ projectId, source: 'central', assigned: '10' }] });
  return { lineId: lines[0]!.id, month: 1 };
};

export const DISBURSEMENT_ATTEMPTS = {
  'disbursements.reportDisbursements': async (world: World, who: PersonName, unit: UnitCode) => {
    const figures = [{ ...(await addLine(world, unit)), paid: '1' }];
    return (await world.call(who, contract.reportDisbursements, { figures })).status === 200;
  },
  'disbursements.registerDisbursements': async (world: World, who: PersonName, unit: UnitCode) => {
    const amounts = [{ ...(await addLine(world, unit)), amount: '1' }];
    return (await world.call(who, contract.registerDisbursements, { amounts })).status === 200;
  },
};
