// Disbursement for tests. Amounts are million đồng.
import { contract } from '../../src/features/disbursements/contract.ts';
import { bodyOf } from './investment.ts';
import type { World } from './world.ts';

/** Records the Treasury's total as the sum of the projects, and publishes the month. */
export const publishMonth = async (world: World, year: number, month: number): Promise<void> => {
  const { total } = bodyOf(await world.call('nga', contract.getDisbursementSummary, { year, month }));
  const statement = { issuer: 'Kho bạc Nhà nước', totals: [{ scope: 'total' as const, paid: total.paid }] };
  bodyOf(await world.call('nga', contract.saveDisbursementStatement, { year, month, ...statement }));
  bodyOf(await world.call('nga', contract.publishDisbursement, { year, month }));
};
