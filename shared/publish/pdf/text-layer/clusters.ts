// Puts clusters back together. A cluster is the smallest piece of text that has glyphs of its own: a letter with its dots
// and accents, a ligature, an Indic syllable. Typst draws each raised or lowered glyph apart from the rest, and gives every
// such fragment the text of the whole cluster.

import { RIGHT_TO_LEFT_LETTER } from '../../layout/direction.ts';
import type { Fragment, PlacedGlyph, TextItem } from './text-items.ts';

export interface Cluster {
  /** The text object of its base glyph. */
  readonly item: TextItem;
  readonly text: string;
  readonly glyphs: readonly PlacedGlyph[];
  readonly left: number;
  readonly right: number;
}

/** In em. Lines are further apart, and so are table cells. */
const REACH = 0.8;

const spacing = (glyphs: readonly PlacedGlyph[]): readonly PlacedGlyph[] =>
  glyphs.filter(({ width }) => width > 0);

/** In the order of drawing. */
export function joinFragments(fragments: readonly Fragment[]): readonly Cluster[] {
  const clusters: Cluster[] = [];
  for (const alike of groupAdjacent(fragments, ([first], next) => first?.text === next.text)) {
    // Right-to-left glyphs are drawn from the left, marks before their base.
    const isRtl = RIGHT_TO_LEFT_LETTER.test(alike[0]?.text ?? '');
    const groups = groupAdjacent(isRtl ? alike.toReversed() : alike, (parts, next) =>
      continues(parts, next, isRtl),
    );
    for (const parts of isRtl ? groups.toReversed() : groups) clusters.push(...toCluster(parts));
  }
  return clusters;
}

/** Tells the next part of a cluster from a repetition of its text, as in "تت" or "कुकु". */
function continues(parts: readonly Fragment[], next: Fragment, isRtl: boolean): boolean {
  const [first = next, last = next] = [parts[0], parts.at(-1)];
  const { size, y } = next.item;
  if (last.item.y === y || last.item.size !== size) return false;
  const had = spacing(parts.flatMap(({ glyphs }) => glyphs));
  const [added] = spacing(next.glyphs);
  if (!added || had.length === 0) return true;
  if (!had.some((glyph) => Math.abs(glyph.y - y) < REACH * size && gap(glyph, added) < REACH * size))
    return false;
  if (isRtl && had.length >= (next.text.match(/\p{L}/gu)?.length ?? 0)) return false;
  const repeats = spacing(first.glyphs).some(({ id }) => next.glyphs.some((glyph) => glyph.id === id));
  return !(repeats && next.glyphs.length >= first.glyphs.length);
}

const gap = (a: PlacedGlyph, b: PlacedGlyph): number => Math.max(a.x - b.x - b.width, b.x - a.x - a.width);

function toCluster(parts: readonly Fragment[]): readonly Cluster[] {
  const base = parts.find(({ glyphs }) => spacing(glyphs).length > 0) ?? parts[0];
  if (!base) return [];
  const glyphs = parts.flatMap((part) => part.glyphs);
  const extent = spacing(glyphs).length > 0 ? spacing(glyphs) : glyphs;
  const left = extent.reduce((least, { x }) => Math.min(least, x), Infinity);
  const right = extent.reduce((most, { x, width }) => Math.max(most, x + width), left);
  return [{ item: base.item, text: base.text, glyphs, left, right }];
}

export function groupAdjacent<T>(
  list: readonly T[],
  belongs: (group: readonly T[], next: T) => boolean,
): T[][] {
  const groups: T[][] = [];
  for (const entry of list) {
    const group = groups.at(-1);
    if (group && belongs(group, entry)) group.push(entry);
    else groups.push([entry]);
  }
  return groups;
}
