import { slice } from '../slice.ts';
import { contract } from './contract.ts';
import { prepareUploads } from './verbs/prepare-uploads.ts';
import { stepped, verbs } from './verbs.ts';

export { makeNames } from './import/names.ts';
export { nearUnits } from './import/near-names.ts';
export { openTable } from './import/open-table.ts';
export {
  type LongFault,
  type LongRow,
  type NumberForm,
  readLongHeads,
  writeLongRows,
} from './long-table.ts';
export { listNamedUnits } from './queries/mappings.ts';
export { readFigureCell } from './read-cell.ts';
export { guessMark, readingBy } from './rules/marked-number.ts';
export const forms = slice({ name: 'forms', contract, verbs, stepped, prepare: prepareUploads });
