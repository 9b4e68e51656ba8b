// Four new indicators that take their figures from the capital plans. No target of the resolutions uses them.
import { contract, MEASURES } from '../../src/features/investment-indicators/contract.ts';
import type { Seeder } from '../seeder.ts';

export const seedInvestmentIndicators = async ({ call }: Seeder): Promise<void> => {
  await call('vanphong', '2021-12-03 08:30', contract.connectInvestmentIndicators, {
    connections: MEASURES.map((measure) => ({ measure })),
  });
};
