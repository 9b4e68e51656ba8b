// Capital plans: the medium-term and yearly plans of public investment, by project, source and kind of capital.
import { z } from 'zod';
import { DecimalString } from '../../kernel/decimal.ts';
import { endpoint } from '../../kernel/endpoint.ts';
import { Day, Id, OptionalText, Text } from '../../kernel/schemas.ts';
import {
  CarryOverInput,
  DecisionInput,
  MoveInput,
  Step,
  StepName,
  Transfer,
  UnpaidLine,
} from './contract/decisions.ts';
import { Finding, WARNINGS } from './contract/findings.ts';
import {
  CapitalLine,
  CapitalPlan,
  DecidedTotal,
  LineInput,
  MAX_LINES_PER_CALL,
  PlanChange,
  PlanHead,
  PlanKind,
  ProjectRef,
  Ref,
} from './contract/plan.ts';
import { SOURCES } from './contract/terms.ts';
import {
  LineFilter,
  MediumTermAmounts,
  PageOfPlan,
  ProjectCapital,
  ProjectCapitalChanges,
  Version,
  VersionView,
} from './contract/views.ts';

export * from './contract/decisions.ts';
export * from './contract/findings.ts';
export * from './contract/plan.ts';
export * from './contract/priorities.ts';
export * from './contract/terms.ts';
export * from './contract/views.ts';

const One = z.object({ id: Id });
const PlanYear = z.number().int().min(2000).max(2100);
const Lines = z.array(LineInput).min(1).max(MAX_LINES_PER_CALL);
const Count = z.number().int();
const Steps = z.object({ steps: z.array(Step) });
const OneTransfer = z.object({ transferId: Id });
const OneProject = z.object({ projectId: Id });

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
  deleteCapitalPlan: endpoint({
    method: 'DELETE',
    path: '/api/capital-plans/:id',
    permission: 'investment.manage',
    summary: 'Delete a capital plan that never had a line',
    input: One,
    output: z.object({}),
  }),
  searchCapitalLines: endpoint({
    method: 'GET',
    path: '/api/capital-plans/:id/lines',
    permission: 'investment.read',
    summary: "One page of a plan's lines, with the sum of all matching lines by kind",
    input: LineFilter,
    output: z.object({
      version: Count,
      lines: z.array(CapitalLine),
      count: Count,
      sums: z.array(z.object({ kind: CapitalLine.shape.kind, planned: DecimalString })),
    }),
  }),
  listMediumTermProjects: endpoint({
    method: 'GET',
    path: '/api/capital-plans/:id/projects',
    permission: 'investment.read',
    summary: 'One page of the projects of a medium-term plan, with what each year allotted and paid',
    input: LineFilter,
    output: z.object({
      projects: z.array(
        MediumTermAmounts.extend({ project: ProjectRef, ownerUnit: Ref, isListed: z.boolean() }),
      ),
      count: Count,
      sum: MediumTermAmounts,
    }),
  }),
  listCapitalVersions: endpoint({
    method: 'GET',
    path: '/api/capital-plans/:id/versions',
    permission: 'investment.read',
    summary: 'One page of the versions of a capital plan, latest first',
    input: PageOfPlan,
    output: z.object({ versions: z.array(Version), count: Count }),
  }),
  getCapitalVersion: endpoint({
    method: 'GET',
    path: '/api/capital-plans/:id/versions/:version',
    permission: 'investment.read',
    summary: 'The lines that a version changed, or the whole plan as it was in that version',
    input: PageOfPlan.extend({
      version: z.coerce.number().int().min(1).max(1_000_000),
      show: z.enum(['changes', 'plan']).default('changes'),
      q: LineFilter.shape.q,
    }),
    output: VersionView,
  }),
  listCapitalFindings: endpoint({
    method: 'GET',
    path: '/api/capital-plans/:id/findings',
    permission: 'investment.read',
    summary: 'One page of the findings of a capital plan, unexplained ones first',
    input: PageOfPlan.extend({ check: z.enum(WARNINGS).optional() }),
    output: z.object({
      findings: z.array(Finding),
      count: Count,
      checks: z.array(z.object({ check: z.enum(WARNINGS), open: Count, explained: Count })),
      lacksMediumTerm: z.boolean(),
    }),
  }),
  explainCapitalFinding: endpoint({
    method: 'POST',
    path: '/api/capital-plans/:id/explanations',
    permission: 'investment.manage',
    summary: 'Record why an exception applies to a finding; an empty text removes the explanation',
    input: One.extend({ key: Text(200), text: OptionalText(2000), documentId: Id.nullish() }),
    output: Finding,
  }),
  listCapitalSteps: endpoint({
    method: 'GET',
    path: '/api/capital-plans/:id/steps',
    permission: 'investment.read',
    summary: 'The recorded steps of a capital plan: opinion, decision, assignment',
    input: One,
    output: Steps,
  }),
  recordCapitalStep: endpoint({
    method: 'POST',
    path: '/api/capital-plans/:id/steps/:step',
    permission: 'investment.manage',
    summary: 'Record or correct a step of a capital plan with its document and date',
    input: DecisionInput.extend({ id: Id, step: StepName, note: OptionalText(1000) }),
    output: Steps,
  }),
  removeCapitalStep: endpoint({
    method: 'DELETE',
    path: '/api/capital-plans/:id/steps/:step',
    permission: 'investment.manage',
    summary: 'Remove the last recorded step of a capital plan',
    input: One.extend({ step: StepName }),
    output: Steps,
  }),
  listTransfers: endpoint({
    method: 'GET',
    path: '/api/capital-plans/:id/transfers',
    permission: 'investment.read',
    summary: 'The transfers of a capital plan, open proposals first',
    input: One,
    output: z.object({ transfers: z.array(Transfer) }),
  }),
  proposeTransfer: endpoint({
    method: 'POST',
    path: '/api/capital-plans/:id/transfers',
    permission: 'investment.manage',
    summary: 'Propose to move unpaid capital between projects, each move inside one source',
    input: One.extend({ reason: Text(1000), moves: z.array(MoveInput).min(1).max(200) }),
    output: Transfer,
  }),
  decideTransfer: endpoint({
    method: 'POST',
    path: '/api/capital-plans/transfers/:transferId/decision',
    permission: 'investment.manage',
    summary:
      "Record the People's Committee's answer to a transfer; a decided one becomes a version of the plan",
    input: DecisionInput.extend({
      ...OneTransfer.shape,
      state: z.enum(['decided', 'rejected']),
      note: OptionalText(1000),
    }),
    output: Transfer,
  }),
  withdrawTransfer: endpoint({
    method: 'POST',
    path: '/api/capital-plans/transfers/:transferId/withdrawal',
    permission: 'investment.manage',
    summary: 'Withdraw a proposed transfer',
    input: OneTransfer,
    output: Transfer,
  }),
  listUnpaidCapital: endpoint({
    method: 'GET',
    path: '/api/capital-plans/:id/unpaid',
    permission: 'investment.read',
    summary: 'One page of the lines with unpaid capital, with what was carried over or cancelled',
    input: LineFilter,
    output: z.object({
      lines: z.array(UnpaidLine),
      count: Count,
      unpaid: DecimalString,
      carried: DecimalString,
      cancelled: DecimalString,
    }),
  }),
  carryOverCapital: endpoint({
    method: 'POST',
    path: '/api/capital-plans/:id/carry-overs',
    permission: 'investment.manage',
    summary: "Carry unpaid capital into next year's plan, which is created where it is missing, or cancel it",
    input: DecisionInput.extend({
      id: Id,
      reason: Text(1000),
      payableUntil: Day.nullish(),
      lines: z.array(CarryOverInput).min(1).max(MAX_LINES_PER_CALL),
    }),
    output: z.object({ carried: DecimalString, cancelled: DecimalString }),
  }),
  getProjectCapital: endpoint({
    method: 'GET',
    path: '/api/capital-plans/projects/:projectId',
    permission: 'investment.read',
    summary: 'The capital of one project by source and year, with its limit on years and debt for works',
    input: OneProject,
    output: ProjectCapital,
  }),
  listProjectCapitalChanges: endpoint({
    method: 'GET',
    path: '/api/capital-plans/projects/:projectId/changes',
    permission: 'investment.read',
    summary: "The latest changes of one project's capital, and the transfers proposed for it",
    input: OneProject,
    output: ProjectCapitalChanges,
  }),
};
