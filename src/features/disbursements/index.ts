import { slice } from '../slice.ts';
import { contract } from './contract.ts';
import { edits } from './edits.ts';
import { remindOfDisbursements } from './verbs/reminders.ts';
import { verbs } from './verbs.ts';

export type { Figures, ProjectFigures, Summary } from './contract.ts';
export { listOwedDisbursements } from './queries/owed.ts';
export { monthEndsOn } from './rules/calendar.ts';
export { listMoveProposals } from './verbs/list-move-proposals.ts';
export { getDisbursementReconciliation } from './verbs/publication.ts';
export { listDisbursementFindings, reportDisbursements } from './verbs/report-disbursements.ts';
export { getDisbursementSummary, readDisbursementYear } from './verbs/summary.ts';
export const disbursements = slice({
  name: 'disbursements',
  contract,
  verbs,
  edits,
  remind: remindOfDisbursements,
});
