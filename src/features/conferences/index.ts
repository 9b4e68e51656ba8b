import { slice } from '../slice.ts';
import { contract } from './contract.ts';
import { edits } from './edits.ts';
import { preparePapers } from './verbs/papers.ts';
import { verbs } from './verbs.ts';

export type { AgendaItem, Conclusion, Conference, ConferenceHead, Motion } from './contract.ts';
export const conferences = slice({ name: 'conferences', contract, verbs, edits, prepare: preparePapers });
export { listAgenda } from './queries/agenda.ts';
export { listAttendance, presenceOf } from './queries/attendance.ts';
export {
  type ConferenceRow,
  getConferenceRow,
  selectConferences,
  statusOf,
  toHead,
} from './queries/conferences.ts';
export { listConclusions, listMotions } from './queries/motions.ts';
export { listPapers } from './queries/papers.ts';
export {
  attendsClosedPart,
  getVisibleItem,
  isInClosedPart,
  listVisibleItems,
  type Seat,
  type Viewer,
  type VisibleItem,
  viewerOf,
  visibleItem,
} from './queries/viewer.ts';
export { eventDataOf, hasPassed, votesNeeded } from './rules.ts';
export { addAgendaItem, orderAgenda } from './verbs/agenda.ts';
export { checkSeating } from './verbs/check-seating.ts';
export { recordConclusion } from './verbs/conclusions.ts';
export { getConference } from './verbs/conferences.ts';
export { insertMotion, withdrawMotion } from './verbs/motions.ts';
export { linkPaper } from './verbs/papers.ts';
export { requireAct } from './verbs/require-act.ts';
