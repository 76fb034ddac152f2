// Reconciles the meetings that have closed items and are not open in this window, whenever they or their rooms have changed.

import { createDisposer, type Dispose } from '../../../shared/base/disposer.ts';
import { digestOf } from '../../../shared/doc/closed/closed-items.ts';
import {
  closedIn,
  type Session,
  type Signed,
  sessionsIn,
  twinsOf,
} from '../../../shared/domain/closed/entries.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { MeetingSummary } from '../../storage/lists/meeting-summary.ts';
import type { RoomMemory } from '../library/rooms/room-memory.ts';
import { type ClosedServices, inTurn, storedHolder } from './holder.ts';

/** What a reconciliation depends on in a meeting's sharing state. */
export function roomStamp({ room, wantedFiles, confirmedAt }: RoomMemory): string {
  const { invite, members, standIns, offline, ended, logRelay } = room ?? {};
  const keys = [invite?.secret, invite?.series?.secret].map((key) => key?.join());
  return digestOf([
    keys,
    invite?.relays,
    members,
    standIns,
    offline,
    ended,
    logRelay,
    wantedFiles,
    !confirmedAt,
  ]);
}

/** Changes when text may have arrived in a reopened session, or in a duplicate session whose text moves to the first one. */
export function twinStamp(sessions: readonly Session[], meetings: readonly MeetingSummary[]): string {
  const twins = sessions.filter((each) => each.isReopened || twinsOf(each, sessions)[0] !== each);
  return twins.map(({ session }) => meetings.find(({ id }) => id === session)?.updatedAt).join();
}

export function keepClosedSessions(services: ClosedServices): Dispose {
  const { library, relays } = services;
  const off = createDisposer();
  let meetings: readonly MeetingSummary[] = [];
  let rooms: ReadonlyMap<string, RoomMemory> = new Map();
  let entries: ReadonlyMap<string, readonly Signed[]> = new Map();
  const parsed = new WeakMap<readonly Signed[], readonly Session[]>();
  /** A reconciliation that failed is repeated at the next change or start. */
  const tried = new Map<string, string>();
  let [isOn, isWorking] = [true, false];

  function sessionsOf(id: MeetingId): readonly Session[] {
    const accepted = entries.get(id);
    if (accepted && !parsed.has(accepted)) parsed.set(accepted, closedIn(sessionsIn(accepted), id));
    return (accepted && parsed.get(accepted)) ?? [];
  }

  /** `null` for a meeting that needs no reconciliation. */
  function stampOf(summary: MeetingSummary): string | null {
    const { id, seriesId = id, mergedFrom: series = seriesId, firstDay, kind, deletedAt, waiting } = summary;
    const mayInherit = !kind && sessionsOf(series).some(({ since }) => (firstDay ?? '') >= since);
    if (!(summary.hasClosed || entries.has(id) || mayInherit) || deletedAt !== null || waiting) return null;
    if (relays?.claimed.getState().some((each) => each.id === id)) return null;
    const memory = rooms.get(id);
    const counts = [id, series].map((each) => entries.get(each)?.length);
    return [
      summary.updatedAt,
      counts,
      twinStamp(sessionsOf(id), meetings),
      memory && roomStamp(memory),
    ].join();
  }

  async function work(): Promise<void> {
    if (isWorking) return;
    isWorking = true;
    while (isOn) {
      const due = meetings.find((each) => ![null, tried.get(each.id)].includes(stampOf(each)));
      const stamp = due && stampOf(due);
      if (!due || !stamp) break;
      tried.set(due.id, stamp);
      await inTurn(library, async () => {
        const key = `closed.visited.${due.id}` as const;
        if (!isOn || (await library.settings.get(key)) === stamp) return;
        await (await import('./commands.ts')).reconcile(services, storedHolder(services, due.id));
        await library.settings.put(key, stamp);
      }).catch((error: unknown) => isOn && console.warn('A closed session could not be updated', error));
    }
    isWorking = false;
  }

  off.add(() => {
    isOn = false;
  });
  off.add(
    library.watch((all) => {
      meetings = all;
      void work();
    }),
  );
  off.add(
    library.settings.watchAll('room:', (all) => {
      rooms = all;
      void work();
    }),
  );
  off.add(
    library.settings.watchAll('closed.entries.', (all) => {
      entries = all;
      void work();
    }),
  );
  if (relays) off.add(relays.claimed.subscribe(() => void work()));
  return off.dispose;
}
