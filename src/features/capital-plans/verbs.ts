import type { VerbsOf } from '../slice.ts';
import type { contract } from './contract.ts';
import { carryOverCapital } from './verbs/carry-over.ts';
import { checkCapitalLines, explainCapitalFinding, listCapitalFindings } from './verbs/findings.ts';
import { listMediumTermProjects } from './verbs/medium-term.ts';
import {
  createCapitalPlan,
  deleteCapitalPlan,
  getCapitalPlan,
  listCapitalPlans,
  setCapitalTotals,
} from './verbs/plans.ts';
import { getProjectCapital, listProjectCapitalChanges } from './verbs/project-capital.ts';
import { saveCapitalLines } from './verbs/save-lines.ts';
import { searchCapitalLines } from './verbs/search-lines.ts';
import { listCapitalSteps, recordCapitalStep, removeCapitalStep } from './verbs/steps.ts';
import { decideTransfer, listTransfers, proposeTransfer, withdrawTransfer } from './verbs/transfers.ts';
import { listUnpaidCapital } from './verbs/unpaid.ts';
import { getCapitalVersion, listCapitalVersions } from './verbs/versions.ts';

export const verbs: VerbsOf<typeof contract> = {
  listCapitalPlans,
  getCapitalPlan,
  createCapitalPlan,
  setCapitalTotals,
  checkCapitalLines,
  saveCapitalLines,
  deleteCapitalPlan,
  searchCapitalLines,
  listMediumTermProjects,
  listCapitalVersions,
  getCapitalVersion,
  listCapitalFindings,
  explainCapitalFinding,
  listCapitalSteps,
  recordCapitalStep,
  removeCapitalStep,
  listTransfers,
  proposeTransfer,
  decideTransfer,
  withdrawTransfer,
  listUnpaidCapital,
  carryOverCapital,
  getProjectCapital,
  listProjectCapitalChanges,
};
