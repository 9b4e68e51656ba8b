import { slice } from '../slice.ts';
import { contract } from './contract.ts';
import { prepareSheets } from './verbs/import.ts';
import { verbs } from './verbs.ts';

export { buildDisbursementSheet } from './export/disbursement-sheet.ts';
export const capitalSheets = slice({ name: 'capital-sheets', contract, verbs, prepare: prepareSheets });
