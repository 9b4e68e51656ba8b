// Capital plans and disbursement as spreadsheets: any existing table in, the forms that offices use out.
import { z } from 'zod';
import { endpoint } from '../../kernel/endpoint.ts';
import { Download, OptionalLine, Upload, Year } from '../../kernel/schemas.ts';
import { Month } from '../disbursements/contract.ts';
import { asJson } from '../forms/contract.ts';
import { Choices, MAX_FILE_BYTES, Preview } from './contract/import.ts';

export * from './contract/columns.ts';
export * from './contract/import.ts';

export const SHEET_FORMS = ['disbursement', 'allocation', 'adjustment', 'medium_term', 'template'] as const;
export type SheetForm = (typeof SHEET_FORMS)[number];

const Sheet = z.object({ choices: asJson(Choices).default({ columns: {}, answers: {} }), file: Upload });

export const contract = {
  previewCapitalSheet: endpoint({
    method: 'POST',
    path: '/api/capital-sheets/preview',
    permission: 'investment.report',
    summary:
      'How a table of a capital plan or of disbursement is read, and what importing it would change; nothing is saved',
    input: Sheet.extend({
      page: z.coerce.number().int().min(1).max(1000).default(1),
      show: z.enum(['all', 'open', 'changes']).default('all'),
    }),
    output: Preview,
    upload: { maxBytes: MAX_FILE_BYTES },
  }),
  importCapitalSheet: endpoint({
    method: 'POST',
    path: '/api/capital-sheets',
    permission: 'investment.report',
    summary:
      'Save the rows without open questions and errors, with missing projects and plans; reporters save only the payments of their projects',
    input: Sheet.extend({
      /** Of the plan's new version. */
      reason: OptionalLine(500),
      /** Of the preview; the import is refused where it would change anything else. */
      digest: z.string().max(64).optional(),
    }),
    output: Preview.shape.counts.extend({ year: z.number().int().nullable() }),
    upload: { maxBytes: MAX_FILE_BYTES },
  }),
  exportCapitalSheet: endpoint({
    method: 'GET',
    path: '/api/capital-sheets',
    permission: 'investment.read',
    summary:
      'A form as .xlsx, with the projects that the caller may see; it can be changed and imported again',
    input: z.object({
      form: z.enum(SHEET_FORMS),
      year: Year,
      /** The cut-off of the disbursement form; by default the last month with a report. */
      month: Month.optional(),
    }),
    output: Download,
    download: true,
  }),
};
