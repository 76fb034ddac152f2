// Whose clock is the room's, and through which neighbour it is reached. Pure.

import type { ClockWord } from './clock-wire.ts';

export interface ClockPeer {
  readonly session: string;
  /** Sorts members; the same on all computers. */
  readonly name: string;
  /** Datagrams reach it. */
  readonly linked: boolean;
}

export interface HeardPeer extends ClockPeer {
  /** What it said last; `null` before it said anything. */
  readonly word: ClockWord | null;
}

/** Longer chains are loops in which nobody knows yet that the reference has left. */
export const MAX_HOPS = 6;

export function isSettled({ linked, word }: HeardPeer): boolean {
  return linked && word?.settled === true;
}

/** The peers whose time may count. Beside a clock that the running timer goes by, no other does (C7). */
export function candidates<P extends HeardPeer>(peers: readonly P[], isSource: boolean): readonly P[] {
  if (!isSource && !peers.some(isTimerSource)) return peers;
  return peers.filter(({ word }) => word === null || word.source);
}

export function isTimerSource(peer: HeardPeer): boolean {
  return isSettled(peer) && peer.word?.source === true;
}

/** The first by name of all settled members, also of those that only neighbours hear. `own`: this one, if settled. */
export function chooseReference(own: string | null, peers: readonly HeardPeer[]): string | null {
  const present = new Set(peers.map(({ name }) => name));
  const names = own === null ? [] : [own];
  for (const peer of peers.filter(isSettled)) {
    names.push(peer.name);
    if (peer.word && present.has(peer.word.reference)) names.push(peer.word.reference);
  }
  return names.sort()[0] ?? null;
}

/** The neighbour with the shortest way to the reference; `null` where there is none. */
export function chooseWay<P extends HeardPeer>(reference: string, peers: readonly P[]): P | null {
  const ways = peers
    .filter((peer) => isSettled(peer) && hopsThrough(peer, reference) < MAX_HOPS)
    .sort((a, b) => hopsThrough(a, reference) - hopsThrough(b, reference) || (a.name < b.name ? -1 : 1));
  return ways[0] ?? null;
}

export function hopsThrough({ name, word }: HeardPeer, reference: string): number {
  if (name === reference) return 0;
  return word?.reference === reference ? word.hops : MAX_HOPS;
}

/** With nobody settled: whether this one's clock becomes the room's. `waited`: long enough for the unheard to be heard. */
export function maySettle(
  own: string,
  peers: readonly HeardPeer[],
  alone: boolean,
  waited: boolean,
): boolean {
  if (peers.length === 0) return alone;
  const linked = peers.filter((peer) => peer.linked);
  if (linked.length === 0 || linked.some(({ word }) => word === null || word.settled)) return false;
  return (waited ? linked : peers).every(({ name }) => own < name);
}

/**
 * Whom to probe in a large room. Without a reference the search widens with each of the `rounds`, and the first by name
 * asks everybody, because it must know that nobody is settled before its own clock counts.
 */
export function chooseTargets<P extends HeardPeer>(
  own: string,
  linked: readonly P[],
  reference: string | null,
  following: string | null,
  rounds: number,
): readonly P[] {
  const sorted = linked.toSorted((a, b) => (a.name < b.name ? -1 : 1));
  if (reference === null) return own < (sorted[0]?.name ?? '') ? sorted : sorted.slice(0, 2 + rounds);
  return sorted.filter(({ name, session }, at) => at < 2 || name === reference || session === following);
}

/** By how much those who follow `reference` may be off at most; `null` without any. */
export function worstFollower(reference: string, peers: readonly HeardPeer[]): number | null {
  const followers = peers.filter((peer) => isSettled(peer) && peer.word?.reference === reference);
  return followers.length === 0 ? null : Math.max(...followers.map((peer) => peer.word?.uncertainty ?? 0));
}
