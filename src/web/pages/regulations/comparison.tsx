import type { Change } from '../../../features/regulations/contract.ts';
import { diffChange } from '../../../features/regulations/rules.ts';
import { MarkedWords } from '../../components/marked-words.tsx';
import { useWords } from '../../i18n.ts';
import { words } from './words.ts';
import './regulations.css';

type Compared = Pick<Change, 'no' | 'was' | 'is'>;

export function MarkedWording({ change, side }: { change: Compared; side?: 'was' | 'is' }) {
  return (
    <p className="regulation-wording">
      <MarkedWords hunks={diffChange(change)} side={side} />
    </p>
  );
}

export function Comparison({ change, isDraft = false }: { change: Change; isDraft?: boolean }) {
  const t = useWords(words);
  return (
    <div className="stack tight">
      <div className="regulation-sides">
        <div>
          <div className="caption">{t(isDraft ? 'inForce' : 'before')}</div>
          {change.was ? (
            <MarkedWording change={change} side="was" />
          ) : (
            <span className="muted">{t('absent')}</span>
          )}
        </div>
        <div>
          <div className="caption">{t(isDraft ? 'proposed' : 'after')}</div>
          {change.is ? (
            <MarkedWording change={change} side="is" />
          ) : (
            <span className="muted">{t('kind_repealed')}</span>
          )}
        </div>
      </div>
      {change.reason && (
        <p className="note">
          {t('reason')}: {change.reason}
        </p>
      )}
    </div>
  );
}
