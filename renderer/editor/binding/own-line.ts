// A writer's first word begins a line of their own: after the app has taken them into a text, and when a colleague has begun
// to write in the empty line that they waited in.

import type { Node } from '@tiptap/pm/model';
import { type EditorState, Plugin, PluginKey, Selection } from '@tiptap/pm/state';
import type { EditorView } from '@tiptap/pm/view';
import { isFormatShortcut } from '../../ui/keyboard/replay-key.ts';
import { isRemote, MERGED, movesCaret, PLACING } from './sync-state.ts';

const ARRIVED = 'arrived';

/** The empty line that the user left the caret in, or `ARRIVED` while the caret is where the app put it. */
type Waiting = Node | typeof ARRIVED | null;

const key = new PluginKey<Waiting>('ownLine');

export function ownLine(): Plugin<Waiting> {
  return new Plugin<Waiting>({
    key,
    state: {
      init: () => null,
      apply: (tr, line, before) => {
        if (tr.getMeta(key)) return ARRIVED;
        if (tr.getMeta(MERGED) && isRemote(tr)) return line ?? emptyLineOf(before);
        // Ticking an action item chooses no place to write.
        const isEdit = line === ARRIVED ? tr.doc.nodeSize !== tr.before.nodeSize : tr.docChanged;
        return isEdit || movesCaret(tr) ? null : line;
      },
    },
    props: {
      handleTextInput: (view, from, to, text) =>
        beginFreshLine(view, text) || (from === to && beginOwnLine(view, text)),
      handleKeyDown: (view, event) => {
        if (/^(?:Arrow|Home|End|Page)/.test(event.key)) placeCaret(view);
        if (isFormatShortcut(event)) beginFreshLine(view);
        return editsLine(event) && (beginFreshLine(view) || beginOwnLine(view));
      },
      handlePaste: (view) => void beginOwnLine(view),
      handleDOMEvents: {
        // Where the caret is decides how a clipboard is read. A composition cannot be moved once it has begun.
        paste: (view) => void beginFreshLine(view),
        compositionstart: (view, { data }) => void (data || view.composing || beginFreshLine(view)),
        mousedown: (view, { target }) => void ((target as Element).closest('button') || placeCaret(view)),
      },
    },
  });
}

export function arrive({ state: { doc, tr }, dispatch }: EditorView): void {
  const end = Selection.findFrom(doc.resolve(doc.content.size), -1, true) ?? Selection.atEnd(doc);
  dispatch(tr.setSelection(end).setMeta(key, true));
}

/** Whether the caret is not where the user's next word belongs. */
export function needsOwnLine(state: EditorState): boolean {
  const line = key.getState(state);
  return line === ARRIVED || Boolean(line && !emptyLineOf(state)?.eq(line));
}

function placeCaret({ state, dispatch }: EditorView): void {
  if (key.getState(state) === ARRIVED) dispatch(state.tr.setMeta(PLACING, true));
}

/** Takes somebody who has just arrived to an empty line at the end. Returns false if the caret stays where it is. */
export function beginFreshLine({ state, dispatch }: EditorView, text = ''): boolean {
  if (key.getState(state) !== ARRIVED) return false;
  const { doc, schema, tr } = state;
  const end = Selection.atEnd(doc);
  const isFree = /^(?:paragraph|listItem)$/.test(emptyLineOf({ selection: end })?.type.name ?? '');
  if (isFree && end.eq(state.selection)) return false;
  if (!isFree) tr.insert(doc.content.size, schema.node('paragraph'));
  tr.setSelection(Selection.atEnd(tr.doc));
  dispatch((text ? tr.insertText(text) : tr).scrollIntoView());
  return true;
}

/** Enter with a modifier is a command of the meeting. */
function editsLine({ key, ctrlKey, metaKey, altKey }: KeyboardEvent): boolean {
  return key === 'Backspace' || key === 'Delete' || (key === 'Enter' && !ctrlKey && !metaKey && !altKey);
}

/** Returns false unless a colleague has taken the empty line that the user waited in. */
function beginOwnLine({ state, dispatch }: EditorView, text = ''): boolean {
  const line = key.getState(state);
  const { $head, empty } = state.selection;
  if (!line || line === ARRIVED || !empty || !needsOwnLine(state)) return false;
  // A decision or an action that is still there is written together.
  if (line.attrs.id && $head.node(1)?.attrs.id === line.attrs.id) return false;
  const isItem = !line.attrs.id && $head.depth > 1 && $head.node(-1).type === line.type;
  const at = $head.after(isItem ? -1 : 1);
  const tr = state.tr.insert(at, line);
  tr.setSelection(Selection.near(tr.doc.resolve(at)));
  dispatch((text ? tr.insertText(text) : tr).scrollIntoView());
  return true;
}

function emptyLineOf({ selection: { $head, empty } }: Pick<EditorState, 'selection'>): Node | null {
  const { parent, depth } = $head;
  if (!empty || !parent.isTextblock || parent.content.size > 0) return null;
  const { type } = $head.node(-1);
  if (depth === 1 || ($head.node(1).attrs.id && $head.node(1).textContent === '')) return $head.node(1);
  return type.name === 'listItem' ? type.createAndFill() : null;
}
