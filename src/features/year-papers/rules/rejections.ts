// A figure that was rejected for another is open again once that one is removed, dropped, or of another place or
// period. This is computed and not stored, so that the answer returns with a document that is restored.
import { decimal } from '../../../kernel/decimal.ts';
import type { FactState, Winner } from '../../readings/contract.ts';
import { isNotChosen } from '../../readings/rules.ts';
import { type Figure, isInPlay, isPlan, type Paper } from './paper.ts';
import { reopenState, withoutSide } from './reopening.ts';

const keyOf = ({ indicatorId, period, value }: Winner): string =>
  `${indicatorId} ${period} ${decimal(value)}`;

/** A winner that has lost to a third figure still counts: either that one is used, or the winner is again. */
const listStated = (papers: readonly Paper[]): Set<string> =>
  new Set(
    papers
      .flatMap(({ figures }) => figures)
      .filter((one) => one.isOwn && !isPlan(one) && (isInPlay(one) || isNotChosen(one.state)))
      .flatMap(({ subject, period, fact: { value } }) =>
        subject && value ? keyOf({ indicatorId: subject, period: period.code, value }) : [],
      ),
  );

/** `earlier`: the saved documents of the year before. */
export const withoutLapsedRejections = <T extends Paper>(
  papers: readonly T[],
  earlier: readonly Paper[],
): T[] => {
  const stated = listStated([...earlier, ...papers]);
  const isGone = (winner: Winner | undefined) => winner !== undefined && !stated.has(keyOf(winner));
  const toCurrent = (stored: FactState): FactState => {
    const state = isGone(stored.side?.winner) ? withoutSide(stored) : stored;
    return isNotChosen(state) && isGone(state.notChosen?.winner) ? reopenState(state) : state;
  };
  return papers.map((paper) => {
    if (paper.status === 'saved') return paper;
    const states = Object.fromEntries(Object.entries(paper.states).map(([id, one]) => [id, toCurrent(one)]));
    const lapsed = Object.keys(states).filter((id) => states[id] !== paper.states[id]);
    const withState = (one: Figure): Figure => ({ ...one, state: states[one.fact.id] ?? one.state });
    return { ...paper, states, lapsed, figures: paper.figures.map(withState) };
  });
};
