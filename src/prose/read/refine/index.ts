// Corrects the measures of running text with evidence from outside their own clause. Each step relies on those before it.
import type { Step } from '../site.ts';
import { NAME_STEPS } from './names/index.ts';
import { markNarratedFalls, markNarratedGrowth } from './narrated-growth.ts';
import { PERIOD_STEPS } from './periods/index.ts';
import { dateByPastBehind } from './periods/past-behind.ts';
import { addRankTargets } from './rank-targets.ts';
import { addLeadingRanks, addRanks, preferRanksToMoves } from './ranks.ts';
import { RELATION_STEPS } from './relations/index.ts';

const STEPS = [
  markNarratedFalls,
  markNarratedGrowth,
  ...PERIOD_STEPS,
  addRanks,
  preferRanksToMoves,
  ...NAME_STEPS,
  ...RELATION_STEPS,
  // After the levels that a result is compared with have become its relations.
  dateByPastBehind,
  addLeadingRanks,
  addRankTargets,
];

export const refineMeasures: Step = (drafts, prose) => {
  for (const step of STEPS) step(drafts, prose);
};
