// Two people who begin in one empty line get a line each, also when one's first keys reach the other just before they start.

import type { Node } from '@tiptap/pm/model';
import { type EditorState, Plugin, PluginKey, Selection } from '@tiptap/pm/state';
import type { EditorView } from '@tiptap/pm/view';
import { MERGED, movesCaret, syncKey } from './sync-state.ts';

/** The empty line that the user left the caret in. */
const key = new PluginKey<Node | null>('ownLine');

export function ownLine(): Plugin<Node | null> {
  return new Plugin<Node | null>({
    key,
    state: {
      init: () => null,
      apply: (tr, line, before) => {
        if (tr.getMeta(MERGED) && tr.getMeta(syncKey) === 'remote') return line ?? emptyLineOf(before);
        return tr.docChanged || movesCaret(tr) ? null : line;
      },
    },
    props: {
      handleTextInput: (view, from, to, text) => from === to && beginOwnLine(view, text),
      handleKeyDown: (view, event) => editsLine(event) && beginOwnLine(view),
      handlePaste: (view) => void beginOwnLine(view),
    },
  });
}

/** Enter with a modifier is a command of the meeting. */
function editsLine({ key, ctrlKey, metaKey, altKey }: KeyboardEvent): boolean {
  return key === 'Backspace' || key === 'Delete' || (key === 'Enter' && !ctrlKey && !metaKey && !altKey);
}

/** Returns false unless a colleague has taken the empty line that the user waited in. */
function beginOwnLine({ state, dispatch }: EditorView, text = ''): boolean {
  const line = key.getState(state);
  const { $head, empty } = state.selection;
  if (!line || !empty || emptyLineOf(state)?.eq(line)) return false;
  // A decision or an action that is still there is written together.
  if (line.attrs.id && $head.node(1)?.attrs.id === line.attrs.id) return false;
  const isItem = !line.attrs.id && $head.depth > 1 && $head.node(-1).type === line.type;
  const at = $head.after(isItem ? -1 : 1);
  const tr = state.tr.insert(at, line);
  tr.setSelection(Selection.near(tr.doc.resolve(at)));
  dispatch((text ? tr.insertText(text) : tr).scrollIntoView());
  return true;
}

function emptyLineOf({ selection: { $head, empty } }: EditorState): Node | null {
  const { parent, depth } = $head;
  if (!empty || !parent.isTextblock || parent.content.size > 0) return null;
  const { type } = $head.node(-1);
  if (depth === 1 || ($head.node(1).attrs.id && $head.node(1).textContent === '')) return $head.node(1);
  return type.name === 'listItem' ? type.createAndFill() : null;
}
