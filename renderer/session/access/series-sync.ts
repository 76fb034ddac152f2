// Follows the log of a shared series on one relay: joins the meetings that it lists, and lists those planned here.

import { purgeDeletedText } from '../../../shared/doc/purge.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { type RoomAccess, roleOf, withSeries } from '../../../shared/invite/invite.ts';
import type { Policy } from '../../../shared/relay/protocol.ts';
import { ownerSigner, relayKeysOf } from '../../sync/relay/keys.ts';
import { type LogEntry, writeMemberRecord } from '../../sync/relay/records.ts';
import type { OnlineRelay } from '../../sync/relay/relay-pool.ts';
import { orThrow } from '../../sync/relay/room-admin.ts';
import { openRoomLog } from '../../sync/relay/room-log.ts';
import {
  accessForMeeting,
  hasSeriesOwner,
  readSeriesEntries,
  type SeriesEntry,
  writeSeriesEntry,
} from '../../sync/relay/series-entry.ts';
import { type RoomMemory, readRoomMemory } from '../library/rooms/room-memory.ts';
import { readMemories, type SharedMeeting, updateMemory } from '../library/rooms/shared-meetings.ts';
import type { Room } from '../sync-types.ts';
import type { BackgroundContext } from './background-pass.ts';
import type { MeetingWatcher } from './meeting-watcher.ts';
import { withSeal } from './membership.ts';
import { TAKEN } from './series-link.ts';
import type { SyncHub } from './sync-hub.ts';
import { withInvite } from './with-invite.ts';

export interface SharedSeries {
  readonly series: RoomAccess;
  readonly relays: readonly string[];
  readonly meetings: () => readonly SharedMeeting[];
}

const RETRY_MS = 15_000;

const roomOf = (access: RoomAccess): string => relayKeysOf(access).room;
const asList = (kept: unknown): readonly unknown[] => (Array.isArray(kept) ? kept : []);

export function isInSeries(room: Room | null | undefined, series: RoomAccess): room is Room {
  const own = room?.invite.series;
  return own !== undefined && roomOf(own) === roomOf(series);
}

/** Gives the meetings of a series its new keys, or none. */
export async function replaceSeries(
  { library }: SyncHub,
  old: RoomAccess,
  next: RoomAccess | undefined,
  seal?: Policy,
): Promise<void> {
  for (const [id, memory] of await readMemories(library)) {
    if (!isInSeries(memory.room, old)) continue;
    await updateMemory(library, id, ({ room }) =>
      isInSeries(room, old)
        ? {
            room: {
              ...room,
              invite: withSeries(room.invite, next),
              ...(seal && { seriesSeals: withSeal(room.seriesSeals, seal) }),
            },
          }
        : {},
    );
  }
}

/** Text deleted while a meeting was private must not travel with it. False when that could not be ensured. */
async function purgeStored(library: SyncHub['library'], id: MeetingId): Promise<boolean> {
  const opened = await library.open(id);
  if (!opened.ok) return false;
  try {
    purgeDeletedText(opened.value.doc);
    return (await opened.value.settled()).state !== 'failed';
  } finally {
    await opened.value.close();
  }
}

export function watchSeries(
  { hub, me, now }: BackgroundContext,
  { series, relays, meetings }: SharedSeries,
  { client }: OnlineRelay,
): MeetingWatcher {
  const { library, device } = hub;
  const keys = relayKeysOf(series);
  const role = roleOf(series);
  const log = openRoomLog({ client, keys, device }, null);
  let entries: LogEntry[] = [];
  let working: Promise<void> = Promise.resolve();
  let retry: ReturnType<typeof setTimeout> | undefined;

  async function register(): Promise<void> {
    const members = entries.flatMap((entry) => (entry.type === 'member' ? [entry.member] : []));
    if (members.some((member) => member.key === device.id && member.role === role)) return;
    const { user, name } = me();
    await orThrow(log.append(writeMemberRecord(keys, device, { key: device.id, user, name, role })));
  }

  /** An entry names any id it likes, so it must never pull a private or separately shared meeting into the series. */
  async function mayJoin(
    { meeting, access }: SeriesEntry,
    all: ReadonlyMap<MeetingId, RoomMemory>,
    isKnown: boolean,
  ): Promise<boolean> {
    const { room, follows } = all.get(meeting) ?? {};
    if (room)
      return isInSeries(room, series) && (roomOf(room.invite) === roomOf(access) || room.ended !== undefined);
    if (follows) return isInSeries(all.get(follows)?.room, series);
    return !isKnown && (await library.logEnd(meeting)) === 0;
  }

  async function joinListed(): Promise<void> {
    const taken = new Set(asList(await library.settings.get(TAKEN)));
    const all = await readMemories(library);
    const joined = new Set<MeetingId>();
    for (const entry of readSeriesEntries(series, entries).toReversed()) {
      const { meeting, title, access } = entry;
      const name = `${keys.room} ${roomOf(access)} ${role}`;
      if (joined.has(meeting) || taken.has(name) || !(await mayJoin(entry, all, taken.has(meeting))))
        continue;
      if (all.get(meeting)?.follows && !(await purgeStored(library, meeting))) continue;
      const enter = (memory: RoomMemory, had: boolean): RoomMemory => {
        const invite = { ...access, meeting, title, relays: memory.room?.invite.relays ?? relays, series };
        const { room, ...rest } = withInvite(memory, invite, { had, now: now() });
        // Under the same key as in the series, so that removing this device from one removes it from all.
        return { ...rest, room: room && { self: device.id, ...room } };
      };
      // The user may have left it, or stopped sharing it, since `all` was read.
      const hasLeft = ({ room }: RoomMemory): boolean => !room && Boolean(all.get(meeting)?.room);
      if (all.has(meeting))
        await updateMemory(library, meeting, (memory) => (hasLeft(memory) ? {} : enter(memory, true)));
      else await library.join(meeting, title, (kept, had) => enter(readRoomMemory(kept, meeting), had));
      joined.add(meeting);
      await library.settings.update(TAKEN, (kept) => [...new Set([...asList(kept), name, meeting])]);
    }
  }

  async function listOwn(): Promise<void> {
    const all = await readMemories(library);
    const listed = readSeriesEntries(series, entries);
    for (const { id: meeting, summary } of meetings()) {
      const { room, follows } = all.get(meeting) ?? {};
      const known = listed.filter((entry) => entry.meeting === meeting).map(({ access }) => roomOf(access));
      const isPlanned = !room && follows && isInSeries(all.get(follows)?.room, series) && known.length === 0;
      const access = isPlanned ? accessForMeeting(series, meeting) : room && mayList(room) && room.invite;
      if (access && !known.includes(roomOf(access)))
        await orThrow(log.append(writeSeriesEntry(series, { meeting, title: summary.title, access })));
    }
  }

  /** Rotated keys are listed by the owner alone, who cannot be kept unaware that the series was rotated too. */
  function mayList(room: Room): boolean {
    if (!isInSeries(room, series) || room.ended || room.invite.writeKey) return false;
    if (!hasSeriesOwner(series, room.invite)) return false;
    return !room.seals?.length || ownerSigner(series, device) !== null;
  }

  async function reconcile(): Promise<void> {
    if (log.live) await register();
    if (log.live) await joinListed();
    if (log.live && keys.canWrite) await listOwn();
  }

  function recheck(): void {
    clearTimeout(retry);
    working = working.then(reconcile).catch((error: unknown) => {
      if (!log.live) return;
      console.warn('A shared series could not be synced', error);
      retry = setTimeout(recheck, RETRY_MS);
    });
  }

  log.listen({
    onReset: () => {
      entries = [];
    },
    onEntries: (more) => {
      entries.push(...more);
      recheck();
    },
    onLive: recheck,
    onEnd: (end) => {
      const rotated = end.kind === 'rotated' ? end : undefined;
      working = working
        .then(() => replaceSeries(hub, series, rotated?.next, rotated?.seal))
        .catch(console.warn);
    },
  });

  return {
    recheck,
    stop: () => {
      clearTimeout(retry);
      log.close();
    },
  };
}
