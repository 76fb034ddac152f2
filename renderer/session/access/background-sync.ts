// Keeps a watcher running for every shared meeting that is not open in this window, one for every shared series, and the jobs of access-jobs.ts.

import { bytesToHex } from '@noble/hashes/utils.js';
import type { Dispose } from '../../../shared/base/disposer.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { usesStandIns } from '../../../shared/invite/stand-in.ts';
import { unsentIn } from '../library/rooms/room-memory.ts';
import type { SharedMeeting } from '../library/rooms/shared-meetings.ts';
import { accessJobs, type Secrets } from './access-jobs.ts';
import type { BackgroundContext } from './background-pass.ts';
import { createSemaphore, priorityOf } from './download-order.ts';
import { type Job, type MeetingWatcher, watchStoredMeeting } from './meeting-watcher.ts';
import { roomOf } from './series-keys.ts';
import { type SharedSeries, watchSeries } from './series-sync.ts';
import { watchOffer } from './share-series.ts';
import { rekeyLater } from './stand-ins/retire-keys.ts';
import { keepRunning } from './stand-ins/routes.ts';

export interface BackgroundSync {
  update(
    meetings: readonly SharedMeeting[],
    open: ReadonlySet<MeetingId>,
    secrets: Secrets,
    deleted: readonly SharedMeeting[],
  ): void;
}

interface RunningJob {
  revision: string;
  readonly watchers: Set<MeetingWatcher>;
  readonly stop: Dispose;
}

/** Meetings that load and catch up at the same time. */
const CONCURRENCY = 2;

export function createBackgroundSync(context: BackgroundContext): BackgroundSync {
  const running = new Map<string, RunningJob>();
  const acquire = createSemaphore(CONCURRENCY);
  const rekey = keepRunning((id) => rekeyLater(context.hub, id as MeetingId));
  let current: readonly SharedMeeting[] = [];

  function plan(
    open: ReadonlySet<MeetingId>,
    secrets: Secrets,
    deleted: readonly SharedMeeting[],
  ): ReadonlyMap<string, Job> {
    // Sorted: the order of the list changes with every meeting that arrives.
    const keyChanges = current
      .map(({ id, room, follows }) =>
        [
          id,
          room?.invite.secret,
          room?.invite.series?.secret,
          room?.ended,
          room?.toGrant,
          room?.invite.relays,
          follows,
        ].join(),
      )
      .sort()
      .join();
    const jobs = accessJobs(context, [...current, ...deleted], secrets, keyChanges);
    // A meeting whose sharing has ended does not learn of a move to other relays.
    const followed = new Set(
      current.map(({ room }) => room && !room.ended && room.invite.series?.secret.join()),
    );
    for (const meeting of current.toSorted((a, b) => priorityOf(b) - priorityOf(a))) {
      const { id, room, summary } = meeting;
      if (!room || room.offline) continue;
      const { secret, relays, series } = room.invite;
      const { offered } = room;
      if (offered && !room.ended)
        jobs.set(`${id} ${bytesToHex(offered.secret)} ${relays}`, {
          relays,
          scope: id,
          revision: '',
          watch: (relay) =>
            watchLater(context.hub.inRoom(room), (hub) =>
              watchOffer({ ...context, hub }, room, offered, relay),
            ),
        });
      const mirrors: SharedSeries['mirrors'] = usesStandIns(room.invite) ? new Set() : undefined;
      if (series && !(room.ended && followed.has(series.secret.join())))
        jobs.set(`${bytesToHex(series.secret)} ${relays}`, {
          relays,
          scope: roomOf(series),
          revision: keyChanges,
          watch: (relay) =>
            watchLater(context.hub.inRoom(room), (hub) =>
              watchSeries({ ...context, hub }, { series, relays, mirrors, meetings: () => current }, relay),
            ),
        });
      if (room.ended || open.has(id)) continue;
      jobs.set(`${id} ${bytesToHex(secret)} ${room.joinedAt} ${relays} ${room.nextAccess?.secret}`, {
        relays,
        scope: id,
        revision: `${summary.updatedAt} ${unsentIn(meeting)}`,
        watch: (relay) => watchStoredMeeting(context, room, relay, () => acquire(priorityOf(meeting))),
      });
    }
    return jobs;
  }

  function start({ relays, scope = '', revision, watch }: Job): RunningJob {
    const watchers = new Set<MeetingWatcher>();
    const stop = context.hub.routes.use(scope, relays, (relay) => {
      const watcher = watch(relay);
      watchers.add(watcher);
      return () => {
        watchers.delete(watcher);
        watcher.stop();
      };
    });
    return { revision, watchers, stop };
  }

  return {
    update: (meetings, open, secrets, deleted) => {
      current = meetings;
      rekey(meetings.flatMap(({ id, room }) => (room?.nextAccess && !room.ended ? id : [])));
      const jobs = plan(open, secrets, deleted);
      for (const [name, { stop }] of running) if (!jobs.has(name) && running.delete(name)) stop();
      for (const [name, job] of jobs) {
        const known = running.get(name) ?? start(job);
        running.set(name, known);
        if (known.revision !== job.revision) for (const watcher of known.watchers) watcher.recheck();
        known.revision = job.revision;
      }
    },
  };
}

function watchLater<T>(needed: Promise<T>, watch: (value: T) => MeetingWatcher): MeetingWatcher {
  let watcher: MeetingWatcher | null = null;
  let stopped = false;
  needed.then((value) => {
    if (!stopped) watcher = watch(value);
  }, console.warn);
  return {
    recheck: () => watcher?.recheck(),
    stop: () => {
      stopped = true;
      watcher?.stop();
    },
  };
}
