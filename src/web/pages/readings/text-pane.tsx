// The document text with its facts highlighted. Selecting a fact toggles a class on its elements instead of rendering
// 300 kB of text again.
import { Button } from '@mantine/core';
import { useEffect, useMemo, useRef, useState } from 'react';
import type { ReviewFact, Span, UnreadPassage } from '../../../features/readings/contract.ts';
import { findTextTables, markCells, type Review } from '../../../features/readings/rules.ts';
import { useWords } from '../../i18n.ts';
import { tonesOf } from './fact-tones.ts';
import { MarkedText } from './marked-text.tsx';
import { selectedSpan } from './selected-span.ts';
import { words } from './words.ts';

const PICKS = ['mouseup', 'touchend', 'keyup'] as const;

type Props = {
  text: string;
  facts: readonly ReviewFact[];
  unread: readonly UnreadPassage[];
  review: Review;
  selected: string | null;
  onSelect: (id: string) => void;
  onAdd: (span: Span) => void;
};

export function TextPane({ text, facts, unread, review, selected, onSelect, onAdd }: Props) {
  const t = useWords(words);
  const pane = useRef<HTMLDivElement>(null);
  const [picked, setPicked] = useState<{ span: Span; top: number } | null>(null);
  const tables = useMemo(() => findTextTables(text), [text]);
  const marks = useMemo(() => {
    const inCells = markCells(tables, facts);
    // Of a long group of tasks only the beginning is highlighted, otherwise most of the page would be.
    const ofFacts = facts.flatMap((fact) =>
      (inCells.get(fact.id) ?? fact.marks).map((mark) => ({
        id: fact.id,
        start: mark.start,
        end: fact.kind === 'task_group' ? beginningOf(text, mark) : mark.end,
      })),
    );
    return [...ofFacts, ...unread.map((one) => ({ ...one, end: beginningOf(text, one) }))];
  }, [text, tables, facts, unread]);
  const tones = useMemo(
    () => new Map([...tonesOf(review, facts), ...unread.map(({ id }) => [id, 'u'] as const)]),
    [facts, unread, review],
  );

  useSelectedMark(pane, selected);
  useTextEvents(pane, onSelect, () => setPicked(selectedSpan(pane.current)));
  return (
    <section className="paper-pane" aria-label={t('paper')}>
      <div ref={pane} className="paper">
        <MarkedText text={text} tables={tables} marks={marks} tones={tones} />
        {picked && (
          <div className="picked" style={{ top: picked.top }}>
            <Button
              size="compact-sm"
              onClick={() => {
                onAdd(picked.span);
                setPicked(null);
                getSelection()?.removeAllRanges();
              }}
            >
              {t('addFact')}
            </Button>
          </div>
        )}
      </div>
    </section>
  );
}

type Pane = React.RefObject<HTMLDivElement | null>;

/** Highlights the selected fact in the text and scrolls to it. */
const useSelectedMark = (pane: Pane, selected: string | null): void => {
  // Runs after every render, because new elements do not have the class.
  useEffect(() => {
    const marks = selected ? (pane.current?.querySelectorAll(`mark[data-facts~="${selected}"]`) ?? []) : [];
    for (const mark of marks) mark.classList.add('on');
    return () => {
      for (const mark of marks) mark.classList.remove('on');
    };
  });
  useEffect(() => {
    if (selected)
      pane.current?.querySelector(`mark[data-facts~="${selected}"]`)?.scrollIntoView({ block: 'nearest' });
  }, [pane, selected]);
};

/**
 * One listener for the whole text. Keyboard and screen reader users select facts in the list instead. `onPick`: the
 * selected range of the text may have changed.
 */
const useTextEvents = (pane: Pane, onSelect: (id: string) => void, onPick: () => void): void => {
  const latest = useRef({ onSelect, onPick });
  useEffect(() => {
    latest.current = { onSelect, onPick };
  });
  useEffect(() => {
    const root = pane.current;
    if (!root) return;
    // A scrollable area must be focusable (WCAG 2.1.1), even without focusable content.
    root.tabIndex = 0;
    const press = (event: Event) => {
      const mark = (event.target as HTMLElement).closest<HTMLElement>('mark[data-facts]');
      const id = mark?.dataset.facts?.split(' ')[0];
      if (id && getSelection()?.isCollapsed !== false) latest.current.onSelect(id);
    };
    const pick = () => latest.current.onPick();
    root.addEventListener('click', press);
    for (const name of PICKS) root.addEventListener(name, pick);
    return () => {
      root.removeEventListener('click', press);
      for (const name of PICKS) root.removeEventListener(name, pick);
    };
  }, [pane]);
};

const BEGINNING = 60;
const beginningOf = (text: string, { start, end }: Span): number => {
  if (end - start <= BEGINNING) return end;
  const space = text.lastIndexOf(' ', start + BEGINNING);
  return space > start ? space : start + BEGINNING;
};
