// The order of a text's segments: as they were written, then with every move replayed in timestamp order.

import type { Move, Segment, Strand } from '../model.ts';

export interface Placed {
  readonly segment: Segment;
  /** The move that put it here; '' for none. */
  readonly via: string;
}

/** Bounds the work that a peer's moves can cause: segments moved, over all moves of a text. */
const MAX_MOVED = 500_000;

/** The order before any move. It only ever grows, so a range in it means the same at every peer. */
export function baseOrder(strands: readonly Strand[]): Segment[] {
  if (strands.every(({ after }) => after === null)) return strands.flatMap(({ segments }) => segments);
  const roots: Segment[] = [];
  const added = new Map<string | null, Segment[]>();
  for (const { after, segments } of strands) {
    // An anchor is always earlier in the list, which rules out cycles.
    const siblings = added.get(after) ?? roots;
    for (const segment of segments) {
      siblings.push(segment);
      added.set(segment.end, []);
    }
  }
  return depthFirst(roots, added, new Set());
}

/** Each segment, followed by those that hang on its end. */
export function depthFirst(
  roots: readonly Segment[],
  children: ReadonlyMap<unknown, readonly Segment[]>,
  visited: Set<Segment>,
): Segment[] {
  const order: Segment[] = [];
  const stack = roots.toReversed();
  for (let segment = stack.pop(); segment; segment = stack.pop()) {
    if (visited.has(segment)) continue;
    visited.add(segment);
    order.push(segment);
    for (const child of children.get(segment.end)?.toReversed() ?? []) stack.push(child);
  }
  return order;
}

/** A segment leaves its slot behind when it moves, so a concurrent move to that place still finds the place. */
interface Slot {
  previous: Slot | null;
  placed: Placed | null;
}

export function replayMoves(base: readonly Segment[], moves: readonly Move[]): Placed[] {
  if (moves.length === 0) return base.map((segment) => ({ segment, via: '' }));
  const end: Slot = { previous: null, placed: null };
  const slots = new Map<string, Slot>();
  const current = new Map<string, Slot>();
  const put = (segment: Segment, via: string, before: Slot): void => {
    const old = current.get(segment.id);
    if (old) old.placed = null;
    before.previous = { previous: before.previous, placed: { segment, via } };
    slots.set(segment.id + via, before.previous);
    current.set(segment.id, before.previous);
  };
  for (const segment of base) put(segment, '', end);

  const indexes = new Map<string | null, number>(base.map(({ id }, index) => [id, index])).set(
    null,
    base.length,
  );
  let budget = MAX_MOVED;
  for (const { key, ranges, before, via } of moves.toSorted(
    (a, b) => a.stamp - b.stamp || (a.key < b.key ? -1 : 1),
  )) {
    const target = before === null ? end : (slots.get(before + via) ?? current.get(before));
    for (const [first, until] of ranges) {
      // Only lines that an app on schema 1 deleted are ever missing.
      const from = indexes.get(first);
      if (!target || from === undefined || budget < 0) continue;
      const moved = base.slice(from, indexes.get(until) ?? from + 1);
      budget -= moved.length;
      for (const segment of moved) put(segment, key, target);
    }
  }
  const order: Placed[] = [];
  for (let slot = end.previous; slot; slot = slot.previous) if (slot.placed) order.push(slot.placed);
  return order.reverse();
}
