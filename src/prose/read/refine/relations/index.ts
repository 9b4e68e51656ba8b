// The steps that correct plans, shares and totals, in their order.

import {
  continueAdditions,
  markAddedBeforeTotal,
  markAddedInYear,
  nameTotalsBesideAdditions,
  returnSharesToAdditions,
} from '../../measures/additions.ts';
import type { Step } from '../../site.ts';
import { pairAssignedPlans, pairStretchGoals } from './assigned-plans.ts';
import { nameBases } from './bases.ts';
import { returnComparisonsToParts } from './bracketed-parts.ts';
import { findBracketedPlans } from './bracketed-plans.ts';
import { markCumulative } from './cumulative.ts';
import { estimateParts } from './estimated-parts.ts';
import { readExcessOfRates } from './exceeded-rates.ts';
import { signContributions } from './growth-parts.ts';
import { inferBases } from './implied-bases.ts';
import { addInnerShares } from './inner-shares.ts';
import { addLastYearValues, separatePairedYears } from './last-year-values.ts';
import { continueFalls } from './listed-falls.ts';
import { readMissedChanges } from './missed-changes.ts';
import { findPlansBeforeResults, findPlansByShares, findQuotedPlans } from './plans-before-results.ts';
import { settleReferenceLevels } from './reference-levels.ts';
import { compareWithEarlierYears, nameShareBases } from './share-bases.ts';
import { dropComparisonsOfAmounts, dropPlansOfRates, returnGrowthToCounts } from './share-comparisons.ts';
import { splitChanges } from './split-changes.ts';
import { settleStrayComparisons } from './stray-comparisons.ts';
import { dropOtherComparisons } from './unread-comparisons.ts';

export const RELATION_STEPS: readonly Step[] = [
  readMissedChanges,
  inferBases,
  nameBases,
  settleStrayComparisons,
  returnComparisonsToParts,
  pairAssignedPlans,
  pairStretchGoals,
  findPlansBeforeResults,
  findPlansByShares,
  findQuotedPlans,
  findBracketedPlans,
  signContributions,
  nameShareBases,
  compareWithEarlierYears,
  settleReferenceLevels,
  readExcessOfRates,
  dropComparisonsOfAmounts,
  dropPlansOfRates,
  returnGrowthToCounts,
  dropOtherComparisons,
  continueFalls,
  splitChanges,
  separatePairedYears,
  addLastYearValues,
  markAddedBeforeTotal,
  returnSharesToAdditions,
  markAddedInYear,
  continueAdditions,
  nameTotalsBesideAdditions,
  markCumulative,
  addInnerShares,
  estimateParts,
];
