// Which lines of a seeded text are shown. Each version of a standing item's preparation notes brings its own strands, and the
// seed with the highest rank lists the ones that count. A line of another version stays only if a person has edited it, and then
// takes the place of the line with the same words.

import * as Y from 'yjs';
import { isDerivedClient, isRankedClient, SEED, seedOf } from '../../../crdt/ranks.ts';
import { keyOf } from '../char-ids.ts';
import { CONTEXT, type SharedText } from '../model.ts';

/** The name of the seed that lists a text's strands. */
export const STRANDS = 'strands';

/** The children of a text that are read, in the order in which they are. */
export function childrenOf(text: SharedText): readonly Y.Item[] {
  const children: Y.Item[] = [];
  for (let child = text._start; child; child = child.right) if (!child.deleted) children.push(child);
  if (!text._map.has(SEED + STRANDS)) return children;
  const ids = seedOf(text, STRANDS);
  if (!Array.isArray(ids))
    return children.filter((child) => !isRankedClient(child.id.client) || isEdited(child));
  const byId = new Map(children.map((child) => [keyOf(child.id), child]));
  const listed = [...new Set(ids)].flatMap((id) => byId.get(id) ?? []);
  /** For each listed line, and before the first, what is shown in its place. */
  const places: Y.Item[][] = [[], ...listed.map((child) => [child])];
  const unmatched = new Map<number, (string | null)[]>();
  let at = 0;
  for (const child of children) {
    const { client, clock } = child.id;
    if (!isDerivedClient(client)) places[at]?.push(child);
    else if (listed.includes(child)) at = listed.indexOf(child) + 1;
    else {
      const words = unmatched.get(client) ?? listed.map(seededWords);
      const twin = words.indexOf(seededWords(child));
      unmatched.set(client, twin < 0 ? words : words.with(twin, null));
      // A line without a twin was reworded or removed, and stood after the one before it.
      at = twin < 0 ? Math.min((clock === 0 ? 0 : at) + 1, listed.length) : twin + 1;
      const [place, replaced] = [places[at] ?? [], listed[twin]];
      if (!isEdited(child)) continue;
      if (replaced && place[0] === replaced && !isEdited(replaced)) place[0] = child;
      else place.push(child);
    }
  }
  return places.flat();
}

/** The ids of the derived strands that are shown now. */
export function seededStrands(text: SharedText): readonly string[] {
  return childrenOf(text).flatMap(({ id }) => (isDerivedClient(id.client) ? keyOf(id) : []));
}

function partsOf({ content }: Y.Item): readonly Y.Item[] {
  if (!(content instanceof Y.ContentType)) return [];
  // A context only records that somebody wrote beside the line.
  const parts = [...content.type._map].flatMap(([key, item]) => (key[0] === CONTEXT ? [] : item));
  for (let item = content.type._start; item; item = item.right) parts.push(item);
  return parts;
}

function isEdited(strand: Y.Item): boolean {
  return partsOf(strand).some(({ id }) => !isDerivedClient(id.client));
}

function seededWords(strand: Y.Item): string {
  return partsOf(strand)
    .map(({ id, content }) =>
      content instanceof Y.ContentString && isDerivedClient(id.client) ? content.str : '',
    )
    .join('');
}
