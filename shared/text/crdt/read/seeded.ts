// Which lines of a seeded text are shown. Each version of a standing item's preparation notes brings its own strands, and the
// seed with the highest rank lists the ones that count. A line of another version stays only if a person has edited it, and then
// takes the place of its twin: the line with the same words, or else the new wording at its position.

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
  const others = children.filter((child) => isDerivedClient(child.id.client) && !listed.includes(child));
  const versions = [...Map.groupBy(others, ({ id }) => id.client).values()];
  const twins = new Map(versions.flatMap((lines) => findTwins(lines, listed)));
  let at = 0;
  for (const child of children) {
    const twin = twins.get(child);
    if (twin) at = twin.at + 1;
    else if (listed.includes(child)) at = listed.indexOf(child) + 1;
    if (listed.includes(child) || (twin && !isEdited(child))) continue;
    const [place, replaced] = [places[at] ?? [], listed[at - 1]];
    if (twin?.isTwin && replaced && place[0] === replaced && !isEdited(replaced)) place[0] = child;
    else place.push(child);
  }
  return places.flat();
}

interface Twin {
  /** The index of a listed line. Without a twin, it is that of the line before. */
  readonly at: number;
  readonly isTwin: boolean;
}

function findTwins(lines: readonly Y.Item[], listed: readonly Y.Item[]): (readonly [Y.Item, Twin])[] {
  const unmatched: (string | null)[] = listed.map(seededWords);
  const same = lines.map((line) => {
    const at = unmatched.indexOf(seededWords(line));
    if (at >= 0) unmatched[at] = null;
    return at;
  });
  let at = -1;
  return lines.map((line, index) => {
    const twin = same[index] ?? -1;
    const isReworded = twin < 0 && typeof unmatched[at + 1] === 'string';
    if (isReworded) unmatched[++at] = null;
    else if (twin >= 0) at = twin;
    return [line, { at, isTwin: twin >= 0 || isReworded }];
  });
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
