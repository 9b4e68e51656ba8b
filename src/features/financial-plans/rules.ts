export { findValueFault, showAmount, showPercent, showValue } from './rules/amounts.ts';
export {
  applyChanges,
  computeFigures,
  type Figures,
  type Formula,
  isSameAmount,
  keyOf,
  rounded,
} from './rules/figures.ts';
export { findLimits, findProcedure, findSettlementDay, listCalendar, needsDocument } from './rules/law.ts';
export {
  compareRevenue,
  computeAverageGrowth,
  computeRemaining,
  findDoneColumn,
  findLastDoneYear,
  growthOf,
} from './rules/rolling.ts';
export { findAssumptionFault, findReachingGrowth, type Outcome, runScenario } from './rules/scenarios.ts';
