// What of the saved text is not public, named before it goes out; publishing waits until somebody has read it.
import { Checkbox } from '@mantine/core';
import type { InternalPart } from '../../../features/announcements/contract.ts';
import { contract as documents } from '../../../features/documents/contract.ts';
import { toastProblem, toastUndo } from '../../components/undo-toast.tsx';
import { useWords } from '../../i18n.ts';
import { useMay } from '../../session.ts';
import { useWrite } from '../../use-endpoint.ts';
import { words } from './words.ts';

type Props = {
  parts: readonly InternalPart[];
  isConfirmed: boolean;
  onConfirm: (isConfirmed: boolean) => void;
};

export function InternalParts({ parts, isConfirmed, onConfirm }: Props) {
  const t = useWords(words);
  const mayOpen = useMay()('documents.write');
  const setPublic = useWrite(documents.setDocumentPublic, {
    refreshes: ['/api/announcements', '/api/documents'],
  });
  const idToOpen = ({ documentId, isRestricted }: InternalPart) =>
    mayOpen && !isRestricted ? documentId : undefined;
  const open = (id: string, name: string) =>
    setPublic.mutate(
      { id, isPublic: true },
      {
        onError: toastProblem,
        onSuccess: () =>
          toastUndo(t('documentOpened', { name }), () => setPublic.mutateAsync({ id, isPublic: false })),
      },
    );
  if (!parts.length) return null;
  return (
    <section className="stack tight" aria-labelledby="internal-parts">
      <h3 id="internal-parts">{t('internalParts', { count: parts.length })}</h3>
      <ul className="plain lines small">
        {parts
          .map((part) => ({ ...part, id: idToOpen(part) }))
          .map(({ id, ...part }) => (
            <li key={`${part.kind} ${part.documentId ?? part.text}`}>
              <span style={{ overflowWrap: 'anywhere' }}>
                <span className="muted">{t(`from_${part.kind}`, { count: part.count ?? 0 })}</span>{' '}
                {part.text}
                {id && (
                  <button
                    type="button"
                    className="linkish"
                    style={{ display: 'block' }}
                    aria-label={`${t('openDocument')}: ${part.text}`}
                    disabled={setPublic.isPending}
                    onClick={() => open(id, part.text)}
                  >
                    {t('openDocument')}
                  </button>
                )}
              </span>
              <span className={part.isRestricted ? 'tag bad' : 'tag'}>
                {t(part.isRestricted ? 'restricted' : 'internal')}
              </span>
            </li>
          ))}
      </ul>
      {parts.some(idToOpen) && <p className="small muted">{t('openDocumentWhy')}</p>}
      <Checkbox
        label={t('confirmInternal')}
        checked={isConfirmed}
        onChange={(event) => onConfirm(event.currentTarget.checked)}
      />
    </section>
  );
}
