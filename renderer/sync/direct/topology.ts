// Whom to link to in a large meeting. Pure.
//
// Everybody keeps two links to peers with a lower id. Each peer then has two separate paths to the lowest two, so the
// links connect all, whichever one peer fails. Aiming at half of one's own rank keeps paths short and spreads the links.

import { SMALL_MEETING } from '../transport.ts';

export interface Candidate {
  readonly peerId: string;
  readonly isWriting: boolean;
  /** A link to it works, or is being set up. */
  readonly isLinked: boolean;
  /** Attempts to link to it that came to nothing. */
  readonly failures?: number;
}

const SPARE_LINKS = 2;

export function chooseSpares(self: string, others: readonly Candidate[]): readonly string[] {
  const sorted = others.toSorted((a, b) => (a.peerId < b.peerId ? -1 : 1));
  const rank = sorted.filter(({ peerId }) => peerId < self).length;
  const cost = ({ isLinked, failures = 0 }: Candidate, at: number): number =>
    ((at < rank ? 0 : 3) + (isLinked ? 0 : failures > 0 ? 2 : 1)) * sorted.length + Math.abs(at - rank / 2);
  return sorted
    .map((each, at) => ({ peerId: each.peerId, cost: cost(each, at) }))
    .sort((a, b) => a.cost - b.cost)
    .slice(0, SPARE_LINKS)
    .map(({ peerId }) => peerId);
}

/** For a writer. The writers form a small meeting of their own, unless they are too many for one. */
export function chooseWriters(others: readonly Candidate[]): readonly string[] {
  const writers = others.filter(({ isWriting }) => isWriting);
  return writers.length < SMALL_MEETING ? writers.map(({ peerId }) => peerId) : [];
}
