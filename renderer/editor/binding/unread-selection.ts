// The browser reports a click or a caret key to the editor in a later task. Drawing an edit before then would put the old
// selection back.

import type { ResolvedPos } from '@tiptap/pm/model';
import { type Selection, TextSelection } from '@tiptap/pm/state';
import type { EditorView } from '@tiptap/pm/view';
import { internalsOf } from '../input/internals.ts';

/** What the user has selected on the page, if the editor's state does not have it yet. */
export function unreadSelection(view: EditorView): Selection | null {
  const onPage = getSelection();
  const { domObserver } = internalsOf(view);
  if (!onPage || !view.hasFocus() || view.composing || domObserver.currentSelection.eq(onPage)) return null;
  const { anchorNode, anchorOffset, focusNode, focusOffset } = onPage;
  if (!anchorNode || !focusNode || !view.dom.contains(anchorNode) || !view.dom.contains(focusNode))
    return null;
  if (domObserver.ignoreSelectionChange(onPage)) return null;
  const { doc, selection } = view.state;
  // The page may have text that the editor has yet to read.
  const resolve = (node: Node, offset: number): ResolvedPos =>
    doc.resolve(Math.min(view.posAtDOM(node, offset), doc.content.size));
  const [$anchor, $head] = [resolve(anchorNode, anchorOffset), resolve(focusNode, focusOffset)];
  // A drag across a table's cells makes its own selection.
  const wanted =
    view.someProp('createSelectionBetween', (create) => create(view, $anchor, $head)) ??
    TextSelection.between($anchor, $head);
  return wanted.eq(selection) ? null : wanted;
}
