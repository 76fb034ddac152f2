// Between places in the editor and positions in the Yjs text, both ways. Positions from outside may be anything: whatever
// does not lead to a place in this very text is nowhere.

import type { EditorState } from '@tiptap/pm/state';
import * as Y from 'yjs';
import type { SharedText } from '../../../shared/text/crdt/model.ts';
import { fromRelative, toRelative } from '../../../shared/text/crdt/positions.ts';
import { indexOf, layoutOf } from '../../../shared/text/crdt/read/text-index.ts';
import { toPlace, toPosition } from '../binding/shown.ts';
import { sharedTextOf, syncKey } from '../binding/sync-state.ts';
import type { CaretEnds } from './caret-source.ts';

/** Encoded positions are a dozen bytes; what is much longer is no position. */
const MOST_BYTES = 64;

/** Whether the last change of the editor came from outside; undo is one's own, though it comes through the document. */
export function isForeign(state: EditorState): boolean {
  return syncKey.getState(state)?.source === 'remote';
}

export function readEnds(state: EditorState): CaretEnds {
  const { anchor, head, empty } = state.selection;
  const bytes = encode(state, head);
  return { head: bytes, anchor: empty ? bytes : encode(state, anchor) };
}

/**
 * The position is tied to what stands at its right, or to the end of the line: whoever types pushes it along, so that
 * typing alone is no news to anybody.
 */
function encode(state: EditorState, pos: number): Uint8Array {
  const text = sharedTextOf(state);
  if (!text) throw new Error('Carets need an editor that is bound to a text');
  const layout = layoutOf(text);
  const place = toPlace({ layout, doc: state.doc }, pos);
  return Y.encodeRelativePosition((place && toRelative(layout, place, 0)) ?? inPlaceholder(text));
}

/** An empty text has no line to tie a position to. */
function inPlaceholder(text: SharedText): Y.RelativePosition {
  return Y.createRelativePositionFromTypeIndex(text, 0, -1);
}

/** The place of an encoded position in the editor, or `null`. */
export function findPlace(state: EditorState, encoded: Uint8Array): number | null {
  const [text, position] = [sharedTextOf(state), decode(encoded)];
  if (!text || !position) return null;
  const layout = layoutOf(text);
  const place = Y.compareRelativePositions(position, inPlaceholder(text))
    ? {
        line: Math.max(
          0,
          layout.lines.findIndex(({ segments }) => segments.length === 0),
        ),
        offset: 0,
      }
    : fromRelative(indexOf(text), position);
  return place && toPosition({ layout, doc: state.doc }, place);
}

const decoded = new WeakMap<Uint8Array, { readonly position: Y.RelativePosition | null }>();

function decode(encoded: Uint8Array): Y.RelativePosition | null {
  const known = decoded.get(encoded);
  if (known) return known.position;
  let position: Y.RelativePosition | null = null;
  try {
    if (encoded.length <= MOST_BYTES) position = Y.decodeRelativePosition(encoded);
  } catch {
    position = null;
  }
  decoded.set(encoded, { position });
  return position;
}
