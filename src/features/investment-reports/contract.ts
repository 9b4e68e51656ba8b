// The monthly and the yearly report on public investment. They are official papers and therefore in Vietnamese.
import { z } from 'zod';
import { DecimalString } from '../../kernel/decimal.ts';
import { endpoint } from '../../kernel/endpoint.ts';
import { Download, Id, OptionalLine, OptionalText, Year } from '../../kernel/schemas.ts';
import { Source } from '../capital-plans/contract.ts';
import { Month } from '../disbursements/contract.ts';

export const MAX_OWN_TEXT_LENGTH = 10_000;

const ProjectName = z.object({ id: Id, name: z.string() });
/** A proposal to move capital within one source; million đồng. */
export const Move = z.object({ from: ProjectName, to: ProjectName, source: Source, amount: DecimalString });
export type Move = z.output<typeof Move>;

const Choice = z.object({
  kind: z.enum(['monthly', 'yearly']),
  year: Year,
  /** The latest month with figures by default. */
  month: Month.optional(),
});
export type ReportChoice = z.output<typeof Choice>;

const Draft = Choice.extend({
  /** What only people can judge; each becomes a section where it is given. */
  assessment: OptionalText(MAX_OWN_TEXT_LENGTH),
  measures: OptionalText(MAX_OWN_TEXT_LENGTH),
  /** "125-BC/TU". */
  symbol: OptionalLine(60),
  signerTitle: OptionalLine(200),
  signerName: OptionalLine(120),
});
export type ReportDraft = z.output<typeof Draft>;

export const contract = {
  previewInvestmentReport: endpoint({
    method: 'GET',
    path: '/api/investment-reports/preview',
    permission: 'investment.read',
    summary: 'The sentences of a report on the projects that the caller may see, and the names of its tables',
    input: Choice,
    output: z.object({
      title: z.string(),
      parts: z.array(
        z.object({ kind: z.enum(['heading', 'subheading', 'text', 'table']), text: z.string() }),
      ),
      annexes: z.array(z.string()),
      /** Disagreeing sums and missing reports, which the text states too. */
      warnings: z.array(z.string()),
    }),
  }),
  downloadInvestmentReport: endpoint({
    method: 'POST',
    path: '/api/investment-reports/word',
    permission: 'investment.read',
    summary: 'The report as a Word file in the official format; stores nothing',
    input: Draft,
    output: Download,
    download: true,
  }),
  downloadInvestmentTables: endpoint({
    method: 'GET',
    path: '/api/investment-reports/excel',
    permission: 'investment.read',
    summary: 'The tables of the report as a workbook, exact to the đồng',
    input: Choice,
    output: Download,
    download: true,
  }),
  fileInvestmentReport: endpoint({
    method: 'POST',
    path: '/api/investment-reports',
    permission: 'investment.manage',
    summary: 'Register the report as a document with both files, and add it to a conference as a paper',
    input: Draft.extend({ conferenceId: Id.nullish(), agendaItemId: Id.nullish() }),
    output: z.object({ documentId: Id, paperId: Id.nullable() }),
  }),
};
