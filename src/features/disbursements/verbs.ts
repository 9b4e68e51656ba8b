import type { VerbsOf } from '../slice.ts';
import type { contract } from './contract.ts';
import { listDisbursementLines, listDisbursementVersions } from './verbs/lines.ts';
import { listMoveProposals } from './verbs/list-move-proposals.ts';
import {
  getDisbursementPublication,
  getDisbursementReconciliation,
  publishDisbursement,
  reopenDisbursement,
} from './verbs/publication.ts';
import { registerDisbursements } from './verbs/register-disbursements.ts';
import { reportDisbursements } from './verbs/report-disbursements.ts';
import { getDisbursementSchedule, setDisbursementSchedule } from './verbs/schedule.ts';
import { removeDisbursementStatement, saveDisbursementStatement } from './verbs/statements.ts';
import { getDisbursementSummary, listDisbursementProjects } from './verbs/summary.ts';

export const verbs: VerbsOf<typeof contract> = {
  getDisbursementSummary,
  listDisbursementProjects,
  reportDisbursements,
  registerDisbursements,
  listDisbursementLines,
  listDisbursementVersions,
  listMoveProposals,
  getDisbursementSchedule,
  setDisbursementSchedule,
  getDisbursementReconciliation,
  saveDisbursementStatement,
  removeDisbursementStatement,
  publishDisbursement,
  getDisbursementPublication,
  reopenDisbursement,
};
