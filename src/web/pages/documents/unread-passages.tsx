// The figures and tables of a saved file that the reader passed over.
import { Button } from '@mantine/core';
import { Link, useLocation } from '@tanstack/react-router';
import { useEffect, useRef } from 'react';
import type { Place } from '../../../features/documents/rules.ts';
import { contract } from '../../../features/readings/contract.ts';
import { withWordsBefore } from '../../../features/readings/rules.ts';
import { sourceSearch } from '../../components/source-link.tsx';
import { useWords } from '../../i18n.ts';
import { useRead } from '../../use-endpoint.ts';
import { words } from './figure-words.ts';
import { MarkedPassage } from './passage-picker.tsx';

type Props = { documentId: string; fileId: string; text: string; onAdd: (place: Place) => void };

export function UnreadPassages({ documentId, fileId, text, onAdd }: Props) {
  const t = useWords(words);
  const passages = useRead(contract.listUnreadPassages, { documentId, fileId }).data?.passages ?? [];
  const isWanted = useLocation({ select: ({ hash }) => hash === 'unread' });
  const list = useRef<HTMLDetailsElement>(null);
  const isShown = passages.length > 0;
  useEffect(() => {
    if (!isShown || !isWanted || !list.current) return;
    list.current.open = true;
    list.current.querySelector('summary')?.focus();
  }, [isShown, isWanted]);
  if (!isShown) return null;
  return (
    <details className="unread no-print" id="unread" ref={list}>
      <summary>{t('unread', { count: passages.length })}</summary>
      <p className="small muted">{t('unreadWhy')}</p>
      <ul className="plain saved-figures">
        {passages.map(({ id, reason, ...place }) =>
          reason ? (
            <li key={id}>
              <p lang="vi">{reason}</p>
              <Link
                to="/documents/$id"
                params={{ id: documentId }}
                search={sourceSearch({ ...place, fileId, text: null })}
                resetScroll={false}
              >
                {t('showUnread')}
              </Link>
            </li>
          ) : (
            <li key={id}>
              <div className="passage">
                <p>
                  <MarkedPassage text={text} place={place} />
                </p>
              </div>
              <Button
                variant="default"
                size="compact-sm"
                aria-label={t('addUnread', { figure: text.slice(place.start, place.end) })}
                onClick={() => onAdd(withWordsBefore(text, place))}
              >
                {t('addShort')}
              </Button>
            </li>
          ),
        )}
      </ul>
    </details>
  );
}
