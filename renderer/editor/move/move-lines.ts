// Carries the lines of the selection, with all that is nested below them, one line up or down. The selection goes with them;
// it is one step to undo.

import { type Editor, Extension } from '@tiptap/core';
import { NodeSelection, TextSelection } from '@tiptap/pm/state';
import { t } from '../../../shared/i18n/translate.ts';
import { announce } from '../../ui/overlays/live-region.tsx';
import { setMoved } from '../binding/sync-state.ts';
import { asOneStep } from '../undo.ts';
import { type Branch, nextPlace, type Place, putBranch } from './branches.ts';
import { branchOf, linesAt, positionOf } from './chosen-lines.ts';
import type { Side } from './tree.ts';
import { rootOf, toBlock, toNode } from './tree.ts';

export const MoveLines = Extension.create({
  name: 'moveLines',
  addKeyboardShortcuts() {
    return {
      'Alt-Shift-ArrowUp': () => moveLines(this.editor, -1),
      'Alt-Shift-ArrowDown': () => moveLines(this.editor, 1),
    };
  },
});

/** Always true: at the end of the text the keys do nothing else. */
export function moveLines(editor: Editor, side: Side): boolean {
  const branch = selectedBranch(editor);
  const place = nextPlace(branch, side);
  if (place) putLines(editor, branch, place);
  announce(
    place ? whereWords(editor, side) : t(side < 0 ? 'editor.line.alreadyFirst' : 'editor.line.alreadyLast'),
  );
  return true;
}

/** The lines of the selection, in a tree of their own. */
export function selectedBranch({ state: { selection, doc } }: Editor): Branch {
  const lines = linesAt(selection.$from, selection.$to);
  return lines ? branchOf(toBlock(doc), lines) : [];
}

/** Puts the selected lines at a place in the same tree. The selection goes along. */
export function putLines(editor: Editor, branch: Branch, place: Place): void {
  const { state, view } = editor;
  const [first] = branch;
  if (!first) return;
  const [root, from] = [rootOf(first), positionOf(first)];
  const [placed = first] = putBranch(branch, place);
  const by = positionOf(placed) - from;
  const { selection, tr } = state;
  setMoved(tr.replaceWith(0, tr.doc.content.size, toNode(root).content), branch.map(toNode));
  const moved =
    selection instanceof NodeSelection
      ? NodeSelection.create(tr.doc, selection.from + by)
      : TextSelection.create(tr.doc, selection.anchor + by, selection.head + by);
  asOneStep(state, () => view.dispatch(tr.setSelection(moved).scrollIntoView()));
}

/** For those who do not see it: what the lines now stand above (moved up) or below. */
function whereWords({ state }: Editor, side: Side): string {
  const { $from, $to } = state.selection;
  const lines = linesAt($from, $to);
  let words = '';
  const read = (from: number, to: number) => {
    state.doc.nodesBetween(from, to, (node, pos) => {
      if (!node.isTextblock || pos < from || pos >= to) return true;
      if (words === '' || side > 0) words = node.textContent.slice(0, 60) || words;
      return false;
    });
  };
  if (lines && side < 0) read(lines.to, state.doc.content.size);
  else if (lines) read(0, lines.from);
  return t(side < 0 ? 'editor.line.movedUp' : 'editor.line.movedDown', {
    text: words,
    isEmpty: words === '',
  });
}
