// What an own change leaves behind and nobody means: a line that was split in two has one id twice, and a line break between
// bold words is bold, which the document cannot say. Both are put right in the change itself.

import { Extension } from '@tiptap/core';
import { type EditorState, Plugin, type Transaction } from '@tiptap/pm/state';
import { ReplaceStep, type Step } from '@tiptap/pm/transform';
import type { NewId } from '../../shared/domain/ids.ts';
import { findChange } from './binding/render.ts';
import { isFromDocument } from './binding/sync-state.ts';

export const Tidy = Extension.create<{ readonly newId: NewId }>({
  name: 'tidy',
  addOptions: () => ({
    newId: () => {
      throw new Error('Tidy needs newId');
    },
  }),
  addProseMirrorPlugins() {
    const { newId } = this.options;
    return [
      new Plugin({
        appendTransaction: (transactions, before, { doc, tr }) => {
          const isOwn = transactions.every((one) => !isFromDocument(one));
          // Comparing a long line costs as much as all else that the editor does with a letter.
          const isTyping = transactions.every(({ steps }) => steps.every(isOfWords));
          return isOwn && !isTyping && doc !== before.doc && tidy(tr, before, newId) ? tr : null;
        },
      }),
    ];
  },
});

/** Letters come or go, and nothing else comes. */
export function isOfWords(step: Step): boolean {
  if (!(step instanceof ReplaceStep)) return false;
  const { content, openStart } = step.slice;
  return openStart === 0 && content.content.every((node) => node.isText);
}

/** Whether there was anything to do. Looks at what has changed, and at nothing else. */
function tidy(tr: Transaction, before: EditorState, newId: NewId): boolean {
  const { doc } = tr;
  const change = findChange(before.doc.content, doc.content);
  if (!change) return false;
  const holders = new Map<unknown, number>();
  doc.nodesBetween(change.from, change.to, (node, pos) => {
    const { id } = node.attrs;
    const first = holders.get(id);
    // Of two halves the first keeps the id, unless all the words went to the second.
    const keeps = first === undefined || doc.nodeAt(first)?.textContent === '';
    if (first !== undefined) tr.setNodeAttribute(keeps ? first : pos, 'id', newId());
    if (id && keeps) holders.set(id, pos);
    if (node.isInline && !node.isText && node.marks.length > 0) tr.removeMark(pos, pos + node.nodeSize);
  });
  return tr.docChanged;
}
