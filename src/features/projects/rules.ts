export { compareFields, type NamedFields } from './rules/changes.ts';
export { byDecisionOrder, computeOverrun, DECISION_NAMES, findApprovedCost } from './rules/decisions.ts';
export { findLikelyDuplicates } from './rules/duplicates.ts';
export { computeGroup, findGroupLimits, findPolicyDecider } from './rules/groups.ts';
export { milestoneStanding, projectStanding } from './rules/standing.ts';
export {
  KIND_NAMES,
  PART_SHEETS,
  PROJECT_COLUMNS,
  type ProjectColumn,
  STATUS_NAMES,
  YES_NO,
} from './rules/workbook.ts';
