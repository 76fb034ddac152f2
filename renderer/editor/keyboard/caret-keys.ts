// Where keys take the caret when the browser cannot be left to it: lines with a tick or a button of their own stand in a frame,
// at whose edges it stops, jumps over all that follows, or goes nowhere. In a table it takes Down to the next cell of the row.

import { Extension } from '@tiptap/core';
import type { ResolvedPos } from '@tiptap/pm/model';
import { Plugin, Selection, TextSelection } from '@tiptap/pm/state';
import type { EditorView } from '@tiptap/pm/view';
import { internalsOf } from '../input/internals.ts';
import { lineAt } from '../line-nodes.ts';
import { overCell } from '../table/over-cell.ts';
import { isChoosing } from '../typed/choice-list.ts';

export const CaretKeys = Extension.create({
  name: 'caretKeys',
  priority: 150,
  addKeyboardShortcuts() {
    const { editor } = this;
    const toEdge = (edge: 'first' | 'last', extend: boolean) => () => goToEdge(editor.view, edge, extend);
    const step = createStep();
    return {
      'Mod-Home': toEdge('first', false),
      'Mod-End': toEdge('last', false),
      'Mod-Shift-Home': toEdge('first', true),
      'Mod-Shift-End': toEdge('last', true),
      ArrowUp: () => step(editor.view, 'up', false),
      ArrowDown: () => step(editor.view, 'down', false),
      'Shift-ArrowUp': () => step(editor.view, 'up', true),
      'Shift-ArrowDown': () => step(editor.view, 'down', true),
      'Shift-ArrowLeft': () => extendOver(editor.view, 'left'),
      'Shift-ArrowRight': () => extendOver(editor.view, 'right'),
    };
  },
  addProseMirrorPlugins: () => [readCaret()],
});

/** To the first or last words of the text. */
function goToEdge(view: EditorView, edge: 'first' | 'last', extend: boolean): boolean {
  const { doc } = view.state;
  const isFirst = edge === 'first';
  const found = Selection.findFrom(doc.resolve(isFirst ? 0 : doc.content.size), isFirst ? 1 : -1, true);
  return found !== null && goTo(view, found.$head, extend);
}

/** Over the edge of a framed line or a cell, to the line above or below, staying in the column in which the first step began. */
function createStep() {
  let column = { at: -1, left: 0 };
  return (view: EditorView, way: 'up' | 'down', extend: boolean): boolean => {
    const { doc, selection } = view.state;
    const { $head } = selection;
    if (!(selection instanceof TextSelection) || isChoosing(view.dom) || !view.endOfTextblock(way))
      return false;
    const left = column.at === $head.pos ? column.left : view.coordsAtPos($head.pos).left;
    const side = way === 'up' ? -1 : 1;
    const near = overCell(view, side, left) ?? overFrame($head, side);
    if (!near) return false;
    if (!(near instanceof TextSelection)) {
      if (!extend) view.dispatch(view.state.tr.setSelection(near).scrollIntoView());
      return true;
    }
    const { top, bottom } = view.coordsAtPos(near.head);
    // Nothing is found where nothing is seen.
    const found = view.posAtCoords({ left, top: (top + bottom) / 2 });
    const $found = found && TextSelection.near(doc.resolve(found.pos)).$head;
    const $to = $found?.sameParent(near.$head) ? $found : near.$head;
    column = { at: $to.pos, left };
    return goTo(view, $to, extend);
  };
}

/** With Shift, from the first letter of a framed line to the last one of the line before, and the other way round. */
function extendOver(view: EditorView, way: 'left' | 'right'): boolean {
  if (!view.endOfTextblock(way)) return false;
  // In Arabic the left end of a line is its last letter.
  const isBack = way === 'left' ? view.endOfTextblock('backward') : !view.endOfTextblock('forward');
  const near = overFrame(view.state.selection.$head, isBack ? -1 : 1);
  return near !== null && goTo(view, near.$head, true);
}

/** The next place for words behind or before this line, where one of the two lines has a frame. */
function overFrame($head: ResolvedPos, way: -1 | 1): Selection | null {
  if (!$head.parent.isTextblock) return null;
  const near = Selection.findFrom($head.doc.resolve(way < 0 ? $head.before() : $head.after()), way, true);
  return near && (lineAt($head) || lineAt(near.$head)) ? near : null;
}

function goTo(view: EditorView, $to: ResolvedPos, extend: boolean): boolean {
  const { selection, tr } = view.state;
  const next = extend ? TextSelection.between(selection.$anchor, $to) : TextSelection.near($to);
  view.dispatch(tr.setSelection(next).scrollIntoView());
  return true;
}

/**
 * The browser tells of a moved caret a little after the key that moved it. A key that follows at once would act where the caret
 * was: before each key, and before what comes from or goes to the clipboard, the editor looks where
 * it is.
 */
function readCaret(): Plugin {
  return new Plugin({
    props: {
      handleDOMEvents: {
        keydown: (view, event) => !event.isComposing && look(view),
        paste: look,
        copy: look,
        cut: look,
        focus: keepCaret,
      },
    },
  });
}

/** `false`: whoever asked goes on. */
function look(view: EditorView): false {
  if (!view.composing) internalsOf(view).domObserver.flush();
  return false;
}

/** A text that a script focuses gets its caret at the start, and ProseMirror puts it back too late for a quick key. */
function keepCaret(view: EditorView): false {
  const { focusNode, focusOffset = 0, isCollapsed } = getSelection() ?? {};
  const at =
    isCollapsed && focusNode && view.dom.contains(focusNode) ? view.posAtDOM(focusNode, focusOffset) : null;
  if (at !== null && at <= Selection.atStart(view.state.doc).from) view.focus();
  return false;
}
