// Where "Next item starts here" took each line. What a colleague wrote meanwhile in or below those lines stays in the old text
// as a stray line. If the others went to a confidential item, a record has it there too, until somebody decides.

import type * as Y from 'yjs';
import type { ItemId } from '../domain/ids.ts';
import type { Line, SharedText } from '../text/crdt/model.ts';
import { baseOrder } from '../text/crdt/read/order.ts';
import { indexOf, layoutOf } from '../text/crdt/read/text-index.ts';
import { isLeaf } from '../text/flatten.ts';
import { placeOfText } from './comments/anchors.ts';
import { findSecrets } from './confidential.ts';
import { command } from './entity.ts';
import { readRows } from './rows.ts';
import { entityOf, movedLinesOf } from './schema.ts';

export interface Destination {
  readonly item: ItemId;
  /** The first segment of the line's copy, or '' if none was made. */
  readonly segment: string;
}

/** Follows a line that was moved several times. `null` if it was not moved. */
export function destinationOf(doc: Y.Doc, segment: string): Destination | null {
  let found: Destination | null = null;
  const seen = new Set<string>();
  for (let id = segment; !seen.has(id); id = found.segment) {
    seen.add(id);
    const { item, segment: copy } = Object(movedLinesOf(doc).get(id));
    if (typeof item !== 'string' || typeof copy !== 'string' || !entityOf(doc, 'items', item)) break;
    found = { item: item as ItemId, segment: copy };
  }
  return found;
}

/** With `null`, the line belongs where it is. To be called in a transaction. */
export function noteDestination(doc: Y.Doc, { segments }: Line, to: Destination | null): void {
  for (const { id } of segments) if (movedLinesOf(doc).get(id) !== to) movedLinesOf(doc).set(id, to);
}

/** The stray lines of a public text that belong with a confidential item, by their index. */
export function withheldLines(text: SharedText): ReadonlyMap<number, ItemId> {
  const strays = new Map<number, ItemId>();
  const { doc } = text;
  const place = doc && movedLinesOf(doc).size > 0 && text.length > 0 && placeOfText(text);
  if (!doc || !place) return strays;
  const { lineOf } = layoutOf(text);
  let to: Destination | null = null;
  // A new line is stored directly after the one that its writer saw above it, and shares that one's destination.
  for (const { id, isEmpty, fields } of baseOrder(indexOf(text).strands())) {
    if (movedLinesOf(doc).has(id)) to = destinationOf(doc, id);
    const line = lineOf.get(id);
    if (to && line !== undefined && (!isEmpty || isLeaf(fields))) strays.set(line, to.item);
  }
  if (strays.size === 0) return strays;
  const { items } = findSecrets(readRows(doc));
  return new Map([...strays].filter(([, item]) => items.has(item) && !items.has(place.item)));
}

/** Makes one withheld line public. Those below it stay withheld. */
export function keepLineHere(text: SharedText, kept: number): void {
  const { doc } = indexOf(text);
  const withheld = withheldLines(text);
  command(doc, () => {
    for (const [i, line] of layoutOf(text).lines.entries()) {
      const item = withheld.get(i);
      if (item) noteDestination(doc, line, i === kept ? null : { item, segment: '' });
    }
  });
}
