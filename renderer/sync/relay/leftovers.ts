// Finds leftovers: records that hold erased text although the log has the erasure's snapshot. A snapshot replaces only what
// its writer had read, so it misses the records that other people had in flight.

import type { Run, UpdateFacts } from '../validation/read-update.ts';
import { createRangeSet } from './coverage.ts';

export interface Leftovers {
  /** The log has a leftover that no snapshot has replaced. */
  readonly exist: boolean;
  /**
   * Takes a record whose position in the log is `seq`, or lower. `isCurrent` marks a snapshot that follows every erasure so
   * far. It is no leftover of those, since writing it again would change nothing.
   */
  check(seq: number, facts: UpdateFacts, isCurrent?: boolean): void;
  /** Takes the first snapshot that follows an erasure. Whatever it has deleted counts as erased. */
  erase(snapshot: UpdateFacts): void;
  /** Notes that a snapshot has replaced the records up to `seq`. */
  replace(seq: number): void;
}

/** How many records may be stored between the last one that a snapshot replaces and the snapshot itself. */
const MAX_RECENT = 2_000;

export function createLeftovers(): Leftovers {
  const erased = createRangeSet();
  const recent: { readonly seq: number; readonly contents: readonly Run[] }[] = [];
  let [lastLeftover, replaced] = [0, 0];
  return {
    get exist() {
      return lastLeftover > replaced;
    },
    check: (seq, { contents }, isCurrent = false) => {
      if (recent.push({ seq, contents }) > MAX_RECENT) recent.shift();
      if (!isCurrent && contents.some(erased.overlaps)) lastLeftover = Math.max(lastLeftover, seq);
    },
    erase: ({ deletes }) => {
      deletes.forEach(erased.add);
      for (const { seq, contents } of recent)
        if (contents.some(erased.overlaps)) lastLeftover = Math.max(lastLeftover, seq);
    },
    replace: (seq) => {
      replaced = Math.max(replaced, seq);
    },
  };
}
