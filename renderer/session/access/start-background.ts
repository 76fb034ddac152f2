// Starts background sync once there is something to sync, and keeps the host told whether anything is unsent.

import { createDisposer, type Dispose } from '../../../shared/base/disposer.ts';
import { isLoopback } from '../../platform/relay-places.ts';
import { SECRETS } from '../../storage/keys/vault.ts';
import { unsentIn } from '../library/rooms/room-memory.ts';
import { type SharedMeeting, watchSharedMeetings } from '../library/rooms/shared-meetings.ts';
import type { Me, Services } from '../services.tsx';
import type { Secrets } from './access-jobs.ts';
import type { BackgroundSync } from './background-sync.ts';
import type { RelayService } from './relay-service.ts';
import { canExtendSeries } from './series-link.ts';
import type { StandIns } from './stand-ins/stand-ins.ts';

export function startBackgroundSync(
  { library, host, now }: Pick<Services, 'library' | 'host' | 'now'>,
  relays: RelayService,
  me: () => Me,
): Dispose {
  const off = createDisposer();
  let meetings: readonly SharedMeeting[] = [];
  let deleted: readonly SharedMeeting[] = [];
  let secrets: Secrets = new Map();
  let background: BackgroundSync | null = null;
  let standIns: StandIns | null = null;
  let loading: Promise<void> | null = null;
  let retryNow = (): void => {};
  let warns = false;

  async function load(): Promise<void> {
    const [hub, { createBackgroundSync }] = await Promise.all([relays.hub(), import('./background-sync.ts')]);
    standIns =
      host.lan && (await import('./stand-ins/stand-ins.ts')).startStandIns({ hub, me, now }, host.lan);
    if (standIns) off.add(standIns.stop);
    background = createBackgroundSync({ hub, me, now });
    retryNow = hub.pool.retryNow;
  }

  function update(): void {
    const links = new Set(meetings.flatMap(({ id, room }) => (canExtendSeries(room) ? id : [])));
    if (meetings.some((meeting) => isAtRisk(meeting, links)) !== warns) {
      warns = !warns;
      host.setUnsent(warns);
    }
    const open = new Set(relays.claimed.getState().map(({ id }) => id));
    standIns?.update(meetings, open);
    background?.update(meetings, open, secrets, deleted);
    if (loading || (secrets.size === 0 && !meetings.some(({ room }) => room))) return;
    loading = load().then(update, (error: unknown) => {
      console.warn('Background sync could not start', error);
      loading = null;
    });
  }

  function show(all: readonly SharedMeeting[], gone: readonly SharedMeeting[]): void {
    [meetings, deleted] = [all, gone];
    update();
  }

  off.add(() => {
    secrets = new Map();
    show([], []);
  });
  off.add(
    library.settings.watchAll(SECRETS, (all) => {
      secrets = all;
      update();
    }),
  );
  off.add(watchSharedMeetings(library, show));
  off.add(relays.claimed.subscribe(update));
  off.add(host.onResumed(() => (background ? retryNow() : update())));
  return off.dispose;
}

/** Nobody on another computer waits for a meeting that is shared only on this one. */
function isAtRisk(meeting: SharedMeeting, links: ReadonlySet<string>): boolean {
  if (!meeting.room) return links.has(meeting.follows ?? '');
  return unsentIn(meeting) > 0 && !meeting.room.invite.relays.every(isLoopback);
}
