// A selection may reach over several cells. Deleting, cutting and typing over it empties them; it never joins two cells, which
// would move everything behind them to another column.

import { type EditorState, Plugin, TextSelection, type Transaction } from '@tiptap/pm/state';
import type { EditorView } from '@tiptap/pm/view';
import { cellAt } from './place.ts';

export function acrossCells(): Plugin {
  return new Plugin({
    props: {
      handleKeyDown: (view, event) => {
        if (event.key !== 'Backspace' && event.key !== 'Delete') return false;
        catchUp(view);
        return clear(view);
      },
      handleTextInput: (view, _from, _to, text) => {
        if (!clear(view)) return false;
        view.dispatch(view.state.tr.insertText(text));
        return true;
      },
      handlePaste: (view) => {
        clear(view);
        return false;
      },
      handleDOMEvents: {
        compositionstart: (view) => {
          clear(view);
          return false;
        },
        cut: (view, event) => {
          if (!event.clipboardData || !emptied(view.state)) return false;
          const { dom, text } = view.serializeForClipboard(view.state.selection.content());
          event.clipboardData.setData('text/html', dom.innerHTML);
          event.clipboardData.setData('text/plain', text);
          event.preventDefault();
          return clear(view);
        },
      },
    },
  });
}

/**
 * The browser tells of a selection in a task of its own, and a quick key comes before it: the editor would take the selection
 * for the caret that it was, and leave the deleting to the browser, which takes the cells away.
 */
function catchUp(view: EditorView): void {
  const { selection, doc, tr } = view.state;
  const chosen = view.dom.ownerDocument.getSelection();
  const [from, to] = [chosen?.anchorNode ?? null, chosen?.focusNode ?? null];
  if (!chosen || !from || !to || !view.dom.contains(from) || !view.dom.contains(to)) return;
  if (chosen.isCollapsed || !(selection instanceof TextSelection)) return;
  const anchor = view.posAtDOM(from, chosen.anchorOffset);
  const head = view.posAtDOM(to, chosen.focusOffset);
  if (anchor === selection.anchor && head === selection.head) return;
  view.dispatch(tr.setSelection(TextSelection.between(doc.resolve(anchor), doc.resolve(head))));
}

function clear(view: EditorView): boolean {
  const tr = emptied(view.state);
  if (tr) view.dispatch(tr.scrollIntoView());
  return tr !== null;
}

/** `null`: no cell's edge is within the selection, or only whole tables are. */
function emptied({ selection, doc, tr }: EditorState): Transaction | null {
  const { $from, $to, from, to, empty } = selection;
  const [start, end] = [cellAt($from), cellAt($to)];
  const isOne = start?.pos === end?.pos && start?.row === end?.row && start?.column === end?.column;
  if (empty || isOne) return null;
  const parts: (readonly [number, number])[] = [];
  doc.nodesBetween(from, to, (node, pos) => {
    if (node.isTextblock) parts.push([Math.max(from, pos + 1), Math.min(to, pos + node.nodeSize - 1)]);
    return !node.isTextblock;
  });
  for (const [first, last] of parts.reverse()) if (first < last) tr.delete(first, last);
  return tr.setSelection(TextSelection.near(tr.doc.resolve(from)));
}
