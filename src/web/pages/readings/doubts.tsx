// Why a fact is doubtful. Where a number has two readings, the person chooses one.
import type { Doubt, ReviewFact, ReviewFinding } from '../../../features/readings/contract.ts';
import { withReading } from '../../../features/readings/rules.ts';
import { useFormat } from '../../format.ts';
import { useWords } from '../../i18n.ts';
import { words } from './words.ts';

type Props = {
  fact: ReviewFact;
  doubts: readonly Doubt[];
  /** The fact with the chosen reading. */
  onChoose: (fact: ReviewFact) => void;
};

/** Of a scan: the person compares both readings with the picture. */
export function Doubts({ fact, doubts, onChoose }: Props) {
  const t = useWords(words);
  return doubts.map((doubt) => {
    const { read, other } = doubt;
    const changed = other === null ? null : withReading(fact, read, other);
    return (
      <div key={read} className="doubt small">
        <span>{changed ? t('whichReading') : t('hardToRead', { read })}</span>
        {changed && (
          <>
            <button type="button" onClick={() => onChoose(fact)}>
              {read}
            </button>
            <button type="button" onClick={() => onChoose(changed)}>
              {other}
            </button>
          </>
        )}
      </div>
    );
  });
}

export function ReaderDoubt({ fact, finding, onChoose }: Omit<Props, 'doubts'> & { finding: ReviewFinding }) {
  const t = useWords(words);
  const f = useFormat();
  const { code, message, otherValue } = finding;
  if (code === 'unread_figure') return <div className="doubt small">{t('unreadBeside')}</div>;
  if (fact.kind !== 'measure' || !fact.value || !otherValue)
    return (
      <div className="doubt small" lang="vi">
        {message}
      </div>
    );
  return (
    <div className="doubt small">
      <span>{t('whichValue')}</span>
      {[fact.value, otherValue].map((value) => (
        <button key={value} type="button" onClick={() => onChoose({ ...fact, value })}>
          {f.num(value)} {fact.unit}
        </button>
      ))}
    </div>
  );
}
