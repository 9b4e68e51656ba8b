// Takes adjusted plans off the list of those to record: they were misread, or the committee did not adopt them.
import { declineAdjustedPlan } from '../../readings/index.ts';
import type { Verb } from '../../slice.ts';
import type { contract } from '../contract.ts';
import { getChosenAdjustments } from '../rules.ts';
import { openYear } from './open-year.ts';

export const declineAdjustments: Verb<typeof contract.declineAdjustments> = async (ctx, input) => {
  const { view, papers } = await openYear(ctx, { year: input.year });
  const offered = input.isDeclined ? view.adjustments : view.declinedAdjustments;
  const chosen = getChosenAdjustments(papers, offered, input.adjustments);
  for (const { figure } of chosen)
    await declineAdjustedPlan(ctx, { readingId: figure.readingId, factId: figure.read.id }, input.isDeclined);
  return { count: chosen.length };
};
