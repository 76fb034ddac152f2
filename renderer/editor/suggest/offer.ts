// Suggests a kind for a line near the caret, such as action item, or assignees or a due date for it, and applies a suggestion
// that the user accepts. It draws nothing.

import type { Editor } from '@tiptap/core';
import type { ResolvedPos } from '@tiptap/pm/model';
import { type EditorState, Selection, TextSelection } from '@tiptap/pm/state';
import type { CalendarDate } from '../../../shared/domain/time.ts';
import { readLine } from '../../../shared/grammar/read-line.ts';
import type { Writing } from '../../../shared/grammar/writing.ts';
import { type LineKind, lineAt } from '../line-nodes.ts';
import { convert } from '../lines.ts';
import type { VotingHost } from '../motions/motions.ts';
import { applyVote } from '../motions/typed-votes.ts';
import { capitalPrefix } from '../typed/line-prefix.ts';
import { applyReading, isPlain, type LineReader, readOwnWords, wordsOf } from '../typed/read-lines.ts';
import { asOneStep } from '../undo.ts';

type Offered =
  | { readonly kind: LineKind }
  | { readonly kind: 'assignees'; readonly names: readonly string[] }
  | { readonly kind: 'due'; readonly due: CalendarDate; readonly today: CalendarDate };

export type Offer = Offered & {
  /** Where the text of the line starts. */
  readonly start: number;
  readonly line: string;
};

/** The suggestion for the line above the caret, which may just have been ended, or else for the caret's line. `isOpen` must allow it. */
export function findOffer(
  state: EditorState,
  writing: Writing,
  isOpen: (line: string, place: 'above' | 'here') => boolean,
): Offer | null {
  const { $from, empty } = state.selection;
  if (!empty || !$from.parent.isTextblock) return null;
  const above = Selection.findFrom(state.doc.resolve($from.before()), -1, true)?.$from;
  for (const [$pos, place] of [
    [above, 'above'],
    [$from, 'here'],
  ] as const) {
    const line = $pos ? wordsOf($pos.parent) : '';
    const found = $pos && isOpen(line, place) && offeredAt($pos, writing);
    if (found) return { ...found, start: $pos.start(), line };
  }
  return null;
}

function offeredAt($pos: ResolvedPos, writing: Writing): Offered | null {
  const line = lineAt($pos);
  if (line?.kind === 'actionItem' && line.start === $pos.start()) {
    const { assignees, guessed, due } = readOwnWords(line.node, writing);
    const names = [...assignees, ...guessed];
    if (names.length > 0 && !names.some(writing.isAmbiguous)) return { kind: 'assignees', names };
    return due && !line.node.attrs.due ? { kind: 'due', due, today: writing.from ?? due } : null;
  }
  const kind = isPlain($pos) && (capitalPrefix($pos) ?? readLine(wordsOf($pos.parent), writing))?.kind;
  return kind ? { kind } : null;
}

/** One step to undo, back to the line as it was. The caret stays in its words. */
export function takeOffer(
  { state, view }: Editor,
  { kind, start, line }: Offer,
  reader: LineReader & VotingHost,
): void {
  const { tr, selection } = state;
  const isHere = selection.$from.start() === start;
  if (!isHere) tr.setSelection(TextSelection.create(tr.doc, start + line.length));
  const prefix = capitalPrefix(tr.selection.$from);
  if (prefix?.kind === kind) {
    convert(tr.delete(start, start + prefix.length), prefix.kind, () => ({ id: reader.newId() }));
    // Only the kind was offered, so an unsure name gets an offer of its own.
    applyReading(tr, { writing: reader.writing, newId: reader.newId });
  } else applyReading(tr, reader);
  if (kind === 'motion' && !isHere) applyVote(tr, reader, reader.writing);
  const below = !isHere && Selection.findFrom(tr.doc.resolve(tr.selection.$from.after()), 1, true);
  if (below) tr.setSelection(TextSelection.create(tr.doc, below.from + selection.$from.parentOffset));
  asOneStep(state, () => view.dispatch(tr));
}
