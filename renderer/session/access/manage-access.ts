// What the Share dialog does: links by role and scope, moving to other relays, ending the sharing.
// Operations that need a relay reject with a RelayError.

import { equalBytes } from '@noble/ciphers/utils.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import { type Invite, type RoomAccess, withSeries } from '../../../shared/invite/invite.ts';
import { MAX_RELAYS } from '../../../shared/invite/invite-code.ts';
import { fixedRelays, isStandIn, usesStandIns } from '../../../shared/invite/stand-in.ts';
import { ownerSigner, relayKeysOf, rosterKeysOf } from '../../sync/relay/keys.ts';
import { type Member, writeRecord } from '../../sync/relay/records.ts';
import { deliverPolicy, offerPolicy, post, RelayError } from '../../sync/relay/room-admin.ts';
import { writeDeletion } from '../../sync/relay/rotation-policy.ts';
import { knownRelays } from '../library/rooms/room-memory.ts';
import { readMemories, readMemory, updateMemory, updateRoom } from '../library/rooms/shared-meetings.ts';
import type { LinkChoice, Room } from '../sync-types.ts';
import { isInSeries, replaceSeries } from './series-keys.ts';
import { offerSeries, shareSeries } from './share-series.ts';
import { rotationsOf } from './stored-rotations.ts';
import type { SyncHub } from './sync-hub.ts';
import { viewInvite } from './view-invite.ts';

const ANNOUNCE_MS = 30_000;

export async function inviteFor(
  hub: SyncHub,
  room: Room,
  { role, scope }: LinkChoice,
  now: Instant,
  how?: 'preview',
): Promise<Invite> {
  const invite =
    scope === 'meeting'
      ? withSeries(room.invite, undefined)
      : await (how === 'preview' ? offerSeries(hub, room) : shareSeries(hub, room, now));
  return role === 'edit' ? invite : viewInvite(invite);
}

/** The series' watcher sends the keys once a relay has confirmed them. */
export async function bringAlong(
  hub: SyncHub,
  room: Room,
  members: readonly Member[],
  now: Instant,
): Promise<void> {
  if (!room.invite.owner || !ownerSigner(room.invite, hub.device)) throw new RelayError('forbidden');
  await shareSeries(hub, room, now);
  await updateRoom(hub.library, room.invite, ({ toGrant = [] }) => ({
    toGrant: [...toGrant, ...members.map(({ key }) => key)],
  }));
}

/** Erases the meeting from its reachable relays, under its present and earlier keys. */
export async function deleteFromRelays(hub: SyncHub, room: Pick<Room, 'invite' | 'seals'>): Promise<void> {
  const owner = ownerSigner(room.invite, hub.device);
  const online = hub.routes.online(room.invite);
  if (!owner || online.length === 0) throw new RelayError(owner ? 'offline' : 'forbidden');
  const earlier = rotationsOf(room.seals).filter((rotation) => equalBytes(rotation.owner, owner.publicKey));
  const roster = usesStandIns(room.invite) ? [rosterKeysOf(room.invite).policy] : [];
  for (const policy of [...earlier, relayKeysOf(room.invite).policy, ...roster])
    await Promise.all(
      // A stand-in refuses a room that it has never had.
      online.map(({ address, client }) =>
        (isStandIn(address) ? offerPolicy : deliverPolicy)(client, owner, writeDeletion(owner, policy)),
      ),
    );
}

/** Replaces the relays of a meeting, open or not. Members follow if they read the notice on an old or a new one. */
export async function setRelays(
  { library, pool, routes, device }: SyncHub,
  id: MeetingId,
  relays: readonly string[],
  now: number,
  scope: LinkChoice['scope'] = 'meeting',
): Promise<void> {
  const { room } = await readMemory(library, id);
  if (!room) return;
  const revision = Math.max(Math.floor(now), (room.relaysRevision ?? 0) + 1);
  await updateRoom(library, room.invite, ({ invite }) => ({
    invite: { ...invite, relays },
    relaysRevision: revision,
  }));
  if (room.invite.writeKey || room.offline || room.ended) return;
  // A link opens one meeting. The notice in the series' log leads its holder to the others.
  const logs = scope === 'series' && room.invite.series ? [room.invite, room.invite.series] : [room.invite];
  const stop = pool.use(
    [...knownRelays(room).filter((address) => address !== routes.own), ...relays],
    ({ client }) => {
      for (const keys of logs.map(relayKeysOf).filter(({ canWrite }) => canWrite)) {
        const notice = writeRecord(keys, { type: 'relays', relays, revision });
        post({ client, keys, device }, [notice]).catch(console.warn);
      }
      return () => {};
    },
  );
  setTimeout(stop, ANNOUNCE_MS);
}

/** The same for all that the meeting's series link covers. Each keeps the relays that it alone has. */
export async function moveRelays(
  hub: SyncHub,
  { invite }: Room,
  relays: readonly string[],
  now: number,
): Promise<void> {
  const memories = await readMemories(hub.library);
  const moves = [setRelays(hub, invite.meeting, relays, now, 'series')];
  for (const [id, { room }] of memories) {
    if (id === invite.meeting || !invite.series || !isInSeries(room, invite.series)) continue;
    const own = fixedRelays(room.invite).filter((relay) => !invite.relays.includes(relay));
    moves.push(setRelays(hub, id, [...new Set([...relays, ...own])].slice(0, MAX_RELAYS), now));
  }
  await Promise.all(moves);
}

/** Everything that the link covers stays as a copy that no longer syncs. */
export async function leaveLink(hub: SyncHub, series: RoomAccess): Promise<void> {
  const all = await readMemories(hub.library);
  const covered = [...all].filter(([, { room, follows }]) =>
    isInSeries(follows ? all.get(follows)?.room : room, series),
  );
  // First, so that the series' watcher takes none of them back.
  await replaceSeries(hub, series, null);
  const left = { room: null, follows: undefined, leftSeriesOf: bytesToHex(relayKeysOf(series).policy.owner) };
  await hub.library.together(() =>
    Promise.all(covered.map(([id]) => updateMemory(hub.library, id, () => left))),
  );
}
