// What blocks publishing, each with a way to its place on the page.
import type { Editor } from '@tiptap/core';
import type { Node } from '@tiptap/pm/model';
import type { Announcement } from '../../../features/announcements/contract.ts';
import { useLang, useWords } from '../../i18n.ts';
import { words } from './words.ts';

export type Hindrance = Announcement['hindrances'][number];

const FIELD_OF: Record<string, string> = { no_title: 'title', no_issuer: 'issuer' };

/** A hindrance has no position, but its message quotes the node. */
const isAbout = ({ code, message }: Hindrance, { type: { name }, attrs }: Node): boolean => {
  if (name === 'todo') return code === 'todo' && message.vi.endsWith(`: ${attrs.prompt}`);
  if (name === 'fact') return code.startsWith('fact_') && message.vi.includes(`“${attrs.text}”`);
  return name === 'photo' && (code === 'photo_missing' || (code === 'photo_alt' && !attrs.alt));
};

export const showHindrance = (editor: Editor | null, hindrance: Hindrance): void => {
  const name = FIELD_OF[hindrance.code];
  if (name) {
    const field = document.querySelector<HTMLElement>(`main input[name="${name}"]`);
    field?.closest('details')?.setAttribute('open', '');
    field?.focus();
    return;
  }
  if (!editor) return;
  const positions: number[] = [];
  editor.state.doc.descendants((node, at) => {
    if (isAbout(hindrance, node)) positions.push(at);
  });
  const [at] = positions;
  if (at !== undefined) editor.commands.setNodeSelection(at);
  editor.view.focus();
  const element = at === undefined ? editor.view.dom : editor.view.nodeDOM(at);
  if (element instanceof Element) element.scrollIntoView({ block: 'center' });
};

type Props = { hindrances: readonly Hindrance[]; onShow: (hindrance: Hindrance) => void };

export function Hindrances({ hindrances, onShow }: Props) {
  const t = useWords(words);
  const lang = useLang();
  if (hindrances.length === 0) return null;
  return (
    <div className="note bad small hindrances">
      <b>{t('blocked', { count: hindrances.length })}</b>
      <ul className="plain">
        {[...hindrances.entries()].map(([at, one]) => (
          <li key={at}>
            <button type="button" className="linkish" onClick={() => onShow(one)}>
              {one.message[lang]}
            </button>
          </li>
        ))}
      </ul>
    </div>
  );
}
