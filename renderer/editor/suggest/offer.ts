// Which line near the caret could be a decision or an action item, or have a due date, and making it so. Positions and nodes
// only.

import type { Editor } from '@tiptap/core';
import type { Node, ResolvedPos } from '@tiptap/pm/model';
import { type EditorState, Selection, TextSelection } from '@tiptap/pm/state';
import { lineAt } from '../line-nodes.ts';
import { asOneStep } from '../undo.ts';
import { type Recognised, recognise, recogniseDue, type SentenceContext } from './recognise.ts';

export interface Offer extends Recognised {
  /** Where the text of the line starts. */
  readonly start: number;
  readonly line: string;
  readonly today: SentenceContext['today'];
}

/** What a line may stand in to become one of its own. */
const AROUND: readonly string[] = ['doc', 'bulletList', 'orderedList', 'listItem'];

/** Of the line above the caret, which one may just have ended, or else of its own. `isOpen` is asked of each. */
export function findOffer(
  state: EditorState,
  context: SentenceContext,
  isOpen: (line: string, place: 'above' | 'here') => boolean,
): Offer | null {
  const { $from, empty } = state.selection;
  if (!empty || !$from.parent.isTextblock) return null;
  const above = Selection.findFrom(state.doc.resolve($from.before()), -1, true)?.$from;
  for (const [$pos, place] of [
    [above, 'above'],
    [$from, 'here'],
  ] as const) {
    const read = $pos && (isPlain($pos) ? recognise : isUndated($pos) ? recogniseDue : null);
    if (!read) continue;
    const line = wordsOf($pos.parent);
    const found = isOpen(line, place) ? read(line, context) : null;
    if (found) return { ...found, start: $pos.start(), line, today: context.today };
  }
  return null;
}

/** In the words of an action item without a due date. */
function isUndated($pos: ResolvedPos): boolean {
  const line = lineAt($pos);
  return line?.kind === 'actionItem' && line.start === $pos.start() && !line.node.attrs.due;
}

function isPlain($pos: ResolvedPos): boolean {
  if ($pos.parent.type.name !== 'paragraph' || lineAt($pos)) return false;
  return Array.from({ length: $pos.depth }, (_, depth) => $pos.node(depth).type.name).every((name) =>
    AROUND.includes(name),
  );
}

/** One letter for each place, so that places in the words are places in the line. */
export function wordsOf(line: Node): string {
  return line.textBetween(0, line.content.size, '\n', '\n');
}

/** One step to undo, back to the line as it was. The caret stays in its words. */
export function takeOffer(editor: Editor, offer: Offer): void {
  if (offer.kind === 'due') asOneStep(editor.state, () => setDue(editor, offer));
  else convert(editor, offer, offer.kind);
}

function setDue({ view, state }: Editor, { start, to, line, due }: Offer): void {
  const action = lineAt(state.doc.resolve(start));
  if (!action) return;
  view.dispatch(state.tr.setNodeAttribute(action.pos, 'due', due).delete(start + to, start + line.length));
}

function convert(editor: Editor, offer: Offer, kind: 'decision' | 'actionItem'): void {
  const { start, from, to, line, assignees, due } = offer;
  const { $from } = editor.state.selection;
  const isHere = $from.start() === start;
  const place = $from.parentOffset;
  asOneStep(editor.state, () => {
    editor
      .chain()
      .command(({ tr }) => {
        tr.delete(start + to, start + line.length).delete(start, start + from);
        const caret = isHere ? Math.min(Math.max(0, place - from), to - from) : to - from;
        tr.setSelection(TextSelection.create(tr.doc, start + caret));
        return true;
      })
      .convertLine(kind)
      .command(({ tr }) => {
        const made = lineAt(tr.selection.$from);
        if (!made) return false;
        if (kind === 'actionItem')
          tr.setNodeAttribute(made.pos, 'assignees', assignees).setNodeAttribute(made.pos, 'due', due);
        if (isHere) return true;
        const below = Selection.findFrom(tr.doc.resolve(made.pos + made.node.nodeSize), 1, true);
        if (below) tr.setSelection(TextSelection.create(tr.doc, below.from + place));
        return true;
      })
      .run();
  });
}
