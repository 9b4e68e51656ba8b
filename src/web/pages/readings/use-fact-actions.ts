// What can be done with a fact, by mouse and by keyboard.
import { useCallback, useRef } from 'react';
import type { FactState, ReviewFact } from '../../../features/readings/contract.ts';
import {
  decide,
  isIncluded,
  mergeFacts,
  redo,
  splitFact,
  stateOf,
  undo,
} from '../../../features/readings/rules.ts';
import { toast } from '../../components/undo-toast.tsx';
import { say } from '../../i18n.ts';
import type { FactAction } from './fact-card.tsx';
import { TABS } from './facts-pane.tsx';
import { linkOf } from './links.ts';
import type { FactSelection } from './use-fact-selection.ts';
import { useKeys } from './use-keys.ts';
import type { Names } from './use-names.ts';
import type { Reading, useReview } from './use-review.ts';
import { words } from './words.ts';

export type OpenDialog =
  | { what: 'edit' | 'link'; fact: ReviewFact }
  | { what: 'add'; fact: ReviewFact; unitId: FactState['unitId'] }
  | { what: 'save' | 'keys' }
  | null;
export const newFactId = () => `n-${crypto.randomUUID()}`;

type Options = {
  reading: Reading;
  work: ReturnType<typeof useReview>;
  names: Names['names'];
  selection: FactSelection;
  onOpen: (dialog: OpenDialog) => void;
};

export const useFactActions = ({ reading, work, names, selection, onOpen }: Options) => {
  const { review, change, latest } = work;
  const { byId, shown } = selection;
  const put = useCallback(
    (after: Record<string, FactState>) => change((before) => decide(before, after)),
    [change],
  );
  const setState = (id: string, part: Partial<FactState>) =>
    put({ [id]: { ...stateOf(latest.current, id), ...part } });
  /**
   * Accepting a fact also saves the suggested indicator, so that later changes of the catalogue cannot alter the
   * link.
   */
  const accepted = (fact: ReviewFact): Partial<FactState> => {
    const link = linkOf(fact, stateOf(latest.current, fact.id), reading, names);
    const best = reading.suggestions[fact.id]?.[0];
    return {
      status: 'accepted',
      ...(link?.isSuggested && best && { link: { to: 'indicator', indicatorId: best.indicatorId } }),
    };
  };
  const actions: Record<FactAction, (fact: ReviewFact) => void> = {
    accept: (fact) => setState(fact.id, accepted(fact)),
    leaveOut: ({ id }) => setState(id, { status: 'left_out', notChosen: null }),
    reopen: ({ id }) => setState(id, { status: 'open' }),
    edit: (fact) => onOpen({ what: 'edit', fact }),
    link: (fact) => fact.kind === 'measure' && onOpen({ what: 'link', fact }),
    split: (fact) => {
      const after = splitFact(review, fact, newFactId);
      return after ? put(after) : toast(say(words, 'cannotSplit'));
    },
    merge: (fact) => {
      const second = shown[shown.findIndex(({ id }) => id === fact.id) + 1];
      const after = second && mergeFacts(review, fact, second);
      return after ? put(after) : toast(say(words, 'cannotMerge'));
    },
  };
  const act = (what: FactAction, id: string | null) => {
    const fact = id === null ? undefined : byId.get(id);
    if (fact) actions[what](fact);
  };
  // A stable callback, so that a card renders only when its own fact changes.
  const latestAct = useRef(act);
  latestAct.current = act;
  const onAction = useCallback((what: FactAction, id: string) => latestAct.current(what, id), []);
  const acceptAll = () => {
    const open = shown.filter(
      (fact) => stateOf(review, fact.id).status === 'open' && isIncluded(review, fact),
    );
    put(
      Object.fromEntries(open.map((fact) => [fact.id, { ...stateOf(review, fact.id), ...accepted(fact) }])),
    );
  };
  useFactKeys({ work, selection, act, acceptAll, onOpen });
  const latestChoose = useRef((_: ReviewFact) => {});
  latestChoose.current = (fact) => setState(fact.id, { ...accepted(fact), fact });
  /** Accepts a fact with one of its readings. */
  const onChoose = useCallback((fact: ReviewFact) => latestChoose.current(fact), []);
  return { put, setState, onAction, onChoose };
};
export type FactActions = ReturnType<typeof useFactActions>;

type KeysOptions = Pick<Options, 'work' | 'selection' | 'onOpen'> & {
  act: (what: FactAction, id: string | null) => void;
  acceptAll: () => void;
};

const useFactKeys = ({ work: { review, change }, selection, act, acceptAll, onOpen }: KeysOptions): void => {
  const { selected, step, goTab } = selection;
  const onSelected = (what: FactAction) => () => act(what, selected);
  const isLeftOut = selected !== null && stateOf(review, selected).status === 'left_out';
  useKeys({
    arrowdown: () => step(1),
    j: () => step(1),
    arrowup: () => step(-1),
    k: () => step(-1),
    enter: () => {
      act('accept', selected);
      step(1);
    },
    x: onSelected(isLeftOut ? 'reopen' : 'leaveOut'),
    e: onSelected('edit'),
    l: onSelected('link'),
    s: onSelected('split'),
    m: onSelected('merge'),
    z: () => (review.past.length ? change(undo) : toast(say(words, 'nothingToUndo'))),
    'shift+z': () => change(redo),
    a: acceptAll,
    '?': () => onOpen({ what: 'keys' }),
    ...Object.fromEntries(TABS.map((one, at) => [String(at + 1), () => goTab(one)])),
  });
};
