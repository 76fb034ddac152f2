// Carries out a change of access: new keys for a meeting, or for its series and every meeting in that. Each step can be
// repeated, so an interrupted rotation is finished by starting it again. Rejects with a RelayError.

import { equalBytes } from '@noble/ciphers/utils.js';
import { hexToBytes } from '@noble/hashes/utils.js';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { Invite, RoomAccess } from '../../../shared/invite/invite.ts';
import type { RelayClient } from '../../../shared/relay/client-types.ts';
import { signHandover } from '../../sync/relay/handover.ts';
import { keysOf, ownerSigner, relayKeysOf } from '../../sync/relay/keys.ts';
import type { LogEntry } from '../../sync/relay/records.ts';
import { deliverPolicy, RelayError, readEntries, withLog } from '../../sync/relay/room-admin.ts';
import { appendAll, copyContent, type OldRoom, rotateRoom } from '../../sync/relay/rotate-room.ts';
import { makeFinal } from '../../sync/relay/rotation-policy.ts';
import { readSeriesEntries, type SeriesEntry, writeSeriesEntry } from '../../sync/relay/series-entry.ts';
import {
  addToSeriesLog,
  emptySeriesLog,
  rewriteSeriesLog,
  type SeriesLog,
} from '../../sync/relay/series-log.ts';
import { listMeetings } from '../library/read-library.ts';
import { readMemories, readMemory, updateMemory, updateRoom } from '../library/rooms/shared-meetings.ts';
import type { OnProgress, Room } from '../sync-types.ts';
import type { Successors } from './lost-keys.ts';
import { deleteFromRelays } from './manage-access.ts';
import { replaceSeries, roomOf } from './series-keys.ts';
import { readSeriesMembers } from './series-members.ts';
import { retireRoom } from './stand-ins/retire-keys.ts';
import { coversInvite, nextSecret, type StoredChange } from './stored-changes.ts';
import { rotationsOf } from './stored-rotations.ts';
import type { SyncHub } from './sync-hub.ts';

/**
 * The series goes first, so that no new key is listed where a removed person reads. In a hand-over it goes last, so that the
 * next owner owns all that it lists. The meeting that the change was made from ends the rotation.
 */
export async function rotateKeys(hub: SyncHub, change: StoredChange, onProgress: OnProgress): Promise<void> {
  const { library, device } = hub;
  const { invite, self, owner, roles = {} } = change;
  const client = clientOf(hub, invite);
  const always = owner ? [self, { ...owner, role: 'edit' as const }] : [self];
  const plan = { client, device, roles, always, successors: await successorsFor(hub) };
  const nextOf = (meeting?: MeetingId): RoomAccess => ({
    secret: nextSecret(change, meeting),
    owner: hexToBytes((owner ?? self).key),
  });
  const read = (access: RoomAccess): Promise<readonly LogEntry[]> =>
    readEntries({ client, device, keys: relayKeysOf(access) });
  const rooms = await coveredRooms(hub, change);
  const here = new Set(
    (await listMeetings(library)).flatMap(({ id, deletedAt, waiting }) => (deletedAt || waiting ? [] : id)),
  );
  const rotated = new Map<MeetingId, SeriesEntry>();
  const meetings = new Map<MeetingId, SeriesEntry>(
    [...rooms].map(([id, room]) => [id, { ...room.invite, access: room.invite }]),
  );

  /** The key that gives up the rooms can then no longer redirect those who have yet to read its earlier rotations. */
  async function finalise(seals: Room['seals']): Promise<void> {
    for (const policy of rotationsOf(seals)) {
      const signer = keysOf(device).find(({ publicKey }) => equalBytes(publicKey, policy.owner));
      if (signer && signer.id !== (owner ?? self).key)
        await deliverPolicy(client, signer, makeFinal(signer, policy));
    }
  }

  async function rotateMeeting(entry: SeriesEntry): Promise<SeriesEntry | null> {
    const { meeting, access } = entry;
    const [room, next] = [rooms.get(meeting), nextOf(meeting)];
    if (equalBytes(access.secret, next.secret)) return entry;
    await finalise(room?.seals);
    const moved = await rotateRoom(access, {
      ...plan,
      client: room
        ? clientOf(hub, { ...room.invite, relays: [...room.invite.relays, ...invite.relays] })
        : client,
      next,
      known: room?.members ?? [],
      carry: room && !room.offline && here.has(meeting) ? undefined : copyContent,
    });
    if (moved && room) retireRoom(hub, room, moved.policy);
    return moved && { ...entry, access: next };
  }

  async function rotateMeetings(
    listed: readonly SeriesEntry[],
    then?: (entry: SeriesEntry) => Promise<void>,
  ): Promise<void> {
    for (const entry of listed) if (!rooms.has(entry.meeting)) meetings.set(entry.meeting, entry);
    const last = meetings.get(invite.meeting);
    meetings.delete(invite.meeting);
    if (!change.stopsSharing) meetings.set(invite.meeting, last ?? { ...invite, access: invite });
    for (const [at, entry] of [...meetings.values()].entries()) {
      onProgress({ done: at, total: meetings.size });
      const moved = rotated.get(entry.meeting) ?? (await rotateMeeting(entry));
      if (moved) rotated.set(entry.meeting, moved);
      if (moved) await then?.(moved);
    }
  }

  async function rotateSeries(series: RoomAccess): Promise<void> {
    if (owner) await rotateMeetings(readSeriesEntries(series, await read(series)));
    await finalise(rooms.get(invite.meeting)?.seriesSeals);
    const next = nextOf();
    const moved = await rotateRoom(series, {
      ...plan,
      next,
      known: await readSeriesMembers(library.settings, series),
      carry: (old, to) => {
        const [log, signer] = [carriedLog(old, change, rotated), ownerSigner(old.access, device)];
        if (signer) log.handovers.push(signHandover(signer, to.keys.policy.owner));
        return appendAll(to, rewriteSeriesLog(log, next));
      },
    });
    if (!moved) return rotateMeetings([]);
    await replaceSeries(hub, series, { next, rotation: moved.policy });
    // Read after the rotation, so that a meeting added a moment before it is not missed.
    const listed = readSeriesEntries(moved.from, await read(moved.from));
    await withLog({ client, device, keys: relayKeysOf(next) }, (log, entries, end) => {
      const done = readSeriesEntries(next, entries).filter(({ meeting, access }) =>
        equalBytes(access.secret, nextSecret(change, meeting)),
      );
      // Any editor may list derived keys, so such an entry does not show that the old room is closed.
      for (const entry of change.derivesKeys ? [] : done) rotated.set(entry.meeting, entry);
      const isListed = new Set(done.map(({ meeting }) => meeting));
      return rotateMeetings(listed, async (entry) => {
        if (!end && !isListed.has(entry.meeting)) await appendAll(log, [writeSeriesEntry(next, entry)]);
      });
    });
  }

  await (invite.series ? rotateSeries(invite.series) : rotateMeetings([]));
  if (!change.stopsSharing) return;
  await deleteFromRelays(hub, (await readMemory(library, invite.meeting)).room ?? { invite });
  await updateMemory(library, invite.meeting, () => ({ room: null }));
}

/** Before there are new keys, a link that was only shown stops working too, and whoever is removed is sent nothing. */
async function coveredRooms({ library }: SyncHub, change: StoredChange): Promise<Map<MeetingId, Room>> {
  const rooms = new Map<MeetingId, Room>();
  for (const [id, { room }] of await readMemories(library)) {
    if (!room || !coversInvite(change, room.invite)) continue;
    rooms.set(id, room);
    if (room.offered || room.toGrant?.length)
      await updateRoom(library, room.invite, ({ toGrant }) => ({
        offered: undefined,
        toGrant: toGrant?.filter((key) => change.roles?.[key] !== null),
      }));
  }
  return rooms;
}

/** Every rotation drops the lost keys that this device knows of. What others say of this person's keys does not count. */
async function successorsFor({ library, device }: SyncHub): Promise<Successors> {
  const { [device.id]: _, ...others } = await library.settings.get('secret:successors');
  return { ...others, ...Object.fromEntries((device.lost ?? []).map(({ id }) => [id, device.id])) };
}

function carriedLog(
  old: OldRoom,
  { invite, stopsSharing, derivesKeys }: StoredChange,
  rotated: ReadonlyMap<MeetingId, SeriesEntry>,
): SeriesLog {
  const log = addToSeriesLog(emptySeriesLog(), old.access, old.entries);
  // On a stand-in that has never had a meeting's old room, nothing would tell a newcomer that it is closed.
  if (derivesKeys) log.listed.clear();
  for (const [meeting, entry] of rotated) log.listed.set(meeting, [entry]);
  if (stopsSharing) {
    log.listed.delete(invite.meeting);
    log.withdrawn.set(invite.meeting, roomOf(invite));
  }
  return log;
}

function clientOf({ routes }: SyncHub, invite: Invite): RelayClient {
  const [relay] = routes.online(invite);
  if (!relay) throw new RelayError('offline');
  return relay.client;
}
