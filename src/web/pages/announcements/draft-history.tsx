// Earlier states of the working copy, each shown as what restoring it would change.
import { Button } from '@mantine/core';
import { useMemo, useState } from 'react';
import { contract, type DraftRevision } from '../../../features/announcements/contract.ts';
import { listLines } from '../../../features/announcements/rules.ts';
import { diffLists, diffWords } from '../../../kernel/diff.ts';
import { Dialog } from '../../components/dialog.tsx';
import { MarkedWords } from '../../components/marked-words.tsx';
import { Await, ErrorBox } from '../../components/states.tsx';
import { toast, toastProblem } from '../../components/undo-toast.tsx';
import { useFormat } from '../../format.ts';
import { useWords } from '../../i18n.ts';
import { useRead, useWrite } from '../../use-endpoint.ts';
import { words as shared } from '../../words.ts';
import type { Copy, WorkingCopy } from './use-working-copy.ts';
import { words } from './words.ts';

type Props = { work: WorkingCopy; onClose: () => void };

export function DraftHistory({ work }: Pick<Props, 'work'>) {
  const t = useWords(words);
  const [opened, setOpened] = useState(false);
  const query = useRead(contract.listDraftRevisions, { id: work.server.id }, { enabled: opened });
  const close = () => setOpened(false);
  return (
    <>
      <button type="button" className="linkish" onClick={() => setOpened(true)}>
        {t('history')}
      </button>
      <Dialog opened={opened} onClose={close} title={t('historyTitle')} size={960}>
        <Await query={query}>
          {({ revisions: [newest, ...older] }) =>
            newest ? (
              <Revisions work={work} revisions={[newest, ...older]} onClose={close} />
            ) : (
              <p className="muted">{t('historyNone')}</p>
            )
          }
        </Await>
      </Dialog>
    </>
  );
}

function Revisions({ work, revisions, onClose }: Props & { revisions: [DraftRevision, ...DraftRevision[]] }) {
  const t = useWords(words);
  const s = useWords(shared);
  const f = useFormat();
  const { id, snapshot, status } = work.server;
  const [revision = revisions[0].revision, choose] = useState<number>();
  const earlier = useRead(contract.getDraftRevision, { id, revision });
  const restore = useWrite(contract.restoreDraftRevision, { refreshes: ['/api/announcements/:id/'] });
  const submit = async () => {
    await work.rewrite((expectedRevision) => restore.mutateAsync({ id, revision, expectedRevision }));
    toast(t('restored'));
    onClose();
  };
  return (
    <div className="stack">
      <p className="muted">
        {t('historyWhy')} {status !== 'draft' && t('updatesPublished')}
      </p>
      <div className="draft-history">
        <div role="radiogroup" aria-label={t('historyTitle')}>
          {revisions.map((one) => (
            <label key={one.revision}>
              <input
                type="radio"
                name="revision"
                checked={one.revision === revision}
                onChange={() => choose(one.revision)}
              />
              <span>
                <b>{f.instant(one.savedAt)}</b>
                <span className="small">{one.savedBy?.name}</span>
                <span className="small">{t(`before_${one.replacedBy}`)}</span>
              </span>
            </label>
          ))}
        </div>
        <section className="draft-updates">
          <h3>{t('restoreChanges')}</h3>
          <Await query={earlier}>
            {(data) => (
              <>
                {data.snapshotId !== snapshot.id && <p className="note warn">{t('restoresFigures')}</p>}
                <Differences present={work.copy} earlier={data} />
              </>
            )}
          </Await>
        </section>
      </div>
      <div className="stack tight update-actions">
        <ErrorBox error={work.status.state === 'failed' ? work.status.error : null} />
        <div className="row">
          <Button variant="default" onClick={onClose}>
            {s('cancel')}
          </Button>
          <Button
            loading={restore.isPending}
            disabled={work.status.state !== 'saved' || !earlier.data}
            onClick={() => submit().catch(toastProblem)}
          >
            {t('restore')}
          </Button>
        </div>
      </div>
    </div>
  );
}

type Text = Pick<Copy, 'title' | 'content'>;
const linesOf = ({ title, content }: Text): string[] => [title, ...listLines(content)];

function Differences({ present, earlier }: { present: Text; earlier: Text }) {
  const t = useWords(words);
  const changes = useMemo(
    () =>
      diffLists(linesOf(present), linesOf(earlier))
        .filter(({ removed, added }) => removed.length + added.length > 0)
        .map(({ removed, added }) => diffWords(removed.join('\n'), added.join('\n'))),
    [present, earlier],
  );
  if (!changes.length) return <p className="muted">{t('sameWords')}</p>;
  return (
    <ul className="plain" lang="vi">
      {[...changes.entries()].map(([at, hunks]) => (
        <li key={at}>
          <MarkedWords hunks={hunks} />
        </li>
      ))}
    </ul>
  );
}
