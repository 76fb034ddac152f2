// Action items, decisions and remarks are known by their ids. Moving one to another text copies it, so two people who do that
// at once, or an undone cut, leave two lines with one id. Here they are told apart again.

import type * as Y from 'yjs';
import { compare } from '../base/sorted.ts';
import { linesWithId, setLineAttrs, type TextLineRef } from '../text/crdt/lines.ts';
import { PARTED } from './origins.ts';
import { isRemoved } from './removal.ts';
import { allTexts } from './texts.ts';
import { checkVersion } from './upgrade.ts';

/** Whether a line with this id stands anywhere in the texts. */
export function hasLine(doc: Y.Doc, id: string): boolean {
  return allTexts(doc).some(({ text }) => linesWithId(text).some((line) => line.id === id));
}

/** Gives every line that is shown an id of its own, the same at every peer. Returns how many got a new one. */
export function partLines(doc: Y.Doc): number {
  const version = checkVersion(doc);
  if (version === 'newer' || version === 'empty') return 0;
  const lines = allTexts(doc).flatMap(({ entity, text }) => (isRemoved(entity) ? [] : linesWithId(text)));
  const taken = new Set(['']);
  const others = lines
    .sort((a, b) => compare(originOf(a), originOf(b)))
    .filter(({ id }) => taken.has(id) || !taken.add(id));
  if (others.length === 0) return 0;
  doc.transact(() => {
    for (const line of others) {
      const suffix = originOf(line).replace(/\W/g, '-').slice(0, 46);
      setLineAttrs(line, { id: `${line.id.slice(0, 80) || 'line'}-${suffix}` });
    }
  }, PARTED);
  return others.length;
}

function originOf({ line }: TextLineRef): string {
  return line.segments[0]?.id ?? '';
}
