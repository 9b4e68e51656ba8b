import type { VerbsOf } from '../slice.ts';
import type { contract } from './contract.ts';
import { fileInvestmentReport } from './verbs/file-investment-report.ts';
import {
  downloadInvestmentReport,
  downloadInvestmentTables,
  previewInvestmentReport,
} from './verbs/reports.ts';

export const stepped = { fileInvestmentReport };

export const verbs: Omit<VerbsOf<typeof contract>, keyof typeof stepped> = {
  previewInvestmentReport,
  downloadInvestmentReport,
  downloadInvestmentTables,
};
