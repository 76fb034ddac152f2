// Two people who begin in one empty line get a line each, also when one's first keys reach the other just before they start.

import type { Node } from '@tiptap/pm/model';
import { type EditorState, Plugin, PluginKey, Selection } from '@tiptap/pm/state';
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
      handleTextInput: ({ state, dispatch }, from, to, text) => {
        const line = key.getState(state);
        if (!line || from < to || emptyLineOf(state)?.eq(line)) return false;
        const { $head } = state.selection;
        // A decision or an action that is still there is written together.
        if (line.attrs.id && $head.node(1)?.attrs.id === line.attrs.id) return false;
        const isItem = !line.attrs.id && $head.depth > 1 && $head.node(-1).type === line.type;
        const at = $head.after(isItem ? -1 : 1);
        const tr = state.tr.insert(at, line);
        dispatch(
          tr
            .setSelection(Selection.near(tr.doc.resolve(at)))
            .insertText(text)
            .scrollIntoView(),
        );
        return true;
      },
    },
  });
}

function emptyLineOf({ selection: { $head, empty } }: EditorState): Node | null {
  const { parent, depth } = $head;
  if (!empty || !parent.isTextblock || parent.content.size > 0) return null;
  const { type } = $head.node(-1);
  if (depth === 1 || ($head.node(1).attrs.id && $head.node(1).textContent === '')) return $head.node(1);
  return type.name === 'listItem' ? type.createAndFill() : null;
}
