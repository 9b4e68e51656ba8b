import { slice } from '../slice.ts';
import { contract } from './contract.ts';
import { getInvestmentTrends, rankInvestmentUnits } from './verbs/analysis.ts';

export const investmentAnalysis = slice({
  name: 'investment-analysis',
  contract,
  verbs: { getInvestmentTrends, rankInvestmentUnits },
});
