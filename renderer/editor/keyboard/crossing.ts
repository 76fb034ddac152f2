// Up in a text's first line and Down in its last take the caret to the neighbouring text, as on one long page.

import { type Editor, Extension, type KeyboardShortcutCommand } from '@tiptap/core';
import { Selection, TextSelection } from '@tiptap/pm/state';
import type { EditorView } from '@tiptap/pm/view';

/** Finds the editor of the next or previous text. */
export type FindNeighbour = (step: 1 | -1) => Editor | undefined;

export function crossing(findNeighbour: FindNeighbour): Extension {
  const cross =
    (step: 1 | -1): KeyboardShortcutCommand =>
    ({ editor: { view } }) => {
      if (!isAtEdge(view, step)) return false;
      const { left } = view.coordsAtPos(view.state.selection.head);
      const neighbour = findNeighbour(step);
      if (neighbour) enter(neighbour, step, left);
      return neighbour !== undefined;
    };
  return Extension.create({
    name: 'crossing',
    // The keys of tables come first, and so does the line that Down opens below a decision.
    priority: 140,
    addKeyboardShortcuts: () => ({
      ArrowDown: cross(1),
      ArrowUp: cross(-1),
    }),
  });
}

/** Whether the caret is in the text's last line on screen, or with -1 in its first. */
export function isAtEdge(view: EditorView, step: 1 | -1): boolean {
  const { doc, selection } = view.state;
  const edge = step < 0 ? Selection.atStart(doc) : Selection.atEnd(doc);
  if (!(selection instanceof TextSelection))
    return selection.empty && selection.head === (step < 0 ? 0 : doc.content.size);
  return (
    selection.empty && selection.$head.sameParent(edge.$head) && view.endOfTextblock(step < 0 ? 'up' : 'down')
  );
}

/** The caret goes into words, in its column: a picture that it selected would be typed over. */
function enter({ view, commands }: Editor, step: 1 | -1, left: number): void {
  const { doc } = view.state;
  const edge = Selection.findFrom(doc.resolve(step > 0 ? 0 : doc.content.size), step, true);
  view.focus();
  if (!edge) return void commands.arrive();
  view.dispatch(view.state.tr.setSelection(edge).scrollIntoView());
  const { top, bottom } = view.coordsAtPos(edge.head);
  const $found = doc.resolve(view.posAtCoords({ left, top: (top + bottom) / 2 })?.pos ?? edge.head);
  if ($found.sameParent(edge.$head)) view.dispatch(view.state.tr.setSelection(new TextSelection($found)));
}
