// The facts by kind, with separate tabs for contradictions and for what was not read.
import { useMemo } from 'react';
import type { FactState, ReviewFact, UnreadPassage } from '../../../features/readings/contract.ts';
import {
  type FactTab,
  findAdded,
  groupDoubts,
  isContradiction,
  KINDS_OF_TAB,
  listCreated,
  listTab,
  type Review,
  stateOf,
} from '../../../features/readings/rules.ts';
import { useLang, useWords } from '../../i18n.ts';
import { type FactAction, FactCard, type Seen } from './fact-card.tsx';
import { listContradicted } from './fact-tones.ts';
import { FindingCard } from './finding-card.tsx';
import { KeyHints } from './keys-dialog.tsx';
import { type IndicatorNames, linkOf } from './links.ts';
import { UnreadCard } from './unread-card.tsx';
import type { Reading } from './use-review.ts';
import { words } from './words.ts';

export type ReviewTab = FactTab | 'findings' | 'unread';
export const FACT_TABS = Object.keys(KINDS_OF_TAB) as readonly FactTab[];
export const TABS: readonly ReviewTab[] = [...FACT_TABS, 'findings', 'unread'];

type Props = {
  reading: Reading;
  review: Review;
  names: IndicatorNames;
  tab: ReviewTab;
  shown: readonly ReviewFact[];
  unread: readonly UnreadPassage[];
  selected: string | null;
  onTab: (tab: ReviewTab) => void;
  onSelect: (id: string) => void;
  onShow: (id: string) => void;
  onAction: (action: FactAction, id: string) => void;
  onChoose: (fact: ReviewFact) => void;
  onAnswer: (findingId: string, answer: FactState['answer']) => void;
  onAdd: (passage: UnreadPassage) => void;
  onKeys: () => void;
};

export function FactsPane(props: Props) {
  const t = useWords(words);
  const { reading, review, unread, tab, onTab } = props;
  const counts = useMemo(
    () =>
      new Map<ReviewTab, number>([
        ...FACT_TABS.map((one) => [one, listTab(review, one).length] as const),
        ['findings', review.findings.filter(isContradiction).length],
        ['unread', unread.length],
      ]),
    [review, unread],
  );
  const List = tab === 'findings' ? Findings : tab === 'unread' ? Unread : Cards;
  return (
    <section className="facts-pane" aria-label={t('facts')}>
      <div className="fact-tabs" role="tablist" aria-label={t('tabs')}>
        {TABS.map((one) => (
          <button
            key={one}
            id={`tab-${one}`}
            type="button"
            role="tab"
            aria-selected={one === tab}
            aria-controls="tab-panel"
            className={counts.get(one) ? `has-${one}` : undefined}
            onClick={() => onTab(one)}
          >
            {t(one)} {counts.get(one)}
          </button>
        ))}
      </div>
      <div role="tabpanel" id="tab-panel" aria-labelledby={`tab-${tab}`} className="fact-list">
        {reading.notes.map((note) => (
          <Note key={note.en} note={note} />
        ))}
        {reading.facts.length === 0 && <p className="muted">{t('calm')}</p>}
        <List {...props} />
        {reading.facts.length > 0 && counts.get(tab) === 0 && (
          <p className="muted">{t(tab === 'unread' ? 'noneUnread' : 'noneOf')}</p>
        )}
      </div>
      <KeyHints onAll={props.onKeys} />
    </section>
  );
}

function Note({ note }: { note: Reading['notes'][number] }) {
  return <p className="note warn small">{note[useLang()]}</p>;
}

function Cards({ reading, review, names, shown, selected, onSelect, onAction, onChoose }: Props) {
  const t = useWords(words);
  const troubled = useMemo(() => listContradicted(review), [review]);
  const doubts = useMemo(() => groupDoubts(review.findings), [review.findings]);
  const seenOf = ({ id }: ReviewFact): Seen | null => {
    const sight = reading.scanned?.sights[id];
    return reading.scanned && sight ? { readingId: reading.id, sight, pages: reading.scanned.pages } : null;
  };
  const besideOf = (fact: ReviewFact): string | null => {
    if (fact.kind === 'document') {
      const found = reading.registered[fact.symbol] ?? [];
      return found.length === 0
        ? t('notInRegister')
        : found.length === 1
          ? t('inRegister')
          : t('several', { count: found.length });
    }
    if (fact.kind !== 'count' || fact.group) return null;
    const computed = reading.computedCounts.find((one) => one.band === fact.band);
    return computed
      ? t(computed.count === fact.count ? 'computed' : 'computedDiffers', { count: computed.count })
      : null;
  };
  return (
    <ul className="plain">
      {shown.map((fact, i) => {
        const state = stateOf(review, fact.id);
        return (
          <FactCard
            key={fact.id}
            fact={fact}
            state={state}
            isOn={fact.id === selected}
            isFirst={i === 0 && selected === null}
            inFinding={troubled.has(fact.id)}
            doubts={doubts.get(fact.id)}
            by={review.others[fact.id]}
            link={linkOf(fact, state, reading, names)}
            beside={besideOf(fact)}
            onSelect={onSelect}
            onAction={onAction}
            seen={seenOf(fact)}
            onChoose={onChoose}
          />
        );
      })}
    </ul>
  );
}

function Findings({ reading, review, onAnswer, onShow }: Props) {
  return (
    <ul className="plain">
      {review.findings.filter(isContradiction).map((finding) => (
        <FindingCard
          key={finding.id}
          finding={finding}
          text={reading.text}
          state={stateOf(review, finding.id)}
          onAnswer={(answer) => onAnswer(finding.id, answer)}
          onShow={onShow}
        />
      ))}
    </ul>
  );
}

function Unread({ reading: { text }, review, unread, selected, onShow, onAdd }: Props) {
  const t = useWords(words);
  const created = useMemo(() => listCreated(review), [review]);
  if (unread.length === 0) return null;
  return (
    <>
      <p className="small muted">{t('unreadWhy')}</p>
      <ul className="plain">
        {unread.map((passage) => (
          <UnreadCard
            key={passage.id}
            passage={passage}
            text={text}
            added={findAdded(text, passage, created)}
            isOn={passage.id === selected}
            onSelect={onShow}
            onAdd={onAdd}
          />
        ))}
      </ul>
    </>
  );
}
