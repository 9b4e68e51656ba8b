// Monthly disbursement of the yearly capital plan. Amounts are million đồng.
import { z } from 'zod';
import { endpoint } from '../../kernel/endpoint.ts';
import { Id, Year } from '../../kernel/schemas.ts';
import { Source } from '../capital-plans/contract.ts';
import { Finding, MAX_FIGURES, Month, ProposedFigure, Registration } from './contract/figures.ts';
import { Pace, ProjectFigures, Signal, Summary } from './contract/summary.ts';

export * from './contract/figures.ts';
export * from './contract/summary.ts';

/** Without a month: the latest one with figures. */
const CutOff = z.object({ year: Year, month: Month.optional() });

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
};
