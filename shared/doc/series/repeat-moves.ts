// Repeats the moves that were made in one list in another, whose order may differ.

import { keysFor, keysKeeping } from '../order-key.ts';

/** `was` and `now` have the same ids. Each entry that moved goes just far enough in `list` to pass those that it passed there. */
export function repeatMoves<T extends { readonly id: string }>(
  list: T[],
  was: readonly string[],
  now: readonly string[],
  isPinned: (entry: T) => boolean = () => false,
): void {
  if (was.every((id, at) => now[at] === id)) return;
  const oldKeys = keysFor(was);
  const placed = now.map((id) => ({ id, key: oldKeys[was.indexOf(id)] }));
  const keys = keysKeeping(placed);
  const moved = placed.flatMap(({ id, key }, at) => (keys[at] === key ? [] : id));
  for (const id of moved) {
    const from = list.findIndex((entry) => entry.id === id && !isPinned(entry));
    if (from < 0) continue;
    const entry = list.splice(from, 1);
    const [old, wanted] = [was.indexOf(id), now.indexOf(id)];
    const earlier = now.slice(0, wanted).filter((other) => moved.includes(other) || was.indexOf(other) > old);
    const later = now.slice(wanted + 1).filter((other) => !moved.includes(other) && was.indexOf(other) < old);
    const first = list.findLastIndex((other) => earlier.includes(other.id)) + 1;
    const last = list.findIndex((other) => later.includes(other.id));
    list.splice(Math.max(first, last < 0 ? from : Math.min(from, last)), 0, ...entry);
  }
}
