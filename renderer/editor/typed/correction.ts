// "s/wrong/right/" and Enter corrects the line above, as the scribes of W3C write it. The caret stays where it is.

import { Extension } from '@tiptap/core';
import type { Node } from '@tiptap/pm/model';
import { type EditorState, TextSelection, type Transaction } from '@tiptap/pm/state';
import { correctionIn } from '../../../shared/domain/search/replace-words.ts';
import { reword, runsOf } from '../find/replace-hits.ts';
import { asOneStep } from '../undo.ts';

const CORRECTION = /^s\/([^/]+)\/([^/]*)\/?$/;

export const Correction = Extension.create({
  name: 'correction',
  // Its Enter comes before that of lines and lists.
  priority: 250,
  addKeyboardShortcuts() {
    return {
      Enter: () => {
        const { state, view } = this.editor;
        const tr = correct(state);
        if (!tr) return false;
        asOneStep(state, () => view.dispatch(tr.scrollIntoView()));
        return true;
      },
    };
  },
});

/** `null`: the line is no correction, or what it corrects does not stand above. */
function correct({ selection, tr }: EditorState): Transaction | null {
  const { $from, empty } = selection;
  const line = $from.parent;
  const [, wrong, right = ''] = (empty && CORRECTION.exec(line.textContent)) || [];
  if (wrong === undefined || line.type.spec.code) return null;
  const above = lineAbove(tr.doc, $from.before());
  const match = above && correctionIn(runsOf(above.line), wrong, right);
  if (!match) return null;
  const start = $from.start();
  tr.delete(start, start + line.content.size);
  reword(tr, { from: above.start + match.from, to: above.start + match.to }, match.words ?? '');
  return tr.setSelection(TextSelection.near(tr.doc.resolve(tr.mapping.map(start))));
}

/** The nearest line with text above `before`, and where its text starts. */
function lineAbove(doc: Node, before: number): { readonly line: Node; readonly start: number } | null {
  let found: ReturnType<typeof lineAbove> = null;
  doc.nodesBetween(0, before, (line, pos) => {
    if (!line.isTextblock || line.textContent === '' || pos >= before) return true;
    found = { line, start: pos + 1 };
    return false;
  });
  return found;
}
