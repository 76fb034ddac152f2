// Writes the fewest moves that bring segments into a wanted order.

import { longestIncreasing } from '../../../base/sorted.ts';
import { keyOf } from '../char-ids.ts';
import { MOVE, type Segment } from '../model.ts';
import { baseOrder, replayMoves } from '../read/order.ts';
import type { TextIndex } from '../read/text-index.ts';
import { rangesWhere } from './draft.ts';
import { nextId, writableText } from './strands.ts';

export interface Wanted {
  readonly segment: Segment;
  /** If something has to move, this rather than the others. */
  readonly yields: boolean;
}

export function reorder(index: TextIndex, wanted: readonly Wanted[]): void {
  const strands = index.strands();
  const moves = strands.flatMap((strand) => strand.moves);
  const base = baseOrder(strands);
  const order = replayMoves(base, moves);
  const places = new Map(order.map(({ segment }, place) => [segment.id, place]));
  const now = wanted.map(({ segment }) => places.get(segment.id) ?? 0);
  if (now.every((place, i) => place > (now[i - 1] ?? -1))) return;

  const stays = findStaying(now, wanted);
  const following = new Map(base.map(({ id }, i) => [id, base[i + 1]?.id ?? null]));
  const stamp = moves.reduce((latest, move) => Math.max(latest, move.stamp), 0) + 1;
  for (const [from, to] of rangesWhere(wanted.length, (i) => !stays.has(i))) {
    const ranges: [string, string | null][] = [];
    for (const { segment } of wanted.slice(from, to)) {
      const [last, until] = [ranges.at(-1), following.get(segment.id) ?? null];
      if (last?.[1] === segment.id) last[1] = until;
      else ranges.push([segment.id, until]);
    }
    const before = order[now[to] ?? -1];
    const text = writableText(index, (wanted[from] as Wanted).segment.strand);
    text.setAttribute(MOVE + keyOf(nextId(index)), [
      stamp,
      ranges,
      before?.segment.id ?? null,
      before?.via ?? '',
    ]);
  }
}

/** A longest increasing subsequence of the places that do not yield, and of the others that fit into its gaps. */
function findStaying(places: readonly number[], wanted: readonly Wanted[]): Set<number> {
  const all = [...places.keys()];
  const stays = new Set(
    longestIncreasing(
      all.filter((i) => !wanted[i]?.yields),
      places,
    ),
  );
  for (const [from, to] of rangesWhere(places.length, (i) => !stays.has(i))) {
    const [lower, upper] = [places[from - 1] ?? -1, places[to] ?? Number.POSITIVE_INFINITY];
    const fitting = all.slice(from, to).filter((i) => Number(places[i]) > lower && Number(places[i]) < upper);
    for (const i of longestIncreasing(fitting, places)) stays.add(i);
  }
  return stays;
}
