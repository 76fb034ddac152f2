// The limits of check-document.ts, for writers: each function throws a `LimitError` before anything is written (RULES.md, D98).

import type * as Y from 'yjs';
import { LimitError } from '../base/limit-error.ts';
import { entriesOf } from '../crdt/internals.ts';
import { BYTES_PER_LETTER, requireBytes } from '../text/crdt/size.ts';
import { MAX_ENTRIES, valueProblem } from './check-document.ts';

const FEW_LETTERS = 40;

export function requireFields(doc: Y.Doc | null, fields: object): void {
  let letters = 0;
  for (const [name, value] of Object.entries(fields)) {
    if (valueProblem(name, value) === 'too-long') throw new LimitError('field');
    letters += name.length + (typeof value === 'string' ? value.length : 0);
  }
  // A full meeting still takes a flag, such as a confidential mark.
  if (doc && letters > FEW_LETTERS) requireBytes(doc, letters * BYTES_PER_LETTER);
}

export function requireEntries(count: number): void {
  if (count > MAX_ENTRIES) throw new LimitError('entries');
}

/** A map's `size` takes a walk over it, so that is asked last. */
export function isFull(map: Y.Map<unknown>): boolean {
  return entriesOf(map).size >= MAX_ENTRIES && map.size >= MAX_ENTRIES;
}
