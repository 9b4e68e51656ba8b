// Whether a reading is a new version or an annex of a registered document. The page of the year stores the answer as a
// decision, because its preview depends on it.
import type { FactState, SavedAs } from '../contract.ts';

const DECISION_ID = 'registered';

type Decision = { factId: string; state: FactState };

export const findSavedAs = (decisions: readonly Decision[]): SavedAs | null =>
  decisions.find(({ factId }) => factId === DECISION_ID)?.state.savedAs ?? null;

export const decideSavedAs = (savedAs: SavedAs | null): Decision => ({
  factId: DECISION_ID,
  state: { status: 'open', savedAs },
});
