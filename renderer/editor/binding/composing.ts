// Whoever composes a sign (Japanese, Chinese, a dead key and its letter) does so in one text node of the page, which the
// browser holds on to. What others write into the same line is put around it there, letter by letter, before the editor draws
// the change: a node that is written anew breaks the composition off, and what was composed is lost or stands twice.

import { Extension } from '@tiptap/core';
import { Plugin, type Transaction } from '@tiptap/pm/state';
import type { EditorView } from '@tiptap/pm/view';
import { isFromDocument } from './sync-state.ts';

export const Composing = Extension.create({
  name: 'composing',
  addProseMirrorPlugins: () => [composing()],
});

function composing(): Plugin {
  let view: EditorView | null = null;
  return new Plugin({
    view: (made) => {
      view = made;
      return {
        destroy: () => {
          view = null;
        },
      };
    },
    // Asked before a change is applied: the last moment to be ahead of the drawing.
    filterTransaction: (tr) => {
      if (view?.composing && tr.docChanged && isFromDocument(tr)) writeAround(view, tr);
      return true;
    },
  });
}

/** Makes the text node of the composition say what it will after `tr`; what stands at the caret is not touched. */
function writeAround(view: EditorView, { selection }: Transaction): void {
  const { focusNode, focusOffset } = view.dom.ownerDocument.getSelection() ?? {};
  if (!(focusNode instanceof Text) || !view.dom.contains(focusNode) || focusOffset === undefined) return;
  const { $head } = selection;
  const { nodeBefore, textOffset, parent } = $head;
  const node =
    textOffset > 0 ? parent.child($head.index()) : nodeBefore?.isText ? nodeBefore : $head.nodeAfter;
  if (!node?.isText || !node.text) return;
  const caret = textOffset > 0 ? textOffset : node === nodeBefore ? node.text.length : 0;
  // The end first, so that the caret's place in the node still holds.
  splice(focusNode, focusOffset, focusNode.length, node.text.slice(caret));
  splice(focusNode, 0, focusOffset, node.text.slice(0, caret));
}

/** Replaces a part of the node by `words`, as little of it as differs. */
function splice(node: Text, from: number, to: number, words: string): void {
  const old = node.data.slice(from, to);
  let head = 0;
  while (head < old.length && head < words.length && old[head] === words[head]) head += 1;
  let tail = 0;
  const most = Math.min(old.length, words.length) - head;
  while (tail < most && old[old.length - 1 - tail] === words[words.length - 1 - tail]) tail += 1;
  if (old.length === words.length && head === old.length) return;
  node.replaceData(from + head, old.length - head - tail, words.slice(head, words.length - tail));
}
