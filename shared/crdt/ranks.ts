// Ranked writes to a Yjs map, of which the highest rank wins on every device, in whatever order they arrive.
//
// Of two entries under one key that were written without knowledge of each other, Yjs keeps the one with the higher client id.
// Sessions have ids below 2^32, and other derived writes below 2^48. A ranked write has an id from 2^52 on, which is made of a tier,
// an order within the tier, and a hash of its content. The loser is deleted like any overwritten value, so nothing needs repair.

import * as Y from 'yjs';
import { clockOf, type Keyed } from './internals.ts';

const SESSION_CLIENTS = 2 ** 32;
const [RANKED, TIER, ORDER] = [2 ** 52, 2 ** 48, 2 ** 24];

export const TIERS = {
  /** Outranks every unranked write, and no seed. */
  anchor: 0,
  /** A standing agenda that was copied after the meeting's date, ordered by the series' revision. */
  late: 1,
  /** A standing agenda, ordered by the series' revision. */
  standing: 2,
  /** A change that has spread from another meeting. */
  change: 3,
  /** The plan that somebody saw while writing the minutes without the timer. */
  minuted: 4,
  /** The plan that somebody saw at Start. Each start after a reset takes the next tier. */
  started: 5,
  last: 15,
} as const;

/** The prefix of the key under which a field's seed is stored. */
export const SEED = 'seed:';

export function rankOf(tier: number, order = 0): number {
  return RANKED + Math.min(tier, TIERS.last) * TIER + Math.min(order, ORDER - 1) * ORDER;
}

export function tierOf(rank: number): number {
  return Math.floor((rank - RANKED) / TIER);
}

export function orderOf(rank: number): number {
  return Math.floor((rank % TIER) / ORDER);
}

/** The client id for a 48-bit hash. Without a rank, it is that of an ordinary derived write. */
export function clientAt(rank: number | null, hash: number): number {
  if (rank === null) return isDerivedClient(hash) ? hash : hash + SESSION_CLIENTS;
  return rank + (hash % (rank % TIER === 0 ? TIER : ORDER));
}

export function isDerivedClient(client: number): boolean {
  return client >= SESSION_CLIENTS;
}

export function isRankedClient(client: number): boolean {
  return client >= RANKED;
}

/** Adds an entry as if its key were unused, so that its client id alone decides. False if it lost. */
export function putRanked(
  transaction: Y.Transaction,
  client: number,
  type: Keyed,
  key: string,
  value: unknown,
): boolean {
  const id = Y.createID(client, clockOf(transaction.doc, client));
  const content = new Y.ContentAny([value]);
  const item = new Y.Item(id, null, null, null, null, type as Y.Map<unknown>, key, content);
  item.integrate(transaction, 0);
  return !item.deleted;
}

/** The entry with a field's seed, unless it has none that counts. */
export function seedEntry(type: Keyed, name: string): Y.Item | null {
  const item = type._map.get(SEED + name);
  if (!item || item.deleted || !type.doc) return null;
  const { client } = item.id;
  const isStanding = isRankedClient(client) && client < rankOf(TIERS.change);
  return isStanding && client < rankOfSchema5(type.doc) ? null : item;
}

export function seedOf(type: Keyed, name: string): unknown {
  return seedEntry(type, name)?.content.getContent().at(-1);
}

/**
 * Up to schema 5, a standing agenda was written under the fields' own keys, and its revision into the map `seeds`. This is
 * the rank that a standing agenda needs in order to replace that one. None does once the meeting has been started.
 */
export function rankOfSchema5(doc: Y.Doc): number {
  if (!doc.getMap('meta')._map.has('standing')) return 0;
  if (doc.getArray('run').length > 0) return rankOf(TIERS.change);
  const revisions = [...doc.getMap('seeds').keys()].map(Number).filter(Number.isSafeInteger);
  return rankOf(
    TIERS.standing,
    revisions.reduce((newest, revision) => Math.max(newest, revision), 0),
  );
}
