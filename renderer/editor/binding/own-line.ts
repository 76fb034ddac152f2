// A writer's first word begins a line of their own: after the app has taken them into a text, when a colleague has begun
// to write in the empty line that they waited in, and when a colleague has removed their line.

import { Node } from '@tiptap/pm/model';
import { type EditorState, Plugin, PluginKey, Selection, type Transaction } from '@tiptap/pm/state';
import type { EditorView } from '@tiptap/pm/view';
import { layoutOf } from '../../../shared/text/crdt/read/text-index.ts';
import { isFormatShortcut } from '../../ui/keyboard/replay-key.ts';
import { type LostLine, replaceLine } from './lost-line.ts';
import { isRemote, MERGED, movesCaret, PLACING, sharedTextOf } from './sync-state.ts';

const ARRIVED = 'arrived';

/** The empty line that the user left the caret in, the line that they lost, or `ARRIVED` while the caret is where the app put it. */
type Waiting = Node | LostLine | typeof ARRIVED | null;

const key = new PluginKey<Waiting>('ownLine');

export function ownLine(): Plugin<Waiting> {
  return new Plugin<Waiting>({
    key,
    state: {
      init: () => null,
      apply: (tr, line, before) => {
        const told: Waiting | undefined = tr.getMeta(key);
        if (told !== undefined) return line === ARRIVED ? line : told;
        if (tr.getMeta(MERGED) && isRemote(tr)) return line ?? emptyLineOf(before);
        // Ticking an action item chooses no place to write.
        const isEdit = line instanceof Node ? tr.docChanged : tr.doc.nodeSize !== tr.before.nodeSize;
        return isEdit || movesCaret(tr) ? null : line;
      },
    },
    props: {
      handleTextInput: (view, from, to, text) =>
        // A lone space may have been meant to scroll, or to unmute a call.
        (text === ' ' && key.getState(view.state) === ARRIVED) ||
        beginFreshLine(view, text) ||
        (from === to && beginOwnLine(view, text)),
      handleKeyDown: (view, event) => {
        if (lostLineOf(view.state) && needsLine(event)) return true;
        if (/^(?:Arrow|Home|End|Page)/.test(event.key)) placeCaret(view);
        if (isFormatShortcut(event)) beginFreshLine(view);
        return editsLine(event) && (beginFreshLine(view) || beginOwnLine(view));
      },
      handlePaste: (view) => void (lostLineOf(view.state) ? beginFreshLine(view) : beginOwnLine(view)),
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
  dispatch(tr.setSelection(end).setMeta(key, ARRIVED));
}

/** Whether the caret is not where the user's next word belongs. */
export function needsOwnLine(state: EditorState): boolean {
  const line = key.getState(state);
  return line instanceof Node ? !emptyLineOf(state)?.eq(line) : Boolean(line);
}

export function lostLineOf(state: EditorState): LostLine | null {
  const line = key.getState(state);
  return !line || line === ARRIVED || line instanceof Node ? null : line;
}

export function setLostLine(tr: Transaction, lost: LostLine | null): void {
  tr.setMeta(key, lost);
}

function placeCaret({ state, dispatch }: EditorView): void {
  if (key.getState(state) === ARRIVED || lostLineOf(state)) dispatch(state.tr.setMeta(PLACING, true));
}

/** Opens an empty line for somebody who has just arrived, or has lost theirs. Returns false if the caret stays where it is. */
export function beginFreshLine({ state, dispatch }: EditorView, text = ''): boolean {
  const [lost, shared] = [lostLineOf(state), sharedTextOf(state)];
  if (!lost && key.getState(state) !== ARRIVED) return false;
  const { doc, schema, tr } = state;
  if (lost && shared) replaceLine(tr, { layout: layoutOf(shared), doc }, lost);
  else {
    const end = Selection.atEnd(doc);
    const isFree = /^(?:paragraph|listItem)$/.test(emptyLineOf({ selection: end })?.type.name ?? '');
    if (isFree && end.eq(state.selection)) return false;
    if (!isFree) tr.insert(doc.content.size, schema.node('paragraph'));
    tr.setSelection(Selection.atEnd(tr.doc));
  }
  dispatch((text ? tr.insertText(text) : tr).scrollIntoView());
  return true;
}

/** These keys delete from the caret's line, indent it or move it. */
function needsLine({ key, altKey, shiftKey }: KeyboardEvent): boolean {
  return /^(?:Backspace|Delete|Tab)$/.test(key) || (altKey && shiftKey && /^Arrow(?:Up|Down)$/.test(key));
}

/** Enter with a modifier is a command of the meeting. */
function editsLine({ key, ctrlKey, metaKey, altKey }: KeyboardEvent): boolean {
  return key === 'Backspace' || key === 'Delete' || (key === 'Enter' && !ctrlKey && !metaKey && !altKey);
}

/** Returns false unless a colleague has taken the empty line that the user waited in. */
function beginOwnLine({ state, dispatch }: EditorView, text = ''): boolean {
  const line = key.getState(state);
  const { $head, empty } = state.selection;
  if (!(line instanceof Node) || !empty || !needsOwnLine(state)) return false;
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
