import type { VerbsOf } from '../slice.ts';
import type { contract } from './contract.ts';
import { registerDisbursements } from './verbs/register-disbursements.ts';
import { reportDisbursements } from './verbs/report-disbursements.ts';
import { getDisbursementSummary, listDisbursementProjects } from './verbs/summary.ts';

export const verbs: VerbsOf<typeof contract> = {
  getDisbursementSummary,
  listDisbursementProjects,
  reportDisbursements,
  registerDisbursements,
};
