import type { VerbsOf } from '../slice.ts';
import type { contract } from './contract.ts';
import { connectInvestmentIndicators, disconnectInvestmentIndicator } from './verbs/connections.ts';
import { listInvestmentIndicators } from './verbs/list-investment-indicators.ts';
import { writeInvestmentIndicators } from './verbs/write-figures.ts';

export const verbs: VerbsOf<typeof contract> = {
  listInvestmentIndicators,
  connectInvestmentIndicators,
  disconnectInvestmentIndicator,
  writeInvestmentIndicators,
};
