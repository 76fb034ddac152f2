// The browser keeps a composition as a DOM range, and replaces whatever is in that range at the next stage.

import type { EditorView } from '@tiptap/pm/view';
import { internalsOf } from './internals.ts';

/** A range that the browser moves as it moves its own. `composed` is the text that the input method last reported. */
export function findComposed(view: EditorView, composed: string): Range | null {
  const { focusNode, focusOffset = 0 } = getSelection() ?? {};
  if (composed === '' || !(focusNode instanceof Text) || !view.dom.contains(focusNode)) return null;
  const start = focusNode.data.indexOf(composed, focusOffset - composed.length);
  if (start < 0 || start > focusOffset) return null;
  const range = new Range();
  range.setStart(focusNode, start);
  range.setEnd(focusNode, start + composed.length);
  return range;
}

/**
 * Trims a text node to the composition in it. ProseMirror keeps that node and draws the rest of the line around it, so
 * nobody else's words get into the range. The view must be updated straight afterwards.
 */
export function isolate(view: EditorView, { startContainer, startOffset, endOffset }: Range): void {
  const node = startContainer as Text;
  const { domObserver, docView } = internalsOf(view);
  docView.markDirty(view.posAtDOM(node, 0), view.posAtDOM(node, node.length));
  domObserver.stop();
  node.deleteData(endOffset, node.length);
  node.deleteData(0, startOffset);
  domObserver.start();
}

/**
 * For the first stage of a composition in the empty line at `pos`. Chromium works out where its caret goes before
 * `compositionstart`, so it misses a line that was opened then, and ProseMirror would draw the composed text anew.
 */
export function selectBehindText(view: EditorView, pos: number): void {
  const [{ node: line }, selection] = [view.domAtPos(pos), getSelection()];
  const text = document.createTreeWalker(line, NodeFilter.SHOW_TEXT).nextNode();
  if (text instanceof Text && selection?.focusNode !== text) selection?.collapse(text, text.length);
}
