// Capital plans: the medium-term and yearly plans of public investment, by project, source and kind of capital.
import { z } from 'zod';
import { endpoint } from '../../kernel/endpoint.ts';
import { Id } from '../../kernel/schemas.ts';
import { Finding } from './contract/findings.ts';
import {
  CapitalPlan,
  DecidedTotal,
  LineInput,
  MAX_LINES_PER_CALL,
  PlanChange,
  PlanHead,
  PlanKind,
} from './contract/plan.ts';
import { SOURCES } from './contract/terms.ts';

export * from './contract/findings.ts';
export * from './contract/plan.ts';
export * from './contract/priorities.ts';
export * from './contract/terms.ts';

const One = z.object({ id: Id });
const PlanYear = z.number().int().min(2000).max(2100);
const Lines = z.array(LineInput).min(1).max(MAX_LINES_PER_CALL);
const Count = z.number().int();

export const contract = {
  listCapitalPlans: endpoint({
    method: 'GET',
    path: '/api/capital-plans',
    permission: 'investment.read',
    summary: 'The medium-term and yearly capital plans, latest first',
    input: z.object({}),
    output: z.object({ plans: z.array(PlanHead) }),
  }),
  getCapitalPlan: endpoint({
    method: 'GET',
    path: '/api/capital-plans/:id',
    permission: 'investment.read',
    summary: 'One capital plan with its decided and allotted amounts by source',
    input: One,
    output: CapitalPlan,
  }),
  createCapitalPlan: endpoint({
    method: 'POST',
    path: '/api/capital-plans',
    permission: 'investment.manage',
    summary: 'Create an empty capital plan; a medium-term plan has five years unless its last year is given',
    input: z.object({
      kind: PlanKind,
      firstYear: PlanYear,
      lastYear: PlanYear.optional(),
      illustrative: z.boolean().optional(),
    }),
    output: CapitalPlan,
  }),
  setCapitalTotals: endpoint({
    method: 'POST',
    path: '/api/capital-plans/:id/totals',
    permission: 'investment.manage',
    summary: 'Replace the decided totals of all sources, as a new version of the plan',
    input: PlanChange.extend({ totals: z.array(DecidedTotal).max(SOURCES.length) }),
    output: CapitalPlan,
  }),
  checkCapitalLines: endpoint({
    method: 'POST',
    path: '/api/capital-plans/:id/lines/check',
    permission: 'investment.manage',
    summary: 'The findings that saving these lines would cause; nothing is saved',
    input: One.extend({ lines: Lines }),
    output: z.object({ findings: z.array(Finding) }),
  }),
  saveCapitalLines: endpoint({
    method: 'POST',
    path: '/api/capital-plans/:id/lines',
    permission: 'investment.manage',
    summary: 'Add, change or remove lines as one new version of the plan; all lines or none',
    input: PlanChange.extend({ lines: Lines }),
    output: z.object({ version: Count, created: Count, updated: Count, removed: Count, unchanged: Count }),
  }),
};
