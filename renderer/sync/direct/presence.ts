// Presence on a link. Each peer sends its own, and that of its neighbours to those who have no link to them. It is kept
// per peer, so that nobody can overwrite what someone else has told us.

import type { Awareness } from 'y-protocols/awareness';
import { decode, encode } from '../../../shared/relay/codec.ts';
import { parseObject } from './json.ts';
import { MAX_PRESENCE_ENTRIES, type Part, PRESENCE, type PresenceEntry } from './messages.ts';
import { needsForwarding, type Peer, type Peers } from './peer.ts';

/** The presence that `peer` has not been sent yet. It counts as sent from now on. */
export function presenceFor(peer: Peer, peers: Peers, awareness: Awareness): Part | null {
  const client = awareness.clientID;
  const clock = awareness.meta.get(client)?.clock ?? 0;
  const own: PresenceEntry = { client, clock, state: JSON.stringify(awareness.getLocalState()) };
  const forwarded = [...peers.values()]
    .filter((source) => needsForwarding(source, peer) && peer.sentNeighbours.has(source.hello.client))
    .flatMap(({ presence, hello }) => presence.get(hello.client)?.entry ?? []);
  const entries = [own, ...forwarded].slice(0, MAX_PRESENCE_ENTRIES);
  const changed = entries.filter((entry) => peer.sentPresence.get(entry.client)?.clock !== entry.clock);
  peer.sentPresence = new Map(entries.map((entry) => [entry.client, entry]));
  return changed.length > 0 ? { type: 'presence', body: encode(PRESENCE, changed) } : null;
}

/** Returns whether `body` is valid. Entries about anyone but the peer and its neighbours are ignored. */
export function receivePresence({ hello, neighbours, presence }: Peer, body: Uint8Array): boolean {
  const entries = decode(PRESENCE, body);
  for (const entry of entries ?? []) {
    const state = parseObject(entry.state);
    if (!state && entry.state !== 'null') return false;
    if (entry.client !== hello.client && !neighbours.has(entry.client)) continue;
    const known = presence.get(entry.client);
    const activeAt = known?.entry.state === entry.state ? known.activeAt : performance.now();
    presence.set(entry.client, { entry, state, activeAt });
  }
  return entries !== null;
}
