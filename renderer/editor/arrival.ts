// The commands with which the app takes a writer into a text, back to it and out of it.

import { type Command, Extension } from '@tiptap/core';
import type { Node } from '@tiptap/pm/model';
import { Plugin, Selection } from '@tiptap/pm/state';
import type { EditorView } from '@tiptap/pm/view';
import { isDeletedType } from '../../shared/crdt/internals.ts';
import type { CharId } from '../../shared/text/crdt/char-ids.ts';
import { offsetOf, type SharedText } from '../../shared/text/crdt/model.ts';
import { indexOf, layoutOf } from '../../shared/text/crdt/read/text-index.ts';
import { arrive, beginFreshLine, needsOwnLine } from './binding/own-line.ts';
import { restoreSelection, type SavedSelection, saveSelection } from './binding/selection.ts';
import { toPosition } from './binding/shown.ts';
import { isFromDocument, isRemote, JUST_TYPED, sharedTextOf } from './binding/sync-state.ts';
import { MINUTES } from './focus-text.ts';
import { pressEnter, typeText } from './input/type-text.ts';
import { isBelowText } from './keyboard/keys.ts';
import { lineAt } from './line-nodes.ts';

declare module '@tiptap/core' {
  interface Commands<ReturnType> {
    arrival: {
      /** Puts the caret at the end, where the first word will begin a new line. Writes nothing. */
      arrive: () => ReturnType;
      /** Puts the caret where the text's last editor had it, unless this one has its own. Without either, arrives. */
      restoreCaret: () => ReturnType;
      /** Puts the caret after a character, as if it had just been typed. If that is gone, arrives. */
      resumeAfter: (char: CharId) => ReturnType;
      /** Opens a new line for a command of the toolbar, if the user has chosen no line for it. */
      ensureLine: () => ReturnType;
      /** Changes nothing. For `can()`: whether the next word would be the first of a new line. */
      beginLine: () => ReturnType;
      /** Reads the line that was just typed as Enter would, and arrives. */
      finishLine: () => ReturnType;
    };
  }
}

interface KeptCaret {
  readonly saved: SavedSelection;
  readonly wasEmpty: boolean;
  readonly isJustTyped: boolean;
}

const carets = new WeakMap<SharedText, KeptCaret>();

export function arrival(): Extension {
  let hasCaret = false;
  let isJustTyped = false;
  let hasJustAdded = false;
  let isFinishing = false;
  let ownsLastLine = false;
  return Extension.create({
    name: 'arrival',
    // Enter comes here after all that reads a line, and before all that makes a new one.
    priority: 240,
    addProseMirrorPlugins: () => [
      new Plugin({
        props: {
          handleKeyDown: () => isFinishing,
          handleDOMEvents: {
            mousedown: ({ state }) => {
              const isInLastLine = state.selection.$head.sameParent(Selection.atEnd(state.doc).$head);
              ownsLastLine = isJustTyped && isInLastLine;
            },
          },
          // The space below the last line looks like the blank page, so a click there joins nobody else's sentence.
          handleClick: (view, _pos, event) => {
            if (!ownsLastLine && !event.shiftKey && isBelowText(view, event) && view.dom.closest(MINUTES))
              arrive(view);
          },
        },
      }),
    ],
    onTransaction: ({ transaction: tr }) => {
      if (isRemote(tr) || !(tr.docChanged || tr.selectionSet)) return;
      hasCaret = true;
      isJustTyped = tr.getMeta(JUST_TYPED) ?? (tr.docChanged && !isFromDocument(tr));
      hasJustAdded = isJustTyped && tr.doc.nodeSize > tr.before.nodeSize;
    },
    onFocus: () => {
      hasCaret = true;
    },
    onDestroy() {
      const { state } = this.editor;
      const { doc, selection } = state;
      const text = sharedTextOf(state);
      if (!hasCaret || !text || isDeletedType(text)) return;
      const saved = !needsOwnLine(state) && saveSelection({ layout: layoutOf(text), doc }, selection);
      if (saved)
        carets.set(text, { saved, wasEmpty: selection.$head.parent.content.size === 0, isJustTyped });
      else carets.delete(text);
    },
    addCommands: () => ({
      arrive: onView(arrive),
      resumeAfter: (char) => onView((view) => resumeAfter(view, char))(),
      restoreCaret: onView((view) => {
        if (!hasCaret) restore(view);
        // A selection that the user no longer sees must not be typed over.
        if (!view.state.selection.empty) arrive(view);
      }),
      ensureLine: onView((view) => {
        if (!hasCaret) arrive(view);
        beginFreshLine(view);
      }),
      beginLine:
        () =>
        ({ editor: { state } }) => {
          const { $from, empty } = state.selection;
          // After Enter in mid-line, the rest of that line follows the caret.
          const isAtStart = isBreak($from.nodeBefore) || $from.nodeBefore?.text?.endsWith('\n') === true;
          return needsOwnLine(state) || (empty && isAtStart && (hasJustAdded || isBreak($from.nodeAfter)));
        },
      finishLine: onView((view) => {
        // An address becomes a link once something follows it.
        const { nodeBefore, nodeAfter } = view.state.selection.$head;
        if (isJustTyped && !nodeAfter && /(?::\/\/|\bwww\.)\S+$/.test(nodeBefore?.text ?? ''))
          typeText(view, ' ');
        // Enter makes plain text of an empty decision or action item, which would otherwise use up a number.
        const line = lineAt(view.state.selection.$head)?.node;
        isFinishing =
          line?.textContent !== '' || line.type.name === 'motion' || line.attrs.assignees?.length > 0;
        if (isJustTyped) pressEnter(view);
        isFinishing = false;
        arrive(view);
      }),
    }),
  });
}

const isBreak = (node: Node | null): boolean => !node || node.type.name === 'hardBreak';

/** Makes a command of a function that dispatches its own transactions. */
function onView(act: (view: EditorView) => unknown): () => Command {
  return () =>
    ({ tr, editor, dispatch }) => {
      tr.setMeta('preventDispatch', true);
      if (dispatch) act(editor.view);
      return true;
    };
}

function resumeAfter(view: EditorView, char: CharId): void {
  const { doc, tr } = view.state;
  const text = sharedTextOf(view.state);
  const layout = text && layoutOf(text);
  const offsets = layout?.lines.map(({ spans }) => offsetOf(spans, char) + 1) ?? [];
  const line = offsets.findIndex(Boolean);
  const pos = layout && line >= 0 ? toPosition({ layout, doc }, { line, offset: offsets[line] ?? 0 }) : null;
  if (pos === null) arrive(view);
  else view.dispatch(tr.setSelection(Selection.near(doc.resolve(pos))).setMeta(JUST_TYPED, true));
}

function restore(view: EditorView): void {
  const { doc, tr } = view.state;
  const text = sharedTextOf(view.state);
  const kept = text && carets.get(text);
  const selection =
    text && kept && restoreSelection(indexOf(text), { layout: layoutOf(text), doc }, kept.saved);
  // A colleague may have begun to write in the empty line.
  if (!selection || (kept?.wasEmpty && selection.$head.parent.content.size > 0)) arrive(view);
  else view.dispatch(tr.setSelection(selection).setMeta(JUST_TYPED, kept?.isJustTyped));
}
