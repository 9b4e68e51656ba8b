export { compareFields, type NamedFields } from './rules/changes.ts';
export { byDecisionOrder, computeOverrun, DECISION_NAMES, findApprovedCost } from './rules/decisions.ts';
export { findLikelyDuplicates } from './rules/duplicates.ts';
export { computeGroup, findGroupLimits, findPolicyDecider } from './rules/groups.ts';
export { milestoneStanding, projectStanding } from './rules/standing.ts';
export {
  KIND_NAMES,
  MILESTONE_COLUMNS,
  type MilestoneColumn,
  PROJECT_COLUMNS,
  type ProjectColumn,
  STATUS_NAMES,
} from './rules/workbook.ts';
