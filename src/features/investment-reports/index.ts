import { slice } from '../slice.ts';
import { contract } from './contract.ts';
import { stepped, verbs } from './verbs.ts';

export { readYearState } from './queries/report-data.ts';
export {
  count,
  day,
  ILLUSTRATIVE_BLOCK,
  numberSections,
  paragraph,
  typedParagraphs,
} from './text/phrases.ts';
export { describePaid } from './text/results.ts';
export { countObstacles, isSlow, listWarnings } from './text/troubles.ts';
export const investmentReports = slice({ name: 'investment-reports', contract, verbs, stepped });
