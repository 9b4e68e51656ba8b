import { slice } from '../slice.ts';
import { contract } from './contract.ts';
import { verbs } from './verbs.ts';

export { findPublishedDisbursement, listPublishedMonths } from './queries/publications.ts';
export { registerDisbursements } from './verbs/register-disbursements.ts';
export { listDisbursementFindings, reportDisbursements } from './verbs/report-disbursements.ts';
export { getDisbursementSummary, readDisbursementYear } from './verbs/summary.ts';
export const disbursements = slice({ name: 'disbursements', contract, verbs });
