// Finds conflicts in words that were cut from one text and pasted into another. Such words are copied, so where somebody edited
// the original meanwhile, the copy is disputed too.

import * as Y from 'yjs';
import { findItem } from '../../../crdt/internals.ts';
import { textOf } from '../../runs.ts';
import { idInRanges, indexInRanges, keyOf } from '../char-ids.ts';
import {
  type Char,
  charsOf,
  type Layout,
  type Overlap,
  type Paste,
  type SharedText,
  type Strand,
} from '../model.ts';

export interface Original {
  readonly paste: Paste;
  readonly text: SharedText;
  readonly overlap: Overlap;
}

export function findOriginals(
  doc: Y.Doc,
  paste: Paste,
  indexOf: (text: SharedText) => { find(id: string): Strand | null },
): Original[] {
  const { content, parent } = findItem(doc, paste.text) ?? {};
  // A text that is a root is named by one of its strands.
  const text: unknown =
    parent instanceof Y.XmlFragment ? parent : content instanceof Y.ContentType && content.type;
  if (!(text instanceof Y.XmlFragment)) return [];
  const overlaps = indexOf(text).find(paste.strand)?.overlaps ?? [];
  return overlaps.flatMap((overlap) => (overlap.versions.length > 0 ? { paste, text, overlap } : []));
}

export function markCopies(layout: Layout, originals: readonly Original[]): Layout {
  const lines = layout.lines.slice();
  for (const { paste, text, overlap } of originals) {
    const ids = new Set(
      overlap.chars.flatMap((char) => idInRanges(paste.to, indexInRanges(paste.from, char)) ?? []).map(keyOf),
    );
    const isCopy = (char: Char): boolean => ids.has(keyOf(char));
    for (const [i, line] of lines.entries()) {
      const all = line.spans.some(({ client }) => client === paste.to[0]?.[0]) ? charsOf(line.spans) : [];
      const [from, to] = [all.findIndex(isCopy), all.findLastIndex(isCopy) + 1];
      const chars = all.slice(from, to);
      if (from < 0 || overlap.versions.some((one) => textOf(one.chars).trim() === textOf(chars).trim()))
        continue;
      lines[i] = { ...line, copies: [...(line.copies ?? []), { text, overlap, chars }] };
    }
  }
  return originals.length > 0 ? { ...layout, lines } : layout;
}
