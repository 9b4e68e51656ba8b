import type { VerbsOf } from '../slice.ts';
import type { contract } from './contract.ts';
import { downloadFinancialReport, downloadFinancialWorkbook, fileFinancialReport } from './verbs/files.ts';
import {
  createFinancialPlan,
  deleteFinancialPlan,
  getFinancialPlan,
  listFinancialPlans,
  updateFinancialPlan,
} from './verbs/plans.ts';
import { previewFinancialForm } from './verbs/preview-financial-form.ts';
import { addFinancialScenario, removeFinancialScenario } from './verbs/scenarios.ts';
import { recordFinancialStep, removeFinancialStep } from './verbs/steps.ts';
import { getFinancialOrigin, listFinancialVersions, saveFinancialValues } from './verbs/values.ts';

export const stepped = { previewFinancialForm, fileFinancialReport };

export const verbs: Omit<VerbsOf<typeof contract>, keyof typeof stepped> = {
  listFinancialPlans,
  createFinancialPlan,
  getFinancialPlan,
  updateFinancialPlan,
  deleteFinancialPlan,
  saveFinancialValues,
  listFinancialVersions,
  getFinancialOrigin,
  recordFinancialStep,
  removeFinancialStep,
  addFinancialScenario,
  removeFinancialScenario,
  downloadFinancialWorkbook,
  downloadFinancialReport,
};
