// The colour of each fact where it is marked, in the text or on the picture of its page.
import type { ReviewFact } from '../../../features/readings/contract.ts';
import {
  isAnswered,
  isContradiction,
  isDoubtful,
  type Review,
  stateOf,
} from '../../../features/readings/rules.ts';

const toneOf = (review: Review, fact: ReviewFact, troubled: ReadonlySet<string>): string => {
  const state = stateOf(review, fact.id);
  if (state.status === 'left_out') return 'gone';
  if (troubled.has(fact.id)) return 'x';
  if (isDoubtful(review, fact)) return 'q';
  return fact.kind === 'document' ? 'd' : fact.kind === 'measure' || fact.kind === 'count' ? 'm' : 't';
};

/** The ids of the facts in contradictions that have no answer yet. */
export const listContradicted = (review: Review): Set<string> =>
  new Set(
    review.findings
      .filter((one) => isContradiction(one) && !isAnswered(review, one))
      .flatMap(({ factIds }) => factIds),
  );

export const tonesOf = (review: Review, facts: readonly ReviewFact[]): Map<string, string> => {
  const troubled = listContradicted(review);
  return new Map(facts.map((fact) => [fact.id, toneOf(review, fact, troubled)]));
};
