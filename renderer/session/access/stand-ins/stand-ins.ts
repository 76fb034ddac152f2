// The desktop app's part in meetings that are shared over the internet: keeps a router running for each, and tells this
// computer's stand-in which rooms to store.

import { throttle } from '../../../../shared/base/debounce.ts';
import { type Dispose, whenSettled } from '../../../../shared/base/disposer.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { type OwnAddresses, servedAt, usesStandIns } from '../../../../shared/invite/stand-in.ts';
import type { LanState } from '../../../../shared/ipc/contract.ts';
import type { LanHost } from '../../../platform/host.ts';
import { rosterKeysOf } from '../../../sync/relay/keys.ts';
import { listMeetings } from '../../library/read-library.ts';
import { readMemories, type SharedMeeting } from '../../library/rooms/shared-meetings.ts';
import type { Room } from '../../sync-types.ts';
import type { BackgroundContext } from '../background-pass.ts';
import { roomOf } from '../series-keys.ts';
import { type Router, routeMeeting } from './router.ts';
import { keepRunning } from './routes.ts';

export interface StandIns {
  update(meetings: readonly SharedMeeting[], open: ReadonlySet<MeetingId>): void;
  readonly stop: Dispose;
}

const ROTATION_WAIT_MS = 2_000;

export function startStandIns(
  context: BackgroundContext,
  lan: Pick<LanHost, 'state' | 'onChange'>,
): StandIns {
  const { library, pool, routes } = context.hub;
  const routers = new Map<string, Router>();
  let meetings: readonly SharedMeeting[] = [];
  let open: ReadonlySet<MeetingId> = new Set();
  let own: OwnAddresses | undefined;
  let revision = '';
  const admitSoon = throttle(() => void admit().catch(console.warn));
  const holdOwn = keepRunning((address) =>
    pool.use([address], () => {
      admitSoon();
      return admitSoon.cancel;
    }),
  );

  /** Reads the disk, because the live list of meetings is empty at first. */
  async function admit(): Promise<void> {
    const [relay] = pool.online(routes.own ? [routes.own] : []);
    if (!relay) return;
    // A key rotation fills rooms that no meeting has yet.
    if ((await library.settings.get('secret:access-changes')).length > 0)
      return admitSoon.after(ROTATION_WAIT_MS);
    const [memories, summaries] = await Promise.all([readMemories(library), listMeetings(library)]);
    const rooms = summaries.flatMap(({ id, deletedAt }) => {
      const room = memories.get(id)?.room;
      if (!room || room.ended || deletedAt !== null || servedAt(room.invite, own) !== relay.address)
        return [];
      const others = [room.invite.series, room.offered].flatMap((access) => (access ? roomOf(access) : []));
      return [roomOf(room.invite), rosterKeysOf(room.invite).room, ...others];
    });
    relay.client.keepOnly([...new Set(rooms)]);
  }

  function reconcile(): void {
    const wanted = new Map<string, Room>();
    for (const { id, room } of own ? meetings : []) {
      if (!room || room.ended || !usesStandIns(room.invite)) continue;
      const { secret, series, relays } = room.invite;
      wanted.set([id, secret, series?.secret, relays, room.offline, servedAt(room.invite, own)].join(), room);
    }
    for (const [name, { stop }] of routers) if (!wanted.has(name) && routers.delete(name)) stop();
    for (const [name, room] of wanted) {
      if (room.offline) continue;
      const router = routers.get(name) ?? routeMeeting(context, room, servedAt(room.invite, own));
      routers.set(name, router);
      router.update(room, open.has(room.invite.meeting));
    }
    const names = [...wanted.keys()].sort().join();
    if (names !== revision) admitSoon();
    revision = names;
  }

  function follow({ peer }: Pick<LanState, 'peer'>): void {
    own = peer;
    routes.own = own?.standIn;
    holdOwn(routes.own ? [routes.own] : []);
    reconcile();
  }

  const stops = [lan.onChange(follow), whenSettled(lan.state(), follow, console.warn)];
  return {
    update: (...next) => {
      [meetings, open] = next;
      reconcile();
    },
    stop: () => {
      for (const stop of stops) stop();
      follow({});
    },
  };
}
