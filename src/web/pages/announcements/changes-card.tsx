import { type Announcement, contract, type FactChange } from '../../../features/announcements/contract.ts';
import { toastProblem } from '../../components/undo-toast.tsx';
import { useLang, useWords } from '../../i18n.ts';
import { useWrite } from '../../use-endpoint.ts';
import { type Hindrance, Hindrances } from './hindrances.tsx';
import { TypedNumbersNote } from './typed-numbers.tsx';
import type { WorkingCopy } from './use-working-copy.ts';
import { words } from './words.ts';

type Props = {
  work: WorkingCopy;
  mayWrite: boolean;
  onReview: () => void;
  onShow: (hindrance: Hindrance) => void;
};

export function ChangesCard({ work, mayWrite, onReview, onShow }: Props) {
  const t = useWords(words);
  const accept = useWrite(contract.acceptFactChanges, { refreshes: ['/api/announcements'] });
  const { server } = work;
  const isReady = !server.hindrances.length && !server.warnings.length && !server.isResolutionDraft;
  const take = async (factId: string) => {
    if (work.status.state !== 'saved' && !(await work.save())) return;
    await work
      .rewrite((expectedRevision) =>
        accept.mutateAsync({ id: server.id, factIds: [factId], expectedRevision }),
      )
      .catch(toastProblem);
  };
  return (
    <section className="card pad stack tight">
      <h2>{t(server.changes.length ? 'changes' : 'unchanged')}</h2>
      {server.changes.length === 0 ? (
        <p className="muted">{t('changesNone')}</p>
      ) : (
        <>
          <p className="muted small">{t('changesWhy')}</p>
          <ul className="plain lines small">
            {server.changes.map((change) => (
              <li key={change.factId}>
                <Change change={change} />
                {mayWrite && change.is && (
                  <button type="button" className="linkish" onClick={() => take(change.factId)}>
                    {t('accept')}
                  </button>
                )}
                {mayWrite && !change.is && (
                  <button type="button" className="linkish" onClick={() => work.removeClause(change.factId)}>
                    {t('removeClause')}
                  </button>
                )}
              </li>
            ))}
          </ul>
        </>
      )}
      <TypedNumbersNote work={work} onReview={onReview} />
      <h3>{t('hindrances')}</h3>
      <Warnings announcement={server} />
      <Hindrances hindrances={server.hindrances} onShow={onShow} />
      {isReady && <p className="small muted">{t(server.changes.length ? 'readyButChanged' : 'ready')}</p>}
    </section>
  );
}

function Change({ change }: { change: FactChange }) {
  const t = useWords(words);
  const lang = useLang();
  return (
    <span>
      {change.name[lang]} <span className="muted">({change.label[lang]})</span>
      <span style={{ display: 'block' }}>
        {t('was')} <b>{change.was[lang]}</b> · {t('is')} <b>{change.is ? change.is[lang] : t('gone')}</b>
      </span>
    </span>
  );
}

const MOST_LISTED = 3;

/** No hindrance: a conference may want to publish the figures that it voted on. */
export function ChangedFiguresNote({ changes }: Pick<Announcement, 'changes'>) {
  const t = useWords(words);
  if (changes.length === 0) return null;
  return (
    <div className="note warn small stack tight">
      <b>{t('publishesChanged', { count: changes.length })}</b>
      {changes.slice(0, MOST_LISTED).map((change) => (
        <Change key={change.factId} change={change} />
      ))}
      {changes.length > MOST_LISTED && <span>…</span>}
      <span>{t('publishesChangedWhy')}</span>
    </div>
  );
}

/** None of these blocks publishing. */
export function Warnings({ announcement }: { announcement: Announcement }) {
  const t = useWords(words);
  const lang = useLang();
  return (
    <>
      {announcement.isResolutionDraft && <p className="note warn small">{t('resolutionDraft')}</p>}
      {announcement.warnings.map(({ code, message }) => (
        <p key={code + message.vi} className="note warn small">
          {message[lang]}
        </p>
      ))}
    </>
  );
}
