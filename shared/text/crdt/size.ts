// How large a text and its document may become. Peers reject what is larger, and Yjs cannot roll back, so writers ask first.

import * as Y from 'yjs';
import { LimitError } from '../../base/limit-error.ts';

/** Letters of a text: a thousand pages. Deleted ones count until they are purged. */
export const MAX_TEXT = 2_000_000;
/** Deleting a line adds this many entries to its strand. */
export const PARTS_OF_DELETION = 3;

const MB = 1024 * 1024;
/** Peers take 32 MB. The rest is for what is not counted here, and for what others add at the same time. */
const MAX_BYTES = 24 * MB;
/** So much may be written before the document is measured, which costs as much as sending it. */
const UNMEASURED = MB;
/** This many bytes for each letter is the most that UTF-8 takes. */
export const BYTES_PER_LETTER = 3;

const bytesLeft = new WeakMap<Y.Doc, number>();

/** Letters and parts of a text, up to a little over MAX_TEXT; without reading any. */
export function lettersOf(text: Y.XmlFragment): number {
  let letters = 0;
  const stack: unknown[] = [text];
  for (let part = stack.pop(); part && letters <= MAX_TEXT; part = stack.pop()) {
    if (part instanceof Y.Text) letters += part.length + part._map.size;
    else if (part instanceof Y.XmlFragment) {
      letters += part.length;
      if (letters <= MAX_TEXT) for (const child of part.toArray()) stack.push(child);
    }
  }
  return letters;
}

/** Throws a `LimitError` unless that many letters and parts can be added to the text. */
export function requireLetters(text: Y.XmlFragment, added: number, limit = MAX_TEXT): void {
  if (added > 0 && lettersOf(text) + added > limit) throw new LimitError('text');
}

/** Counts bytes that are about to be written. Throws a `LimitError` if the document has no room for them. */
export function requireBytes(doc: Y.Doc, added: number): void {
  let left = bytesLeft.get(doc) ?? UNMEASURED;
  if (added > left) {
    const free = MAX_BYTES - Y.encodeStateAsUpdate(doc).length;
    if (added > free) throw new LimitError('meeting');
    // Others write too, so the measure does not hold for long.
    left = added + UNMEASURED;
  }
  bytesLeft.set(doc, left - added);
}
