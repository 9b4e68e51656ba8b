// A fact found in the document: its value, where it will be saved, how certain it is, and the actions for the
// selected one.
import { memo } from 'react';
import type {
  FactState,
  ReviewFact,
  ReviewFinding,
  ScannedPages,
  Sight,
} from '../../../features/readings/contract.ts';
import { SURE } from '../../../features/readings/rules.ts';
import { useWords } from '../../i18n.ts';
import { Doubts, ReaderDoubt } from './doubts.tsx';
import { FactBody } from './fact-body.tsx';
import type { LinkShown } from './links.ts';
import { Crop } from './page-picture.tsx';
import { words } from './words.ts';

export type FactAction = 'accept' | 'leaveOut' | 'reopen' | 'edit' | 'link' | 'split' | 'merge';

type Props = {
  fact: ReviewFact;
  state: FactState;
  isOn: boolean;
  /** The tab stop of the list while no card is selected. */
  isFirst: boolean;
  inFinding: boolean;
  /** The reader's own doubts about the fact. */
  doubts: readonly ReviewFinding[] | undefined;
  by: string | undefined;
  link: LinkShown | null;
  /** The computed count or the register entry to compare with. */
  beside: string | null;
  onSelect: (id: string) => void;
  onAction: (action: FactAction, id: string) => void;
  /** Of a fact from a scan. */
  seen: Seen | null;
  onChoose: (fact: ReviewFact) => void;
};
export type Seen = { readingId: string; sight: Sight; pages: ScannedPages['pages'] };

/** `link` is a new object on every render, so it is compared by value. */
function isSameCard(a: Props, b: Props): boolean {
  return (
    a.fact === b.fact &&
    a.state === b.state &&
    a.isOn === b.isOn &&
    a.isFirst === b.isFirst &&
    a.inFinding === b.inFinding &&
    a.doubts === b.doubts &&
    a.by === b.by &&
    a.beside === b.beside &&
    a.seen?.sight === b.seen?.sight &&
    a.link?.to === b.link?.to &&
    a.link?.name === b.link?.name &&
    a.link?.isSuggested === b.link?.isSuggested
  );
}

export const FactCard = memo(function FactCard(props: Props) {
  const t = useWords(words);
  const { fact, state, isOn, isFirst, by, link, seen, onSelect, onAction } = props;
  const status = state.status === 'accepted' ? ' ok' : state.status === 'left_out' ? ' out' : '';
  return (
    <li className={`card fact${isOn ? ' on' : ''}${status}`} data-card={fact.id}>
      <div className="fact-head">
        <button
          type="button"
          className="fact-name"
          aria-pressed={isOn}
          data-choose={fact.id}
          tabIndex={isOn || isFirst ? 0 : -1}
          onClick={() => onSelect(fact.id)}
        >
          <FactName fact={fact} />
        </button>
        <Certainty {...props} />
      </div>
      {seen && <Crop {...seen} label={t('seenAs', { text: fact.text.slice(0, 200) })} />}
      {seen && state.status === 'open' && (
        <Doubts fact={fact} doubts={seen.sight.doubts} onChoose={props.onChoose} />
      )}
      <FactBody fact={fact} link={link} beside={props.beside} />
      {state.status === 'open' &&
        props.doubts?.map((finding) => (
          <ReaderDoubt key={finding.id} fact={fact} finding={finding} onChoose={props.onChoose} />
        ))}
      {by !== undefined && <div className="small muted">{t('by', { name: by })}</div>}
      {isOn && <FactActions fact={fact} state={state} onAction={onAction} />}
    </li>
  );
}, isSameCard);

function FactName({ fact }: { fact: ReviewFact }) {
  const t = useWords(words);
  switch (fact.kind) {
    case 'measure':
      return fact.indicator || fact.text.slice(0, 80);
    case 'count':
      return t(`band_${fact.band}`);
    case 'document':
      return fact.symbol;
    case 'task_group':
      return t('group', { no: fact.no });
    case 'task':
      return fact.title;
  }
}

function Certainty({ fact, state, inFinding, doubts, link }: Props) {
  const t = useWords(words);
  if (state.status === 'accepted') return <span className="tag good">✓ {t('accepted')}</span>;
  if (state.status === 'left_out') return <span className="tag">✕ {t('leftOut')}</span>;
  if (inFinding) return <span className="small inked b-under_50">{t('inFinding')}</span>;
  if (fact.id.startsWith('n-')) return <span className="small muted">{t('byHand')}</span>;
  if (doubts || link?.differsFrom || link?.isGuess)
    return <span className="small inked b-over_80">{t('doubtful')}</span>;
  if (fact.confidence >= 0.9) return <span className="small inked b-met_or_exceeded">{t('sure')}</span>;
  if (fact.confidence >= SURE) return <span className="small inked b-nearly_met">{t('likely')}</span>;
  return <span className="small inked b-over_80">{t('doubtful')}</span>;
}

function FactActions({ fact, state, onAction }: Pick<Props, 'fact' | 'state' | 'onAction'>) {
  const t = useWords(words);
  const actions: FactAction[] =
    state.status === 'open'
      ? [
          'accept',
          'leaveOut',
          'edit',
          ...(fact.kind === 'measure' ? (['link', 'split', 'merge'] as const) : []),
        ]
      : ['reopen', 'edit', ...(fact.kind === 'measure' ? (['link'] as const) : [])];
  return (
    <div className="fact-deeds no-print">
      {actions.map((action) => (
        <button key={action} type="button" className="linkish" onClick={() => onAction(action, fact.id)}>
          {t(action)}
        </button>
      ))}
    </div>
  );
}
