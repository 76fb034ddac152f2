// Keeps a nested line under the list item that it was put under, whatever others have added, moved or indented meanwhile.
// The field `parent` names that item's first segment, or is false for a line that was taken out. Without it, the parent is the item above.

import { containersOf, type Fields, typeOf } from '../../flatten.ts';
import type { Line, Segment, Strand } from '../model.ts';
import type { RivalRuns } from './rival-lines.ts';

export interface Nested {
  /** With the containers that it is shown in. */
  readonly fields: Fields;
  readonly line: Line;
  readonly parent: Line | null;
}

const NONE = -1;

/** For each line, the index of the list item above that it is nested in. */
export function parentsByPlace(lines: readonly { readonly fields: Fields }[]): number[] {
  const open: number[] = [];
  return lines.map(({ fields }, i) => {
    const around = containersOf(fields);
    open.length = Math.min(open.length, around.length);
    const parent = open.slice(0, around.lastIndexOf('item') + 1).findLast((item) => item !== undefined);
    if (isItem(fields)) open[around.length] = i;
    return parent ?? NONE;
  });
}

/** `twins` lead from a line that is left out to the one shown for it. */
export function nest(
  lines: readonly Line[],
  strands: readonly Strand[],
  rivals: readonly RivalRuns[],
  twins: ReadonlyMap<string, string>,
): Nested[] {
  const byPlace = parentsByPlace(lines);
  const isInPlace = ({ fields }: Line, i: number): boolean => {
    const above = lines[byPlace[i] ?? NONE];
    if (fields.parent === false) return !containersOf(fields).includes('item');
    if (typeof fields.parent !== 'string') return true;
    const level = containersOf(fields).lastIndexOf('item');
    return above?.segments[0]?.id === fields.parent && containersOf(above.fields).length === level;
  };
  let parents = withoutRivals(lines, byPlace, rivals);
  if (!lines.every(isInPlace)) parents = namedParents(lines, parents, strands, twins);
  else if (parents.every((parent, i) => parent === byPlace[i]))
    return lines.map((line, i) => ({ fields: line.fields, line, parent: lines[byPlace[i] ?? NONE] ?? null }));

  const children = new Map<number, number[]>();
  for (const [i, parent] of parents.entries()) if (!children.get(parent)?.push(i)) children.set(parent, [i]);
  const nested: Nested[] = [];
  const stack = (children.get(NONE) ?? []).map((at) => ({ at, above: null as Nested | null })).reverse();
  for (let next = stack.pop(); next; next = stack.pop()) {
    const { at, above } = next;
    const line = lines[at] as Line;
    const own = containersOf(line.fields);
    const outer = above
      ? [...containersOf(above.fields), 'item']
      : own.slice(0, Math.max(0, own.indexOf('item')));
    const fields = { ...line.fields, in: [...outer, ...own.slice(own.lastIndexOf('item') + 1)] };
    const placed = { fields, line, parent: above?.line ?? null };
    nested.push(placed);
    for (const child of children.get(at)?.toReversed() ?? []) stack.push({ at: child, above: placed });
  }
  return nested;
}

function isItem(fields: Fields): boolean {
  return Boolean(fields.list) && typeOf(fields) === 'paragraph';
}

/** Where the named item is gone, or is no list item any more, its own parent takes its place. */
function namedParents(
  lines: readonly Line[],
  unnamed: readonly number[],
  strands: readonly Strand[],
  twins: ReadonlyMap<string, string>,
): number[] {
  const segments = new Map<unknown, Segment>(
    strands.flatMap((strand) => strand.segments.map((one) => [one.id, one])),
  );
  const lineOf = new Map<unknown, number>(lines.flatMap((line, i) => line.segments.map(({ id }) => [id, i])));
  const parents = lines.map(({ fields }, i) => {
    if (fields.parent === false) return NONE;
    if (typeof fields.parent !== 'string') return unnamed[i] ?? NONE;
    const passed = new Set<unknown>();
    for (
      let id: unknown = fields.parent;
      typeof id === 'string' && !passed.has(id);
      id = segments.get(id)?.fields.parent
    ) {
      passed.add(id);
      const at = lineOf.get(twins.get(id) ?? id) ?? NONE;
      if (at !== NONE && at !== i && isItem(lines[at]?.fields ?? {})) return at;
    }
    return NONE;
  });
  // Two people can each put one of two items under the other. The circle is opened where it is first entered.
  const walks = new Map<number, number>();
  for (const start of parents.keys()) {
    let at = start;
    for (; at !== NONE && !walks.has(at); at = parents[at] ?? NONE) walks.set(at, start);
    if (walks.get(at) === start) parents[at] = NONE;
  }
  return parents;
}

/** Schema 2 named no parents. A line that it indented before anything was typed in it is not under an item that it never saw. */
function withoutRivals(
  lines: readonly Line[],
  parents: readonly number[],
  rivals: readonly RivalRuns[],
): readonly number[] {
  if (rivals.length === 0) return parents;
  const unseen = new Map<string, (readonly Strand[])[]>();
  for (const [first, second] of rivals)
    for (const { id } of second) if (!unseen.get(id)?.push(first)) unseen.set(id, [first]);
  return parents.map((parent, i) => {
    const [head] = lines[i]?.segments ?? [];
    if (head?.fields.parent) return parent;
    const [runs, indent, typed] = [unseen.get(head?.id ?? ''), head?.writers.in, head?.spans[0]];
    const isUnseen = (line: Line | undefined): boolean =>
      runs?.some((run) => run.some(({ id }) => id === line?.segments[0]?.strand)) === true;
    if (!indent || indent.client !== typed?.client || indent.clock > typed.clock || !isUnseen(lines[parent]))
      return parent;
    const known = [...lines.keys()].filter((at) => at <= i && !isUnseen(lines[at]));
    return known[parentsByPlace(known.map((at) => lines[at] as Line)).at(-1) ?? NONE] ?? parent;
  });
}
