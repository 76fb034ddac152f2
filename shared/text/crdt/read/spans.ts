// The characters of one Y.Text with their ids, which its public delta leaves out.

import * as Y from 'yjs';
import { NO_FORMATS, readFormats } from '../../runs.ts';
import type { CharId } from '../char-ids.ts';
import { LOST, type Span, VISIBLE } from '../model.ts';

/** Bounds the memory that a tombstone from a peer can take. */
const MAX_ERASED = 4096;

/** With `withErased`, tombstones are read too. */
export function readSpans(text: Y.Text, strand: string, unknown: Set<string>, withErased = false): Span[] {
  const spans: Span[] = [];
  let stored: Map<string, unknown> | undefined;
  let formats = NO_FORMATS;
  let changed = false;
  for (let item = text._start; item; item = item.right) {
    if (item.deleted && !withErased) continue;
    const { content, id } = item;
    if (content instanceof Y.ContentFormat && !item.deleted) {
      stored ??= new Map();
      if (content.value === null) stored.delete(content.key);
      else stored.set(content.key, content.value);
      changed = true;
      continue;
    }
    if (changed && stored) formats = readFormats(stored, unknown);
    changed = false;
    const { client, clock } = id;
    const marker = markerOf(item);
    if (item.deleted) {
      // Not from the item: only a peer that has yet to collect it would know its text.
      const lost = LOST.repeat(Math.min(item.length, MAX_ERASED));
      spans.push({ client, clock, text: lost, formats, strand, hiddenBy: VISIBLE, ghost: 'erased' });
    } else if (content instanceof Y.ContentString)
      spans.push({ client, clock, text: content.str, formats, strand, hiddenBy: VISIBLE });
    else if (marker) spans.push({ client, clock, text: '', formats, strand, hiddenBy: VISIBLE, marker });
    else unknown.add('embed');
  }
  return spans;
}

export function markerOf({ content }: Y.Item): string | null {
  const name =
    content instanceof Y.ContentEmbed ? (content.embed as { split?: unknown } | null)?.split : null;
  return typeof name === 'string' && /^[\w.+]{1,64}$/.test(name) ? name : null;
}

/** The index of a character or marker in a Y.Text, or -1. */
export function indexInText(text: Pick<Y.Text, '_start'>, { client, clock }: CharId): number {
  let index = 0;
  for (let item = text._start; item; item = item.right) {
    if (item.deleted || !item.countable) continue;
    const offset = clock - item.id.clock;
    if (item.id.client === client && offset >= 0 && offset < item.length) return index + offset;
    index += item.length;
  }
  return -1;
}
