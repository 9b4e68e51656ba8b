// The text of a document. Highlights the source of a figure and scrolls to it; a passage can be selected to add one.
import { Button } from '@mantine/core';
import { useDebouncedState } from '@mantine/hooks';
import { Link } from '@tanstack/react-router';
import { useEffect, useMemo, useRef, useState } from 'react';
import { contract, type Document } from '../../../features/documents/contract.ts';
import type { Place } from '../../../features/documents/rules.ts';
import { findTextTables } from '../../../features/readings/rules.ts';
import { Dialog } from '../../components/dialog.tsx';
import { Await } from '../../components/states.tsx';
import { useWords } from '../../i18n.ts';
import { useMay } from '../../session.ts';
import { useRead } from '../../use-endpoint.ts';
import { MarkedText } from '../readings/marked-text.tsx';
import { selectedSpan } from '../readings/selected-span.ts';
import { AddFigure } from './add-figure.tsx';
import { words as figureWords } from './figure-words.ts';
import { PassagePicker } from './passage-picker.tsx';
import { UnreadPassages } from './unread-passages.tsx';
import { words } from './words.ts';

type Props = {
  document: Document;
  fileId: string | undefined;
  place: Place | null;
  checksum: string | undefined;
};

export function DocumentText({ document, fileId, place, checksum }: Props) {
  const t = useWords(words);
  const query = useRead(
    contract.getDocumentText,
    { id: document.id, fileId, checksum, ...place },
    { keep: true },
  );
  const figureWord = useWords(figureWords);
  const mayAdd = useMay()('readings.write');
  const paper = useRef<HTMLDivElement>(null);
  const [adding, setAdding] = useState<Place | 'search' | null>(null);
  const close = () => setAdding(null);
  return (
    <section className="card pad" id="text">
      <Await query={query}>
        {(data) => (
          <>
            <div className="row between">
              <h2>{t('text')}</h2>
              {data.fileName && <span className="small muted">{t('textOf', { name: data.fileName })}</span>}
              {mayAdd && data.text && (
                <Button
                  variant="default"
                  size="compact-sm"
                  onClick={() => setAdding(selectedSpan(paper.current)?.span ?? 'search')}
                >
                  {figureWord('add')}
                </Button>
              )}
            </div>
            {document.files.some(({ id, replacedAt }) => id === data.fileId && replacedAt) && (
              <p className="note warn">
                {t('textReplaced')}{' '}
                <Link to="/documents/$id" params={{ id: document.id }}>
                  {t('showCurrent')}
                </Link>
              </p>
            )}
            {place && !query.isPlaceholderData && (
              <p className={data.start === null ? 'note bad' : 'note warn'}>
                {data.start === null ? t('placeLost') : t('placeShown')}{' '}
                <Link
                  to="/documents/$id"
                  params={{ id: document.id }}
                  search={data.fileId ? { file: data.fileId } : {}}
                >
                  {t('wholeText')}
                </Link>
              </p>
            )}
            {mayAdd && data.fileId && (
              <UnreadPassages
                documentId={document.id}
                fileId={data.fileId}
                text={data.text}
                onAdd={setAdding}
              />
            )}
            {data.text ? (
              <div className="selectable" ref={paper}>
                <Lines
                  text={data.text}
                  place={
                    data.start === null || data.end === null ? null : { start: data.start, end: data.end }
                  }
                />
                {mayAdd && <SelectionButton paper={paper} onAdd={setAdding} />}
              </div>
            ) : (
              <p className="muted">{t('noText')}</p>
            )}
            <Dialog opened={adding !== null} onClose={close} title={figureWord('addTitle')} size={640}>
              {adding === 'search' ? (
                <PassagePicker text={data.text} onPick={setAdding} />
              ) : (
                adding && (
                  <AddFigure
                    document={document}
                    fileId={data.fileId}
                    text={data.text}
                    place={adding}
                    onDone={close}
                  />
                )
              )}
            </Dialog>
          </>
        )}
      </Await>
    </section>
  );
}

type SelectionProps = { paper: React.RefObject<HTMLElement | null>; onAdd: (place: Place) => void };

/** A tap can clear the selection before its click arrives, so the button follows with a delay. */
const SELECTION_DELAY = 250;

function SelectionButton({ paper, onAdd }: SelectionProps) {
  const t = useWords(figureWords);
  const [picked, setPicked] = useDebouncedState<ReturnType<typeof selectedSpan>>(null, SELECTION_DELAY);
  // The selection handles of a phone send no touch events to the page.
  useEffect(() => {
    const pick = () => setPicked(selectedSpan(paper.current));
    document.addEventListener('selectionchange', pick);
    window.addEventListener('resize', pick);
    return () => {
      document.removeEventListener('selectionchange', pick);
      window.removeEventListener('resize', pick);
    };
  }, [paper, setPicked]);
  if (!picked) return null;
  const add = () => {
    onAdd((selectedSpan(paper.current) ?? picked).span);
    getSelection()?.removeAllRanges();
  };
  return (
    <div className="picked" style={{ top: picked.top }}>
      <Button onClick={add}>{t('addSelected')}</Button>
    </div>
  );
}

function Lines({ text, place }: { text: string; place: Place | null }) {
  const t = useWords(words);
  const paper = useRef<HTMLDivElement>(null);
  const tables = useMemo(() => findTextTables(text), [text]);
  const start = place?.start;
  useEffect(() => {
    if (start !== undefined) paper.current?.querySelector('mark')?.scrollIntoView({ block: 'center' });
  }, [start]);
  const marks = place ? [{ id: 'place', ...place }] : [];
  return (
    <div className="paper read" ref={paper}>
      <MarkedText text={text} tables={tables} marks={marks} scrollLabel={t('textTable')} />
    </div>
  );
}
