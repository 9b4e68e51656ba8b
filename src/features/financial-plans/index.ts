import { slice } from '../slice.ts';
import { contract } from './contract.ts';
import { edits } from './edits.ts';
import { remindOfFinancialPlans } from './remind.ts';
import { stepped, verbs } from './verbs.ts';

export { seesDrafts as seesFinancialDrafts } from './queries.ts';
export const financialPlans = slice({
  name: 'financial-plans',
  contract,
  verbs,
  stepped,
  edits,
  remind: remindOfFinancialPlans,
});
