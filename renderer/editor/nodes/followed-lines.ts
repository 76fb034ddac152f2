import { Extension } from '@tiptap/core';
import type { Node } from '@tiptap/pm/model';
import type { FollowUpStore } from '../../ui/text/follow-up.ts';
import { isFromDocument } from '../binding/sync-state.ts';
import { isInline } from '../binding/writer.ts';

/** Calls `onRemoved` when the user deletes an action item that has a history, or turns it into text. */
export function watchFollowedLines(store: FollowUpStore, onRemoved: () => void): Extension {
  const countIn = (doc: Node): number => {
    let count = 0;
    doc.descendants((node) => {
      if (node.type.name === 'actionItem' && store.getState().lines?.get(node.attrs.id)?.label) count += 1;
      return !node.isTextblock;
    });
    return count;
  };
  return Extension.create({
    name: 'followedLines',
    onTransaction: ({ transaction: tr }) => {
      if (!store.getState().lines?.size || !tr.docChanged || isFromDocument(tr) || isInline(tr)) return;
      if (countIn(tr.doc) < countIn(tr.before)) onRemoved();
    },
  });
}
