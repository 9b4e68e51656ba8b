import { slice } from '../slice.ts';
import { contract } from './contract.ts';
import { verbs } from './verbs.ts';

export { listCapitalLines } from './queries/lines.ts';
export { findCapitalPlan, seesAllProjects, selectDecidedTotals } from './queries/plans.ts';
export { checkCapitalLines, listProposedFindings } from './verbs/findings.ts';
export { createCapitalPlan, getCapitalPlan, listCapitalPlans, setCapitalTotals } from './verbs/plans.ts';
export { saveCapitalLines } from './verbs/save-lines.ts';
export const capitalPlans = slice({ name: 'capital-plans', contract, verbs });
