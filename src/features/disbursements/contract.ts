// Monthly disbursement of the yearly capital plan. Amounts are million đồng.
import { z } from 'zod';
import { endpoint } from '../../kernel/endpoint.ts';
import { Amount } from '../../kernel/money.ts';
import { Id, Text, Year } from '../../kernel/schemas.ts';
import { Source } from '../capital-plans/contract.ts';
import { Finding, LAST_MONTH, MAX_FIGURES, Month, ProposedFigure, Registration } from './contract/figures.ts';
import { EntrySheet, FigureVersion, Move } from './contract/lines.ts';
import { Percent, Reconciliation, Statement } from './contract/reconciliation.ts';
import { Pace, ProjectFigures, Signal, Summary } from './contract/summary.ts';

export * from './contract/figures.ts';
export * from './contract/lines.ts';
export * from './contract/reconciliation.ts';
export * from './contract/summary.ts';

/** Without a month: the latest that half of the reporting lines have reached. */
const CutOff = z.object({ year: Year, month: Month.optional() });

const OneMonth = z.object({ year: Year, month: Month });

const Schedule = z.object({
  /** The cumulative percentage of the plan expected by the end of each month. */
  curve: z.array(Percent).length(LAST_MONTH),
  /** The day of the next month by which units report. */
  dueDay: z.number().int().min(1).max(28),
});

export const PROJECT_ORDERS = ['behind', 'plan', 'at_risk', 'rate', 'code'] as const;

export const contract = {
  getDisbursementSummary: endpoint({
    method: 'GET',
    path: '/api/disbursements/summary',
    permission: 'investment.read',
    summary: 'The sums of a year at a cut-off month: in total and by source, unit, sector and month',
    input: CutOff,
    output: Summary,
  }),
  listDisbursementProjects: endpoint({
    method: 'GET',
    path: '/api/disbursements/projects',
    permission: 'investment.read',
    summary:
      'The projects of a year with their figures and signals; with `source`, the figures of that source',
    input: CutOff.extend({
      q: z.string().trim().max(200).optional(),
      unitId: Id.optional(),
      source: Source.optional(),
      sector: z.string().max(100).optional(),
      pace: z.enum([...Pace.options, 'slow']).optional(),
      signal: Signal.optional(),
      order: z.enum(PROJECT_ORDERS).default('behind'),
      offset: z.coerce.number().int().min(0).default(0),
      limit: z.coerce.number().int().min(1).max(200).default(50),
    }),
    output: z.object({ items: z.array(ProjectFigures), total: z.number().int() }),
  }),
  reportDisbursements: endpoint({
    method: 'POST',
    path: '/api/disbursements/figures',
    permission: 'investment.report',
    summary:
      'Report cumulative figures of any lines and months. One finding refuses all, unless `keepGood` saves the lines without any',
    input: z.object({
      figures: z.array(ProposedFigure).min(1).max(MAX_FIGURES),
      documentId: Id.nullish(),
      keepGood: z.boolean().optional(),
    }),
    output: z.object({ saved: z.number().int(), unchanged: z.number().int(), findings: z.array(Finding) }),
  }),
  registerDisbursements: endpoint({
    method: 'POST',
    path: '/api/disbursements/registrations',
    permission: 'investment.report',
    summary: 'Register what is to be paid within months; only the office changes months already reported',
    input: z.object({ amounts: z.array(Registration).min(1).max(MAX_FIGURES) }),
    output: z.object({ saved: z.number().int() }),
  }),
  listDisbursementLines: endpoint({
    method: 'GET',
    path: '/api/disbursements/lines',
    permission: 'investment.read',
    summary: 'The lines of a year with their figures for one month, by default the last that has ended',
    input: CutOff.extend({
      unitId: Id.optional(),
      q: z.string().trim().max(200).optional(),
      offset: z.coerce.number().int().min(0).default(0),
      limit: z.coerce.number().int().min(1).max(200).default(50),
    }),
    output: EntrySheet,
  }),
  listDisbursementVersions: endpoint({
    method: 'GET',
    path: '/api/disbursements/lines/:id/versions',
    permission: 'investment.read',
    summary: 'Every version of the figures of a line, with author, reason and document',
    input: z.object({ id: Id }),
    output: z.object({ versions: z.array(FigureVersion) }),
  }),
  listMoveProposals: endpoint({
    method: 'GET',
    path: '/api/disbursements/moves',
    permission: 'investment.read',
    summary:
      'Moves of capital from slow to fast projects within one source, apart from the transfers already proposed',
    input: CutOff,
    output: z.object({
      moves: z.array(Move),
      total: Amount,
      /** Smaller moves that are not listed. */
      more: z.number().int(),
      /** The sum of the transfers that await a decision. */
      pending: Amount,
      /** A line whose forecast is below this percentage of its plan can give capital. */
      forecastPercent: z.number(),
    }),
  }),
  getDisbursementSchedule: endpoint({
    method: 'GET',
    path: '/api/disbursements/schedules/:year',
    permission: 'investment.read',
    summary: 'The expected curve of a year and the due day of its reports',
    input: z.object({ year: Year }),
    output: Schedule,
  }),
  setDisbursementSchedule: endpoint({
    method: 'PUT',
    path: '/api/disbursements/schedules/:year',
    permission: 'investment.manage',
    summary: 'Set the expected curve of a year and the due day of its reports',
    input: Schedule.extend({ year: Year }),
    output: Schedule,
  }),
  getDisbursementReconciliation: endpoint({
    method: 'GET',
    path: '/api/disbursements/reconciliation',
    permission: 'investment.read',
    summary:
      'The control totals of a month against the sums of the projects, and the publications of the year',
    input: CutOff,
    output: Reconciliation,
  }),
  saveDisbursementStatement: endpoint({
    method: 'PUT',
    path: '/api/disbursements/statements/:year/:month',
    permission: 'investment.manage',
    summary: 'Record the control totals of a month as the Treasury or an office states them',
    input: Statement.extend(OneMonth.shape),
    output: Statement,
  }),
  removeDisbursementStatement: endpoint({
    method: 'DELETE',
    path: '/api/disbursements/statements/:year/:month',
    permission: 'investment.manage',
    summary: 'Remove the control totals of a month that is not published',
    input: OneMonth,
    output: z.object({}),
  }),
  publishDisbursement: endpoint({
    method: 'POST',
    path: '/api/disbursements/publications',
    permission: 'investment.manage',
    summary: 'Publish a month whose sums agree with a stated total amount; this freezes the figures up to it',
    input: OneMonth,
    output: z.object({ id: Id }),
  }),
  getDisbursementPublication: endpoint({
    method: 'GET',
    path: '/api/disbursements/publications/:id',
    permission: 'investment.read',
    summary: 'The figures as they were published, also after reopening; for those who see all projects',
    input: z.object({ id: Id }),
    output: z.object({ summary: Summary, projects: z.array(ProjectFigures) }),
  }),
  reopenDisbursement: endpoint({
    method: 'POST',
    path: '/api/disbursements/reopenings',
    permission: 'investment.manage',
    summary: 'Withdraw the publications of a month and of all later ones, so that figures can be corrected',
    input: OneMonth.extend({ reason: Text(500) }),
    output: z.object({ months: z.array(z.number().int()) }),
  }),
};
