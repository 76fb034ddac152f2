// Keeps a selection with its characters while the document changes.

import {
  type EditorState,
  NodeSelection,
  type Selection,
  TextSelection,
  type Transaction,
} from '@tiptap/pm/state';
import * as Y from 'yjs';
import type { CharId } from '../../../shared/text/crdt/char-ids.ts';
import { fromRelative, toRelative } from '../../../shared/text/crdt/positions.ts';
import type { TextIndex } from '../../../shared/text/crdt/read/text-index.ts';
import { type Shown, toPlace, toPosition } from './shown.ts';

export interface SavedSelection {
  readonly anchor: Y.RelativePosition;
  readonly head: Y.RelativePosition;
  /** The type of the selected node. */
  readonly node: string | null;
}

/** A caret is tied to its left: what others type at the same place comes after it. */
export function saveSelection(shown: Shown, selection: Selection): SavedSelection | null {
  const node = selection instanceof NodeSelection ? selection.node.type.name : null;
  if (!node && !(selection instanceof TextSelection)) return null;
  const save = (pos: number): Y.RelativePosition | null => {
    const place = toPlace(shown, pos);
    return place && toRelative(shown.layout, place, !node && pos < selection.to ? 0 : -1);
  };
  const anchor = save(selection.anchor);
  const head = node || selection.empty ? anchor : save(selection.head);
  return anchor && head && { anchor, head, node };
}

export function caretAfter({ client, clock }: CharId): SavedSelection {
  const head = new Y.RelativePosition(null, null, Y.createID(client, clock), -1);
  return { anchor: head, head, node: null };
}

/** `null` if its line is gone. */
export function restoreSelection(index: TextIndex, shown: Shown, saved: SavedSelection): Selection | null {
  const [anchor = null, head = null] = [saved.anchor, saved.head].map((position) => {
    const place = fromRelative(index, position);
    return place && toPosition(shown, place);
  });
  if (anchor === null || head === null) return null;
  const { doc } = shown;
  const $anchor = doc.resolve(anchor);
  for (let depth = $anchor.depth + 1; saved.node && depth > 0; depth -= 1)
    if (doc.nodeAt($anchor.before(depth))?.type.name === saved.node)
      return NodeSelection.create(doc, $anchor.before(depth));
  return TextSelection.between($anchor, doc.resolve(head));
}

/** Words that `tr` draws anew with other marks would push a caret among them to their end. */
export function keepCaret(tr: Transaction, { doc, selection: { $head, empty } }: EditorState): void {
  if (!empty || !$head.parent.isTextblock || tr.doc.nodeSize !== doc.nodeSize) return;
  const $same = tr.doc.resolve($head.pos);
  if ($same.parent.isTextblock && $same.parent.textContent === $head.parent.textContent)
    tr.setSelection(new TextSelection($same));
}
