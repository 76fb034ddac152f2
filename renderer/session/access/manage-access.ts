// What the Share dialog does: links by role and scope, removing people, moving to other relays, ending the sharing.
// Operations that need a relay reject with a RelayError.

import { equalBytes } from '@noble/ciphers/utils.js';
import { randomBytes } from '@noble/hashes/utils.js';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import {
  type Invite,
  type RoomAccess,
  SECRET_LENGTH,
  withAccess,
  withSeries,
} from '../../../shared/invite/invite.ts';
import type { RelayClient } from '../../../shared/relay/client-types.ts';
import { ownerSigner, relayKeysOf } from '../../sync/relay/keys.ts';
import { type Member, writeRecord } from '../../sync/relay/records.ts';
import { deliverPolicy, post, RelayError, readEntries, rotateRoom } from '../../sync/relay/room-admin.ts';
import { writeDeletion } from '../../sync/relay/seal-policy.ts';
import { readSeriesEntries, writeSeriesEntry } from '../../sync/relay/series-entry.ts';
import { listMeetings } from '../library/read-library.ts';
import { readMemories, readMemory, updateRoom } from '../library/rooms/shared-meetings.ts';
import type { Me } from '../services.tsx';
import type { LinkChoice, Room } from '../sync-types.ts';
import { sealsOf } from './membership.ts';
import { inheritSeries } from './series-link.ts';
import { isInSeries, replaceSeries } from './series-sync.ts';
import type { SyncHub } from './sync-hub.ts';

const ANNOUNCE_MS = 30_000;

export async function inviteFor(
  hub: SyncHub,
  { invite }: Room,
  { role, scope }: LinkChoice,
): Promise<Invite> {
  const series = scope === 'series' ? (invite.series ?? (await startSeries(hub, invite))) : undefined;
  if (role === 'edit') return withSeries(invite, series);
  return withSeries(
    withAccess(invite, relayKeysOf(invite).viewAccess),
    series && relayKeysOf(series).viewAccess,
  );
}

/** A series begins with this meeting and takes in its document and the later meetings. Earlier ones stay private. */
async function startSeries({ library, device }: SyncHub, invite: Invite): Promise<RoomAccess | undefined> {
  if (!ownerSigner(invite, device)) throw new RelayError('forbidden');
  const fresh = { secret: randomBytes(SECRET_LENGTH), owner: device.publicKey };
  await updateRoom(library, invite, (room) => ({ invite: { series: fresh, ...room.invite } }));
  const all = await listMeetings(library);
  const { seriesId, firstDay } = all.find(({ id }) => id === invite.meeting) ?? {};
  for (const other of all) {
    const isShared = other.kind !== undefined || (other.firstDay ?? '') > (firstDay ?? '');
    if (seriesId && other.seriesId === seriesId && isShared && other.deletedAt === null)
      await inheritSeries(library, invite.meeting, other.id);
  }
  return (await readMemory(library, invite.meeting)).room?.invite.series;
}

/**
 * Rotates the keys of a meeting, and of its series with all its meetings. The series goes first, so that no new key is
 * listed where the removed person reads. This meeting goes last, so that after a failure they are still listed in it.
 */
export async function resetLinks(
  hub: SyncHub,
  room: Room,
  { user, name }: Me,
  remove: string | null,
  /** For a meeting that is about to be deleted from its relays. */
  isSeriesOnly = false,
): Promise<void> {
  const { library, device } = hub;
  const { series, meeting, relays } = room.invite;
  if (!ownerSigner(room.invite, device)) throw new RelayError('forbidden');
  const self: Member = { key: device.id, user, name, role: 'edit' };
  const rotation = { client: clientOf(hub, relays), device, remove, known: [self] };
  if (series && ownerSigner(series, device)) {
    const memories = await readMemories(library);
    const next = await rotateRoom(series, {
      ...rotation,
      carry: (entries, from, to) => {
        const latest = new Map(readSeriesEntries(from, entries).map((entry) => [entry.meeting, entry]));
        return [...latest.values()].map((entry) => writeSeriesEntry(to, entry));
      },
    });
    await replaceSeries(hub, series, next?.access, next?.seal);
    // Read after the seal, so that a meeting added a moment before it is not missed.
    const listed = readSeriesEntries(series, await readEntries({ ...rotation, keys: relayKeysOf(series) }));
    const others = new Map(listed.map((entry) => [entry.meeting, entry.access]));
    for (const [id, { room: other }] of memories) if (isInSeries(other, series)) others.set(id, other.invite);
    for (const [id, access] of others) {
      if (id === meeting || !ownerSigner(access, device)) continue;
      const local = memories.get(id)?.room;
      const client = clientOf(hub, local?.invite.relays ?? relays);
      await rotateRoom(access, { ...rotation, client, known: [self, ...(local?.members ?? [])] });
    }
  }
  if (!isSeriesOnly) await rotateRoom(room.invite, { ...rotation, known: [self, ...(room.members ?? [])] });
}

/** Erases the meeting from its reachable relays, under its present and earlier keys. */
export async function deleteFromRelays(hub: SyncHub, room: Room): Promise<void> {
  const owner = ownerSigner(room.invite, hub.device);
  const online = hub.pool.online(room.invite.relays);
  if (!owner || online.length === 0) throw new RelayError(owner ? 'offline' : 'forbidden');
  const earlier = sealsOf(room.seals).filter((seal) => equalBytes(seal.owner, owner.publicKey));
  for (const policy of [...earlier, relayKeysOf(room.invite).policy])
    await Promise.all(online.map(({ client }) => deliverPolicy(client, owner, writeDeletion(owner, policy))));
}

/** Replaces the relays of a meeting, open or not. Members follow if they read the notice on an old or a new one. */
export async function setRelays(
  { library, pool, device }: SyncHub,
  id: MeetingId,
  relays: readonly string[],
  now: number,
): Promise<void> {
  const { room } = await readMemory(library, id);
  if (!room) return;
  const keys = relayKeysOf(room.invite);
  const revision = Math.max(Math.floor(now), (room.relaysRevision ?? 0) + 1);
  const notice = writeRecord(keys, { type: 'relays', relays, revision });
  await updateRoom(library, room.invite, ({ invite }) => ({
    invite: { ...invite, relays },
    relaysRevision: revision,
  }));
  if (!keys.canWrite || room.offline || room.ended) return;
  const stop = pool.use([...room.invite.relays, ...relays], ({ client }) => {
    post({ client, keys, device }, [notice]).catch(console.warn);
    return () => {};
  });
  setTimeout(stop, ANNOUNCE_MS);
}

function clientOf({ pool }: SyncHub, relays: readonly string[]): RelayClient {
  const [relay] = pool.online(relays);
  if (!relay) throw new RelayError('offline');
  return relay.client;
}
