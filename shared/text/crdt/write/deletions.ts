// Soft deletion. Hidden characters keep their ids, so undo and cut-and-paste bring back the very same ones, and a conflict
// can show each version. Records are only ever added: what somebody saw can then be read back at any time.

import { type IdRange, keyOf, toRanges } from '../char-ids.ts';
import { type Char, DELETION, type Edit, RESTORATION } from '../model.ts';
import type { TextIndex } from '../read/text-index.ts';
import { noteContext } from './context.ts';
import { nextId, writableText } from './strands.ts';

export function hideChars(index: TextIndex, chars: readonly Char[], kind: 'delete' | 'cut' = 'delete'): void {
  for (const [strand, own] of byStrand(chars)) {
    noteContext(index, strand, { chars: own, isDeletion: true });
    writeDeletion(index, strand, toRanges(own), kind);
  }
}

/** Cancels, for `chars`, the records that name them and pass `test`. */
export function restoreChars(
  index: TextIndex,
  chars: readonly Char[],
  test = (_: Edit): boolean => true,
): void {
  for (const [strand, own] of byStrand(chars)) {
    noteContext(index, strand, { chars: own });
    writeRestoration(index, strand, own, keysOf(own, test));
  }
}

/** Hides a stretch but for `kept`. The record names all of it, so that rival choices are compared as wholes. */
export function settleChars(
  index: TextIndex,
  strand: string,
  chars: readonly Char[],
  kept: readonly Char[],
): void {
  noteContext(index, strand, { chars });
  const key = writeDeletion(index, strand, toRanges(chars), 'settle');
  if (kept.length > 0) writeRestoration(index, strand, kept, [key, ...keysOf(kept, () => true)]);
}

function keysOf(chars: readonly Char[], test: (edit: Edit) => boolean): string[] {
  const edits = chars
    .flatMap((char) => char.edits ?? [])
    .filter((edit) => edit.kind !== 'restore' && test(edit));
  return [...new Set(edits.map(({ key }) => key))];
}

function writeRestoration(
  index: TextIndex,
  strand: string,
  chars: readonly Char[],
  keys: readonly string[],
): void {
  const text = writableText(index, strand);
  const id = nextId(index);
  text.setAttribute(RESTORATION + keyOf(id), [id.client, id.clock, toRanges(chars), keys]);
}

/** Gives the record's key. */
export function writeDeletion(
  index: TextIndex,
  strand: string,
  ranges: readonly IdRange[],
  kind: Exclude<Edit['kind'], 'restore'>,
): string {
  const text = writableText(index, strand);
  const id = nextId(index);
  text.setAttribute(DELETION + keyOf(id), [
    id.client,
    id.clock,
    ranges,
    [],
    ...(kind === 'delete' ? [] : [kind]),
  ]);
  return DELETION + keyOf(id);
}

function byStrand(chars: readonly Char[]): Map<string, Char[]> {
  const groups = new Map<string, Char[]>();
  for (const char of chars) if (!groups.get(char.strand)?.push(char)) groups.set(char.strand, [char]);
  return groups;
}
