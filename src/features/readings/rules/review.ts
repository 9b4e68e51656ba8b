// The state of a review. Every action is a set of changes to facts, so that it can be undone as a whole, stored by
// fact on the server, and merged with concurrent changes by other users. Pure; shared by the page and its tests.
import type {
  DecidedFact,
  FactKind,
  FactState,
  MeasureFact,
  ReviewFact,
  ReviewFinding,
} from '../contract.ts';

export type Change = { factId: string; before: FactState | null; after: FactState | null };
export type Review = {
  facts: readonly ReviewFact[];
  findings: readonly ReviewFinding[];
  states: Readonly<Record<string, FactState>>;
  /** By fact, the other user who decided last. */
  others: Readonly<Record<string, string>>;
  past: readonly (readonly Change[])[];
  future: readonly (readonly Change[])[];
  /**
   * Facts whose state is not saved on the server yet, with a counter that distinguishes later changes from those
   * already sent.
   */
  unsaved: Readonly<Record<string, number>>;
  revision: number;
  stamp: number;
};

export const OPEN: FactState = { status: 'open' };
const HISTORY = 500;

export const startReview = (draft: {
  facts: readonly ReviewFact[];
  findings: readonly ReviewFinding[];
  decisions: readonly DecidedFact[];
  revision: number;
}): Review => ({
  facts: draft.facts,
  findings: draft.findings,
  states: Object.fromEntries(draft.decisions.map((one) => [one.factId, one.state])),
  others: {},
  past: [],
  future: [],
  unsaved: {},
  revision: draft.revision,
  stamp: 0,
});

export const stateOf = (review: Pick<Review, 'states'>, factId: string): FactState =>
  review.states[factId] ?? OPEN;

const put = (review: Review, changes: readonly Change[], side: 'before' | 'after'): Review['states'] => {
  const next = { ...review.states };
  for (const { factId, ...change } of changes) {
    // The server cannot store a missing decision: an undecided fact is stored as open, and a removed created fact as
    // excluded.
    const isMade = !change.before && change.after?.fact && !review.facts.some((fact) => fact.id === factId);
    next[factId] = change[side] ?? (isMade ? { ...change.after!, status: 'left_out' } : OPEN);
  }
  return next;
};

const mark = (review: Review, changes: readonly Change[]): Pick<Review, 'unsaved' | 'stamp'> => {
  const stamp = review.stamp + 1;
  return {
    stamp,
    unsaved: { ...review.unsaved, ...Object.fromEntries(changes.map((one) => [one.factId, stamp])) },
  };
};

/** One action: all its changes are undone together. */
export const decide = (review: Review, after: Readonly<Record<string, FactState>>): Review => {
  const changes = Object.entries(after)
    .map(([factId, state]) => ({ factId, before: review.states[factId] ?? null, after: state }))
    .filter((change) => JSON.stringify(change.before ?? OPEN) !== JSON.stringify(change.after));
  if (!changes.length) return review;
  return {
    ...review,
    ...mark(review, changes),
    states: put(review, changes, 'after'),
    past: [...review.past, changes].slice(-HISTORY),
    future: [],
  };
};

export const undo = (review: Review): Review => {
  const changes = review.past.at(-1);
  if (!changes) return review;
  return {
    ...review,
    ...mark(review, changes),
    states: put(review, changes, 'before'),
    past: review.past.slice(0, -1),
    future: [...review.future, changes],
  };
};

export const redo = (review: Review): Review => {
  const changes = review.future.at(-1);
  if (!changes) return review;
  return {
    ...review,
    ...mark(review, changes),
    states: put(review, changes, 'after'),
    past: [...review.past, changes],
    future: review.future.slice(0, -1),
  };
};

/** The decisions to send. */
export const unsavedDecisions = (review: Review): { factId: string; state: FactState }[] =>
  Object.keys(review.unsaved).map((factId) => ({ factId, state: stateOf(review, factId) }));

/**
 * Applies a response: the server has saved `sent`, and other users have made these decisions since. A fact that
 * changed here after sending stays unsaved, and is not overwritten by others' decisions.
 */
export const applyResponse = (
  review: Review,
  answer: { revision: number; changes: readonly DecidedFact[] },
  sent: Readonly<Record<string, number>> = {},
): Review => {
  const unsaved = Object.fromEntries(
    Object.entries(review.unsaved).filter(([factId, stamp]) => sent[factId] !== stamp),
  );
  const states = { ...review.states };
  const others = { ...review.others };
  for (const change of answer.changes) {
    if (change.factId in unsaved) continue;
    states[change.factId] = change.state;
    others[change.factId] = change.changedBy?.name ?? '';
  }
  return { ...review, states, others, unsaved, revision: Math.max(review.revision, answer.revision) };
};

/** The corrected fact, else the extracted one. */
const currentFact = (fact: ReviewFact, state: FactState): ReviewFact => state.fact ?? fact;

/** Whether the fact is saved as a withdrawn figure, which can be used again. */
export const isNotChosen = ({ status, notChosen }: FactState): boolean =>
  status === 'left_out' && Boolean(notChosen);

/** All facts with corrections, including those created by users, in text order. */
export const listFacts = (review: Pick<Review, 'facts' | 'states'>): ReviewFact[] => {
  const read = new Set(review.facts.map((fact) => fact.id));
  const made = Object.entries(review.states).flatMap(([id, state]) =>
    !read.has(id) && state.fact && (state.status !== 'left_out' || isNotChosen(state)) ? [state.fact] : [],
  );
  const known = review.facts.map((fact) => currentFact(fact, stateOf(review, fact.id)));
  return [...known, ...made].sort((a, b) => a.start - b.start || a.end - b.end);
};

/** The measures that a person created and has not left out. */
export const listCreated = (review: Pick<Review, 'facts' | 'states'>): MeasureFact[] => {
  const read = new Set(review.facts.map(({ id }) => id));
  return Object.entries(review.states).flatMap(([id, { fact, status }]) =>
    !read.has(id) && fact?.kind === 'measure' && status !== 'left_out' ? [fact] : [],
  );
};

/** Facts with a lower confidence must be reviewed before saving. */
export const SURE = 0.8;

export const isDoubtful = (review: Pick<Review, 'findings' | 'states'>, fact: ReviewFact): boolean => {
  if (stateOf(review, fact.id).status !== 'open') return false;
  return (
    fact.confidence < SURE ||
    review.findings.some((one) => !isAnswered(review, one) && one.factIds.includes(fact.id))
  );
};

export const isAnswered = (review: Pick<Review, 'states'>, finding: ReviewFinding): boolean =>
  Boolean(stateOf(review, finding.id).answer);

/** Whether the fact will be saved: accepted, or certain and not excluded. */
export const isIncluded = (review: Pick<Review, 'findings' | 'states'>, fact: ReviewFact): boolean => {
  const { status } = stateOf(review, fact.id);
  return status === 'accepted' || (status === 'open' && !isDoubtful(review, fact));
};

export const KINDS_OF_TAB = {
  measures: ['measure'],
  counts: ['count'],
  documents: ['document'],
  tasks: ['task_group', 'task'],
} as const satisfies Record<string, readonly FactKind[]>;
export type FactTab = keyof typeof KINDS_OF_TAB;

/**
 * Uncertain facts first. Sorted by the extracted fact and not by the decision, so that the order does not change
 * during the review.
 */
export const listTab = (review: Review, tab: FactTab): ReviewFact[] => {
  const kinds = new Set<FactKind>(KINDS_OF_TAB[tab]);
  const inFinding = new Set(review.findings.flatMap((finding) => finding.factIds));
  const rank = (fact: ReviewFact) => (inFinding.has(fact.id) ? 0 : fact.confidence < SURE ? 1 : 2);
  return listFacts(review)
    .filter((fact) => kinds.has(fact.kind))
    .sort((a, b) => rank(a) - rank(b) || a.start - b.start);
};
