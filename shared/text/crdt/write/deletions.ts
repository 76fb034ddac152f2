// Soft deletion. Hidden characters keep their ids, so undo and cut-and-paste bring back the very same ones, and a conflict
// can show both readings.

import * as Y from 'yjs';
import { sameValue } from '../../flatten.ts';
import { type CharId, keyOf, toRanges } from '../char-ids.ts';
import { type Char, charsOf, DELETION, type Deletion, isVisible, type Strand } from '../model.ts';
import type { TextIndex } from '../read/text-index.ts';
import { nextId, writableText } from './strands.ts';

type Located = CharId & { readonly strand: string };

/** Writes one deletion for each unbroken stretch of `chars`. With `widen`, the last one grows instead: a held Backspace. */
export function hideChars(index: TextIndex, chars: readonly Located[], widen = false): void {
  const wanted = new Set(chars.map(keyOf));
  for (const strand of strandsOf(index, chars)) {
    const seen = seenIn(index, strand);
    let open = strand.deletions.find(
      (deletion) => widen && isLastWrite(index, strand, deletion) && sameValue(deletion.seen, seen),
    );
    for (const segment of strand.segments) {
      const stretches: Char[][] = [[]];
      for (const char of charsOf(segment.spans)) {
        if (wanted.has(keyOf(char)) || (open && char.hiddenBy.includes(open))) stretches.at(-1)?.push(char);
        else if (isVisible(char) && stretches.at(-1)?.length) stretches.push([]);
      }
      for (const stretch of stretches) {
        const added = stretch.filter((char) => wanted.has(keyOf(char)));
        if (added.length === 0) continue;
        if (open && stretch.length - added.length === open.ranges.reduce((sum, range) => sum + range[2], 0)) {
          writeDeletion(index, strand, { ...open, ranges: toRanges(stretch) });
          open = undefined;
        } else writeDeletion(index, strand, newDeletion(index, strand, added));
      }
    }
  }
}

/** Takes `chars` out of this client's deletions. Those that someone else deleted too stay hidden. */
export function revealChars(index: TextIndex, chars: readonly Located[]): void {
  const wanted = new Set(chars.map(keyOf));
  for (const strand of strandsOf(index, chars)) {
    for (const deletion of strand.deletions.filter(({ client }) => client === index.doc.clientID)) {
      const hidden = hiddenChars(strand, deletion);
      const rest = hidden.filter((char) => !wanted.has(keyOf(char)));
      if (rest.length < hidden.length) writeDeletion(index, strand, { ...deletion, ranges: toRanges(rest) });
    }
  }
}

export function hiddenChars({ segments }: Strand, deletion: Deletion): Char[] {
  return charsOf(
    segments.flatMap(({ spans }) => spans).filter(({ hiddenBy }) => hiddenBy.includes(deletion)),
  );
}

export function newDeletion(index: TextIndex, strand: Strand, chars: readonly CharId[]): Deletion {
  const id = nextId(index);
  return { ...id, key: DELETION + keyOf(id), ranges: toRanges(chars), seen: seenIn(index, strand) };
}

export function writeDeletion(
  index: TextIndex,
  { id }: Strand,
  { key, client, clock, ranges, seen }: Deletion,
): void {
  writableText(index, id).setAttribute(key, ranges.length > 0 ? [client, clock, ranges, seen] : null);
}

function strandsOf(index: TextIndex, chars: readonly Located[]): Strand[] {
  return [...new Set(chars.map(({ strand }) => strand))].map((id) => index.strand(id));
}

function seenIn({ doc }: TextIndex, { segments, deletions }: Strand): Deletion['seen'] {
  const clients = new Set(
    [...segments.flatMap(({ spans }) => spans), ...deletions].map(({ client }) => client),
  );
  clients.delete(doc.clientID);
  return [...clients].map((client) => [client, Y.getState(doc.store, client)]);
}

function isLastWrite(index: TextIndex, { texts }: Strand, deletion: Deletion): boolean {
  const { client, clock } = nextId(index);
  const written = texts.at(-1)?._map.get(deletion.key)?.lastId;
  return deletion.client === client && written?.client === client && written.clock === clock - 1;
}
