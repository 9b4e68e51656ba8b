// The origin of the number that is selected in the editor.
import { Button, CloseButton } from '@mantine/core';
import type { Editor } from '@tiptap/core';
import { NodeSelection } from '@tiptap/pm/state';
import { useEditorState } from '@tiptap/react';
import { Fragment, useEffect, useRef } from 'react';
import { contract } from '../../../features/announcements/contract.ts';
import { upperFirst } from '../../../kernel/format.ts';
import { PassageQuote } from '../../components/passage-quote.tsx';
import { Await } from '../../components/states.tsx';
import { useLang, useWords } from '../../i18n.ts';
import { useRead } from '../../use-endpoint.ts';
import { words as shared } from '../../words.ts';
import { words } from './words.ts';

type Props = { announcementId: string; editor: Editor; onRemove?: ((factId: string) => void) | undefined };

const selectedFact = ({ state: { selection } }: Editor): { id: string; text: string } | null =>
  selection instanceof NodeSelection && selection.node.type.name === 'fact'
    ? { id: String(selection.node.attrs.factId), text: String(selection.node.attrs.text) }
    : null;

const GAP_PX = 24;

/** The panel grows as its passage loads, and must not cover the number that it explains. */
function useNumberInView(editor: Editor, factId: string | undefined) {
  const ref = useRef<HTMLElement>(null);
  useEffect(() => {
    const panel = ref.current;
    if (!panel || factId === undefined) return;
    const observer = new ResizeObserver(() => {
      const { bottom } = editor.view.coordsAtPos(editor.state.selection.to);
      const covered = bottom + GAP_PX - panel.getBoundingClientRect().top;
      if (covered > 0) window.scrollBy(0, covered);
    });
    observer.observe(panel);
    return () => observer.disconnect();
  }, [editor, factId]);
  return ref;
}

export function OriginPanel({ announcementId, editor, onRemove }: Props) {
  const t = useWords(words);
  const s = useWords(shared);
  const selected = useEditorState({ editor, selector: ({ editor: now }) => selectedFact(now) });
  const ref = useNumberInView(editor, selected?.id);
  if (!selected) return null;
  const close = () => editor.chain().focus().setTextSelection(editor.state.selection.to).run();
  return (
    <aside ref={ref} className="origin" aria-label={t('originOf', { text: selected.text })}>
      <div aria-live="polite">
        <Origin announcementId={announcementId} factId={selected.id} text={selected.text} />
        {onRemove && (
          <Button variant="default" size="compact-sm" onClick={() => onRemove(selected.id)}>
            {t('removeClause')}
          </Button>
        )}
      </div>
      <CloseButton aria-label={s('close')} onClick={close} />
    </aside>
  );
}

function Origin({ announcementId, factId, text }: { announcementId: string; factId: string; text: string }) {
  const t = useWords(words);
  const lang = useLang();
  const query = useRead(contract.listAnnouncementOrigins, { id: announcementId });
  return (
    <Await query={query}>
      {({ facts, quotes }) => {
        const fact = facts.find(({ id }) => id === factId);
        if (!fact) return <p className="muted">{t('originUnsaved')}</p>;
        const quote = fact.quote === null ? undefined : quotes[fact.quote];
        const base = quotes[fact.baseQuote ?? -1];
        const isCount = fact.part === 'count' || fact.part === 'total';
        return (
          <>
            <p>
              <b>{text}</b> · {upperFirst(fact.name[lang])}{' '}
              <span className="muted">({fact.label[lang]})</span>
            </p>
            {quote && <PassageQuote {...quote} />}
            {fact.inputs && <p>{t('originInputs')}</p>}
            {fact.inputs?.map(({ label, quote: at }) => {
              const passage = quotes[at ?? -1];
              return (
                <Fragment key={label.vi}>
                  <p className="small">
                    <b>{label[lang]}</b> {!passage && <span className="muted">{t('originNoDocument')}</span>}
                  </p>
                  {passage && <PassageQuote {...passage} />}
                </Fragment>
              );
            })}
            {base && <PassageQuote {...base} />}
            <p className="small muted">
              {isCount && t('originCounted')}
              {fact.isComputed && `${t('originComputed')} `}
              {!isCount && !quote && !fact.inputs && `${t('originNoDocument')} `}
              {fact.reportedBy && t('originBy', { name: fact.reportedBy.name })}
            </p>
          </>
        );
      }}
    </Await>
  );
}
