import { slice } from '../slice.ts';
import { contract } from './contract.ts';
import { edits } from './edits.ts';
import { prepareProjectsImport } from './verbs/import-projects.ts';
import { remindOfDecisions } from './verbs/reminders.ts';
import { verbs } from './verbs.ts';

export {
  FINISHED_STATUSES,
  HALTED_STATUSES,
  type ProjectFields,
  type ProjectStatus,
  projectFields,
} from './contract.ts';
export { listProjectDetails } from './queries/details.ts';
export { seesAllProjects, visibleTo as visibleProject } from './queries/visibility.ts';
export { findLikelyDuplicates, milestoneStanding, projectStanding, STATUS_NAMES } from './rules.ts';
export { type ProjectDraft, saveProjects } from './verbs/save-projects.ts';
export const projects = slice({
  name: 'projects',
  contract,
  verbs,
  edits,
  prepare: prepareProjectsImport,
  remind: remindOfDecisions,
});
