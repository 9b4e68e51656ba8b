// The list that is shown, and the selected fact or unread passage.
import { useCallback, useEffect, useMemo, useRef, useState } from 'react';
import {
  KINDS_OF_TAB,
  listFacts,
  listTab,
  listUnread,
  type Review,
} from '../../../features/readings/rules.ts';
import { FACT_TABS, type ReviewTab, TABS } from './facts-pane.tsx';

const factsOf = (review: Review, tab: ReviewTab) =>
  tab === 'findings' || tab === 'unread' ? [] : listTab(review, tab);

const firstOf = (review: Review, tab: ReviewTab): string | null =>
  (tab === 'unread' ? listUnread(review.findings) : factsOf(review, tab))[0]?.id ?? null;

const focusCard = (id: string): void => {
  const card = document.querySelector<HTMLElement>(`[data-card="${CSS.escape(id)}"]`);
  card?.querySelector<HTMLElement>('[data-choose]')?.focus({ preventScroll: true });
  card?.scrollIntoView({ block: 'nearest' });
};

export const useFactSelection = (review: Review, firstId?: string, firstTab?: ReviewTab) => {
  const [tab, setTab] = useState(
    () => firstTab ?? TABS.find((one) => firstOf(review, one) !== null) ?? 'measures',
  );
  const [wanted, setWanted] = useState(() => firstOf(review, tab));
  const facts = useMemo(() => listFacts(review), [review]);
  const byId = useMemo(() => new Map(facts.map((fact) => [fact.id, fact])), [facts]);
  const shown = useMemo(() => factsOf(review, tab), [review, tab]);
  const unread = useMemo(() => listUnread(review.findings), [review.findings]);
  const isUnread = useCallback((id: string) => unread.some((one) => one.id === id), [unread]);
  const cards = tab === 'unread' ? unread : shown;
  // The selected fact may have been removed by undo; then select the first one.
  const selected =
    wanted !== null && (byId.has(wanted) || isUnread(wanted)) ? wanted : (cards[0]?.id ?? null);
  const select = useCallback((id: string | null) => {
    setWanted(id);
    if (id) requestAnimationFrame(() => focusCard(id));
  }, []);
  /** Selects the fact and shows the list that contains it. */
  const showFact = useCallback(
    (id: string) => {
      const kind = byId.get(id)?.kind;
      const home = isUnread(id)
        ? 'unread'
        : FACT_TABS.find((one) => (KINDS_OF_TAB[one] as readonly (string | undefined)[]).includes(kind));
      if (home) setTab(home);
      select(id);
    },
    [byId, isUnread, select],
  );
  const first = useRef(firstId);
  useEffect(() => {
    if (first.current !== undefined) showFact(first.current);
    first.current = undefined;
  }, [showFact]);
  return {
    tab,
    facts,
    byId,
    shown,
    unread,
    selected,
    select,
    showFact,
    goTab: (next: ReviewTab, id = firstOf(review, next)) => {
      setTab(next);
      setWanted(id);
    },
    step: (by: 1 | -1) => {
      const at = cards.findIndex(({ id }) => id === selected);
      const next = cards[Math.max(0, Math.min(cards.length - 1, at + by))];
      if (next) select(next.id);
    },
  };
};
export type FactSelection = ReturnType<typeof useFactSelection>;
