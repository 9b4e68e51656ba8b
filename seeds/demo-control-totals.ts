// Control totals of the demo data.
import { contract } from '../src/features/disbursements/contract.ts';
import type { Office } from './demo-capital.ts';

/** The Treasury's totals agree with the projects, so the office publishes the month. */
export const seedPublication = async (
  { seeder: { call }, who }: Office,
  year: number,
  month: number,
  at: string,
): Promise<void> => {
  const { total, bySource } = await call(who, at, contract.getDisbursementSummary, { year, month });
  await call(who, at, contract.saveDisbursementStatement, {
    year,
    month,
    issuer: 'Kho bạc Nhà nước (minh họa)',
    totals: [
      { scope: 'total', paid: total.paid },
      ...bySource.map(({ source, paid }) => ({ scope: 'source' as const, key: source, paid })),
    ],
  });
  await call(who, at, contract.publishDisbursement, { year, month });
};
