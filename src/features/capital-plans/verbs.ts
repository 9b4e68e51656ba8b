import type { VerbsOf } from '../slice.ts';
import type { contract } from './contract.ts';
import { checkCapitalLines } from './verbs/findings.ts';
import { createCapitalPlan, getCapitalPlan, listCapitalPlans, setCapitalTotals } from './verbs/plans.ts';
import { saveCapitalLines } from './verbs/save-lines.ts';

export const verbs: VerbsOf<typeof contract> = {
  listCapitalPlans,
  getCapitalPlan,
  createCapitalPlan,
  setCapitalTotals,
  checkCapitalLines,
  saveCapitalLines,
};
