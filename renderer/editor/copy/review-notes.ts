// A note from a later review belongs to one action item. A copy would lose its mark, and print it as a public note of this meeting.

import { Fragment, type Node } from '@tiptap/pm/model';
import type { EditorState } from '@tiptap/pm/state';
import { readNoteMarks } from '../../../shared/doc/series/note-marks.ts';
import { sharedTextOf } from '../binding/sync-state.ts';
import { reviewNotesIn } from '../nodes/review-notes.ts';

/** Identifies a note on the clipboard too, where it may stand under another id. */
const signOf = ({ attrs, textContent }: Node): string => `${attrs.date} ${textContent}`;

/** Identifies the review notes of the editor's text, for `withoutNotes`. */
export function reviewNoteSigns(state: EditorState): readonly string[] {
  const meeting = sharedTextOf(state)?.doc;
  return meeting ? reviewNotesIn(state.doc, readNoteMarks(meeting)).map(({ node }) => signOf(node)) : [];
}

/** Leaves out those notes, except below the action items that `keep` them, and one in which the selection begins. */
export function withoutNotes(
  content: Fragment,
  signs: readonly string[],
  keep: (action: Node) => boolean = () => false,
): Fragment {
  if (signs.length === 0) return content;
  const isLeftOut = (node: Node, index: number): boolean =>
    index > 0 && node.type.name === 'progressNote' && signs.some((sign) => sign.startsWith(signOf(node)));
  const visit = (node: Node): Node =>
    node.isTextblock || node.isLeaf || keep(node)
      ? node
      : node.copy(Fragment.from(node.children.filter((child, index) => !isLeftOut(child, index)).map(visit)));
  return Fragment.from(content.content.map(visit));
}
