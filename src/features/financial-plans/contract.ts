// Five-year financial plans, and the three-year plans of the older regime.
import { z } from 'zod';
import { endpoint } from '../../kernel/endpoint.ts';
import { Day, Download, Id, Line, OptionalLine, OptionalText, Upload, Year } from '../../kernel/schemas.ts';
import { ColumnCode, PlanKind } from './contract/columns.ts';
import { FormPreview, MAX_FORM_BYTES, SentChoices } from './contract/import.ts';
import {
  Assumptions,
  Change,
  FinancialPlan,
  MAX_TEXT_LENGTH,
  PlanSummary,
  StepCode,
  Version,
} from './contract/plan.ts';
import { RowCode } from './contract/rows.ts';

export * from './contract/columns.ts';
export * from './contract/import.ts';
export * from './contract/plan.ts';
export * from './contract/rows.ts';

/** More than a plan has cells. */
const MAX_CHANGES = 1500;

const One = z.object({ id: Id });
const AtVersion = One.extend({ version: z.coerce.number().int().min(0).max(1_000_000).optional() });
const Reported = AtVersion.extend({
  /** The last year that counts as done; by default the last with an estimate or a result. */
  afterYear: Year.optional(),
});
const OptionalId = Id.nullish().transform((id) => id ?? null);
const Done = z.object({});

export const contract = {
  listFinancialPlans: endpoint({
    method: 'GET',
    path: '/api/financial-plans',
    permission: 'finance.read',
    summary: 'The plans that the caller may see, the latest first',
    input: z.object({}),
    output: z.object({ plans: z.array(PlanSummary) }),
  }),
  createFinancialPlan: endpoint({
    method: 'POST',
    path: '/api/financial-plans',
    permission: 'finance.manage',
    summary: 'Start a draft; it takes over the figures that it shares with the plan before it',
    input: z.object({ kind: PlanKind, firstYear: Year, illustrative: z.boolean().default(false) }),
    output: PlanSummary,
  }),
  getFinancialPlan: endpoint({
    method: 'GET',
    path: '/api/financial-plans/:id',
    permission: 'finance.read',
    summary:
      'A plan with its figures, totals and checks, in the latest or (finance.drafts) an earlier version',
    input: AtVersion,
    output: FinancialPlan,
  }),
  updateFinancialPlan: endpoint({
    method: 'PUT',
    path: '/api/financial-plans/:id',
    permission: 'finance.manage',
    summary: 'Change the texts of a plan, and whether it is a draft',
    input: One.extend({
      isDraft: z.boolean().default(true),
      review: OptionalText(MAX_TEXT_LENGTH),
      generalAim: OptionalText(MAX_TEXT_LENGTH),
      specificAims: OptionalText(MAX_TEXT_LENGTH),
      measures: OptionalText(MAX_TEXT_LENGTH),
    }),
    output: Done,
  }),
  deleteFinancialPlan: endpoint({
    method: 'DELETE',
    path: '/api/financial-plans/:id',
    permission: 'finance.manage',
    summary: 'Delete a draft for which no step is recorded',
    input: One,
    output: Done,
  }),
  saveFinancialValues: endpoint({
    method: 'POST',
    path: '/api/financial-plans/:id/versions',
    permission: 'finance.manage',
    summary: 'Save changed cells as a new version; what others changed in other cells is kept',
    input: One.extend({
      changes: z.array(Change).min(1).max(MAX_CHANGES),
      reason: Line(500),
      documentId: OptionalId,
      fileName: OptionalLine(255),
    }),
    output: z.object({ version: z.number().int(), changed: z.number().int() }),
  }),
  listFinancialVersions: endpoint({
    method: 'GET',
    path: '/api/financial-plans/:id/versions',
    permission: 'finance.drafts',
    summary: 'The versions with reason, document, author and changed cells, the latest first',
    input: One,
    output: z.object({ versions: z.array(Version) }),
  }),
  getFinancialOrigin: endpoint({
    method: 'GET',
    path: '/api/financial-plans/:id/origin',
    permission: 'finance.read',
    summary: 'The version that set a cell; with the right finance.drafts also those before it',
    input: AtVersion.extend({ row: RowCode, column: ColumnCode }),
    output: z.object({ versions: z.array(Version) }),
  }),
  recordFinancialStep: endpoint({
    method: 'POST',
    path: '/api/financial-plans/:id/steps',
    permission: 'finance.manage',
    summary: 'Record a step with its date; opinions and the decision need their document',
    input: One.extend({ step: StepCode, doneOn: Day, documentId: OptionalId, note: OptionalText(1000) }),
    output: Done,
  }),
  removeFinancialStep: endpoint({
    method: 'DELETE',
    path: '/api/financial-plans/:id/steps/:step',
    permission: 'finance.manage',
    summary: 'Take back a step that was recorded by mistake',
    input: One.extend({ step: StepCode }),
    output: Done,
  }),
  addFinancialScenario: endpoint({
    method: 'POST',
    path: '/api/financial-plans/:id/scenarios',
    permission: 'finance.manage',
    summary: 'Save a scenario of growth and revenue shortfall',
    input: Assumptions.extend({ id: Id, name: Line(120) }),
    output: z.object({ scenarioId: Id }),
  }),
  removeFinancialScenario: endpoint({
    method: 'DELETE',
    path: '/api/financial-plans/:id/scenarios/:scenarioId',
    permission: 'finance.manage',
    summary: 'Delete a saved scenario',
    input: One.extend({ scenarioId: Id }),
    output: Done,
  }),
  previewFinancialForm: endpoint({
    method: 'POST',
    path: '/api/financial-plans/:id/preview',
    permission: 'finance.manage',
    summary: 'Read forms of Decree 31/2017 or an exported workbook, and return the changes; stores nothing',
    input: One.extend({ file: Upload, choices: SentChoices }),
    output: FormPreview,
    upload: { maxBytes: MAX_FORM_BYTES },
  }),
  downloadFinancialWorkbook: endpoint({
    method: 'GET',
    path: '/api/financial-plans/:id/workbook',
    permission: 'finance.read',
    summary: 'The plan as .xlsx with formulas; it can be filled in and read back',
    input: AtVersion,
    output: Download,
    download: true,
  }),
  downloadFinancialReport: endpoint({
    method: 'GET',
    path: '/api/financial-plans/:id/report',
    permission: 'finance.read',
    summary: 'The report for the conference as a Word file',
    input: Reported,
    output: Download,
    download: true,
  }),
  fileFinancialReport: endpoint({
    method: 'POST',
    path: '/api/financial-plans/:id/report',
    permission: 'finance.manage',
    summary: 'File the report in the register of documents; that of a draft is restricted',
    input: Reported.extend({ symbol: OptionalLine(60), issuedOn: Day }),
    output: z.object({ documentId: Id }),
  }),
};
