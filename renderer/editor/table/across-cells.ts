// A selection may reach over several cells. Deleting, cutting and typing over it empties them; it never joins two cells, which
// would move everything behind them to another column.

import { type EditorState, Plugin, TextSelection, type Transaction } from '@tiptap/pm/state';
import type { EditorView } from '@tiptap/pm/view';
import { CellSelection } from './cell-selection.ts';
import { cellAt } from './place.ts';

export function acrossCells(): Plugin {
  return new Plugin({
    props: {
      handleKeyDown: (view, { key, code, keyCode, ctrlKey, metaKey }) => {
        // Chromium drops a composition whose cells are emptied only as it starts, and leaves its first letter behind.
        const isComposed = keyCode === 229 && /^(Key|Digit)/.test(code);
        if ((key === 'Enter' || isComposed) && !ctrlKey && !metaKey) clear(view);
        return (key === 'Backspace' || key === 'Delete') && clear(view);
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
  if (selection instanceof CellSelection) {
    for (const { $from: $cell } of selection.ranges.toReversed()) {
      const inset = Number($cell.parent.childCount === 1 && $cell.nodeAfter?.type.name === 'paragraph');
      tr.delete($cell.pos + inset, $cell.end() - inset);
    }
    return tr.setSelection(TextSelection.near(tr.doc.resolve(selection.ranges[0]?.$from.pos ?? from)));
  }
  const parts: (readonly [number, number])[] = [];
  doc.nodesBetween(from, to, (node, pos) => {
    if (node.isTextblock) parts.push([Math.max(from, pos + 1), Math.min(to, pos + node.nodeSize - 1)]);
    return !node.isTextblock;
  });
  for (const [first, last] of parts.reverse()) if (first < last) tr.delete(first, last);
  return tr.setSelection(TextSelection.near(tr.doc.resolve(from)));
}
