// An open place or reminder in the editor, with a button that removes it.
import type { NodeViewRenderer } from '@tiptap/core';
import { DOMSerializer } from '@tiptap/pm/model';
import { Selection } from '@tiptap/pm/state';

export const todoView =
  (dismissLabel: string): NodeViewRenderer =>
  ({ node, view, editor, getPos }) => {
    const dom = DOMSerializer.fromSchema(node.type.schema).serializeNode(node) as HTMLElement;
    if (!editor.options.editable) return { dom };
    const button = Object.assign(document.createElement('button'), {
      type: 'button',
      className: 'todo-dismiss',
      textContent: dismissLabel,
      ariaLabel: `${dismissLabel}: ${node.attrs.prompt}`,
    });
    button.addEventListener('click', (event) => {
      const at = getPos();
      if (at === undefined) return;
      const tr = view.state.tr.delete(at, at + node.nodeSize);
      view.dispatch(tr.setSelection(Selection.near(tr.doc.resolve(at))));
      // On a phone the focus would open the keyboard.
      if (event.pointerType !== 'touch') view.focus();
    });
    dom.prepend(button);
    // Otherwise the editor takes Enter and Space on the button as typing.
    return { dom, stopEvent: ({ target }) => target === button };
  };
