// Follows the log of a shared series on one relay: joins the meetings that it lists, lists those planned here, and sends
// its keys to the members whom the owner brings along.

import { debounce } from '../../../shared/base/debounce.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { type RoomAccess, roleOf } from '../../../shared/invite/invite.ts';
import { ownerSigner, relayKeysOf } from '../../sync/relay/keys.ts';
import { type Member, mergeMembers, writeGrants, writeMemberRecord } from '../../sync/relay/records.ts';
import type { OnlineRelay } from '../../sync/relay/relay-pool.ts';
import { orThrow, post } from '../../sync/relay/room-admin.ts';
import { openRoomLog } from '../../sync/relay/room-log.ts';
import { accessForMeeting, hasSeriesOwner, writeSeriesEntry } from '../../sync/relay/series-entry.ts';
import { addToSeriesLog, emptySeriesLog, validEntries, writeRanks } from '../../sync/relay/series-log.ts';
import { cleanName } from '../identity.ts';
import type { RoomMemory } from '../library/rooms/room-memory.ts';
import { readMemories, type SharedMeeting, updateRoom } from '../library/rooms/shared-meetings.ts';
import type { Room } from '../sync-types.ts';
import type { BackgroundContext } from './background-pass.ts';
import { priorityOf } from './download-order.ts';
import { joinListed } from './join-listed.ts';
import type { MeetingWatcher } from './meeting-watcher.ts';
import { withLatestKeys } from './personal/follow-loss.ts';
import { isInSeries, replaceSeries, roomOf } from './series-keys.ts';
import { seriesMembersKey } from './series-members.ts';
import { followSeriesMove } from './series-move.ts';

export interface SharedSeries {
  readonly series: RoomAccess;
  readonly relays: readonly string[];
  readonly meetings: () => readonly SharedMeeting[];
}

type Memories = ReadonlyMap<MeetingId, RoomMemory>;

const RETRY_MS = 15_000;

export function watchSeries(
  context: BackgroundContext,
  { series, relays, meetings }: SharedSeries,
  { client }: OnlineRelay,
): MeetingWatcher {
  const { hub, me } = context;
  const { library, device } = hub;
  const keys = relayKeysOf(series);
  const role = roleOf(series);
  const isOwner = ownerSigner(series, { ...device, lost: [] }) !== null;
  const log = openRoomLog({ client, keys, device }, null);
  let known = emptySeriesLog();
  let membersKept = -1;
  let working: Promise<void> = Promise.resolve();
  let isQueued = false;
  const retry = debounce(recheck, RETRY_MS);

  async function register(): Promise<void> {
    const { user, name } = me();
    if (!known.members.some((member) => member.key === device.id && member.role === role))
      await orThrow(log.append(writeMemberRecord(keys, device, { key: device.id, user, name, role })));
    if (known.members.length === membersKept) return;
    const listed = [...known.members];
    const kept = await keepMembers();
    // After a hand-over or a restore the log lacks those who are away.
    for (const member of isOwner ? kept : [])
      if (!listed.some(({ key }) => key === member.key))
        await orThrow(log.append(writeMemberRecord(keys, device, member)));
    membersKept = listed.length;
  }

  function keepMembers(): Promise<readonly Member[]> {
    const members = known.members.map((member) => ({ ...member, name: cleanName(member.name) }));
    return library.settings.update(seriesMembersKey(series), (kept) => mergeMembers([...kept, ...members]));
  }

  /** The keys under which the log is still to list a meeting. */
  function toList(meeting: MeetingId, all: Memories): RoomAccess | null {
    const { room, follows } = all.get(meeting) ?? {};
    const listed = validEntries(known, meeting).map(({ access }) => roomOf(access));
    const gone = known.withdrawn.get(meeting);
    if (gone && !isOwner) return null;
    if (room) return mayList(room) && ![gone, ...listed].includes(roomOf(room.invite)) ? room.invite : null;
    const isPlanned = follows && isInSeries(all.get(follows)?.room, series) && listed.length === 0;
    return isPlanned ? accessForMeeting(series, meeting) : null;
  }

  /** Rotated keys are listed by the owner alone, who cannot be kept unaware that the series was rotated too. */
  function mayList(room: Room): boolean {
    if (!isInSeries(room, series) || room.ended || room.invite.writeKey) return false;
    return hasSeriesOwner(series, room.invite) && (!room.seals?.length || isOwner);
  }

  async function listOwn(all: Memories): Promise<void> {
    const due = meetings()
      .filter(({ id }) => toList(id, all))
      .sort((a, b) => priorityOf(b) - priorityOf(a));
    const ranks = due
      .filter(({ summary }) => !summary.waiting)
      .map((each) => [each.id, priorityOf(each)] as const);
    if (ranks.length > 0) await orThrow(log.append(writeRanks(series, ranks)));
    for (const { id: meeting, summary } of due) {
      const access = toList(meeting, all);
      if (access)
        await orThrow(log.append(writeSeriesEntry(series, { meeting, title: summary.title, access })));
    }
  }

  /** They are listed in the series first, so that they keep it if its links are reset before they return. */
  async function grant({ invite, toGrant = [], members = [] }: Room): Promise<void> {
    const due = members.filter(({ key }) => toGrant.includes(key));
    for (const member of due) await orThrow(log.append(writeMemberRecord(keys, device, member)));
    const target = { client, device, keys: relayKeysOf(invite) };
    await post(target, writeGrants(target.keys, device, series, due));
    await updateRoom(library, invite, (room) => ({
      toGrant: room.toGrant?.filter((key) => !toGrant.includes(key)),
    }));
  }

  async function reconcile(): Promise<void> {
    isQueued = false;
    if (log.live && known.move) await followSeriesMove(library, series, known.move);
    if (log.live) await register();
    if (log.live) await joinListed(context, { series, relays, log: known, isLive: () => log.live });
    if (!log.live || !keys.canWrite) return;
    const all = await readMemories(library);
    await listOwn(all);
    for (const { room } of isOwner ? all.values() : [])
      if (room?.toGrant?.length && !room.ended && isInSeries(room, series)) await grant(room);
  }

  function recheck(): void {
    if (isQueued) return;
    isQueued = true;
    retry.cancel();
    working = working.then(reconcile).catch((error: unknown) => {
      if (!log.live) return;
      console.warn('A shared series could not be synced', error);
      retry();
    });
  }

  log.listen({
    onReset: () => {
      known = emptySeriesLog();
      membersKept = -1;
    },
    onEntries: (more) => {
      addToSeriesLog(known, series, more);
      recheck();
    },
    onLive: recheck,
    onEnd: (end) => {
      working = working
        .then(keepMembers)
        .then(() => withLatestKeys(hub, end))
        .then((latest) => replaceSeries(hub, series, latest.kind === 'rotated' ? latest : null))
        .catch(console.warn);
    },
  });

  return {
    recheck,
    stop: () => {
      retry.cancel();
      log.close();
    },
  };
}
