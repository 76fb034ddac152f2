// Who writes on while another turns the line into something else, indents or moves it, goes on in that line: to the editor it
// is a new one, and the caret would be left where the old one was.

import { type EditorState, TextSelection } from '@tiptap/pm/state';
import type { EditorView } from '@tiptap/pm/view';
import { findLine, placeInLine } from '../../shared/text/same-line.ts';

interface Spot {
  readonly words: string;
  readonly at: number;
}

export interface CaretFollower {
  /** Before a change of others is shown. */
  hold(): void;
  /** After it. */
  follow(): void;
}

export function createCaretFollower(viewOf: () => EditorView | null): CaretFollower {
  // One change may come in two steps: the line made anew, then the words that its maker had not seen yet.
  let spot: Spot | null = null;
  return {
    hold: () => {
      const view = viewOf();
      if (spot || !view?.hasFocus()) return;
      spot = spotOf(view.state);
      queueMicrotask(() => {
        spot = null;
      });
    },
    follow: () => {
      const view = viewOf();
      if (!spot || !view || view.composing) return;
      const place = placeOf(view.state, spot);
      if (place === null || place === view.state.selection.from) return;
      const { tr } = view.state;
      view.dispatch(tr.setSelection(TextSelection.create(tr.doc, place)).setMeta('addToHistory', false));
    },
  };
}

function spotOf({ selection }: EditorState): Spot | null {
  if (!(selection instanceof TextSelection) || !selection.empty) return null;
  const { parent, parentOffset } = selection.$from;
  return { words: wordsOf(parent), at: parentOffset };
}

/** `null` where the caret is in its line still, or that is gone. */
function placeOf({ doc, selection }: EditorState, { words, at }: Spot): number | null {
  const { $from } = selection;
  const here = wordsOf($from.parent);
  if (here === words) return $from.start() + at;
  if (words === '' || placeInLine(words, at, here) !== null) return null;
  const lines: { readonly start: number; readonly words: string }[] = [];
  doc.descendants((node, pos) => {
    if (node.isTextblock) lines.push({ start: pos + 1, words: wordsOf(node) });
    return !node.isTextblock;
  });
  const line =
    lines[
      findLine(
        words,
        lines.map((one) => one.words),
      )
    ];
  return line ? line.start + (placeInLine(words, at, line.words) ?? 0) : null;
}

/** One letter for each place, a line break too. */
function wordsOf(line: EditorState['doc']): string {
  return line.textBetween(0, line.content.size, undefined, '\n');
}
