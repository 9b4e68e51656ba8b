// The kinds of records this slice keeps, and the words of its entries in the audit log.
import type { EventWords, RecordKinds } from '../../kernel/record-kind.ts';

export const records = {
  capital_sheet: {
    name: { vi: 'bảng tính vốn đầu tư', en: 'capital spreadsheet' },
    plural: { vi: 'Bảng tính vốn đầu tư', en: 'Capital spreadsheets' },
    read: 'investment.read',
    shownIn: [],
    isApartFromFigures: true,
  },
} as const satisfies RecordKinds;

export const events = {
  'capital_sheets.import': {
    vi: 'nhập {rows} dòng từ tệp “{file}”: {newProjects} dự án mới, {planLines} dòng kế hoạch, {payments} số giải ngân',
    en: 'imported {rows} rows from “{file}”: {newProjects} new projects, {planLines} lines of plans, {payments} payments',
  },
} as const satisfies EventWords;
