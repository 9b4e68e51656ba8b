// A figure or a part of a table that the reader passed over, with the words around it.
import type { MeasureFact, UnreadPassage } from '../../../features/readings/contract.ts';
import { useWords } from '../../i18n.ts';
import { MarkedPassage } from '../documents/passage-picker.tsx';
import { words } from './words.ts';

type Props = {
  passage: UnreadPassage;
  text: string;
  /** The fact that a person created for it. */
  added: MeasureFact | undefined;
  isOn: boolean;
  onSelect: (id: string) => void;
  onAdd: (passage: UnreadPassage) => void;
};

export function UnreadCard({ passage, text, added, isOn, onSelect, onAdd }: Props) {
  const t = useWords(words);
  const { id, start, end, reason } = passage;
  const figure = text.slice(start, end);
  return (
    <li className={`card fact${isOn ? ' on' : ''}`} data-card={id}>
      <div className="fact-head">
        <button
          type="button"
          className={reason ? 'fact-name reason' : 'fact-name'}
          lang="vi"
          aria-pressed={isOn}
          data-choose={id}
          onClick={() => onSelect(id)}
        >
          {reason ?? figure}
        </button>
        {added && <span className="tag good">✓ {t('unreadAdded')}</span>}
      </div>
      {!reason && (
        <div className="passage">
          <p>
            <MarkedPassage text={text} place={passage} />
          </p>
        </div>
      )}
      {(added || !reason) && (
        <div className="fact-deeds no-print">
          <button
            type="button"
            className="linkish"
            aria-label={added ? undefined : t('addUnreadOne', { figure })}
            onClick={() => (added ? onSelect(added.id) : onAdd(passage))}
          >
            {added ? t('showAdded', { name: added.indicator }) : t('addUnread')}
          </button>
        </div>
      )}
    </li>
  );
}
