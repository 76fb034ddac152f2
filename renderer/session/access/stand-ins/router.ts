// Chooses the stand-ins that one meeting syncs through. A device always uses the fixed relays and its own stand-in. It goes
// through the others in the order of their addresses, and skips each whose holder it meets on an earlier relay. So any two
// editors who can reach each other share a relay, and a group in which all can reach all shares just one.

import { throttle } from '../../../../shared/base/debounce.ts';
import { createDisposer, type Dispose, whenSettled } from '../../../../shared/base/disposer.ts';
import { fixedRelays } from '../../../../shared/invite/stand-in.ts';
import type { OnlineRelay } from '../../../sync/relay/relay-pool.ts';
import { knownRelays } from '../../library/rooms/room-memory.ts';
import type { Room } from '../../sync-types.ts';
import type { BackgroundContext } from '../background-pass.ts';
import { roomOf } from '../series-keys.ts';
import type { SyncHub } from '../sync-hub.ts';
import { type RosterVisit, visitRoster } from './roster-visit.ts';
import { keepRunning } from './routes.ts';

export interface Router {
  update(room: Room, isOpen: boolean): void;
  readonly stop: Dispose;
}

/** A stand-in gets no content for this long after it answers, in case its holder turns up on an earlier relay. */
const SETTLE_MS = 1_000;

/** `own` is the address at which this computer serves the meeting. The room's keys and relays must stay the same. */
export function routeMeeting(
  { hub: shared, me }: BackgroundContext,
  first: Room,
  own: string | undefined,
): Router {
  const { pool, routes } = shared;
  const { invite } = first;
  const fixed = fixedRelays(invite);
  const scopes = invite.series ? [invite.meeting, roomOf(invite.series)] : [invite.meeting];
  const visits = new Map<string, RosterVisit>();
  const off = createDisposer();
  const reviewSoon = throttle(review);
  const connectTo = keepRunning((address) => pool.use([address], visit));
  const keepAlert = keepRunning((address) => pool.use([address], () => () => {}, true));
  let [hub, room, isOpen, isRunning] = [shared, first, false, false];

  function visit({ address, client }: OnlineRelay): Dispose {
    const setScopes = keepRunning((scope) => routes.add(scope, address));
    const offerLater = throttle(() => setScopes(scopes), address === own ? 0 : SETTLE_MS);
    const onUsable = (isUsable: boolean): void => {
      if (isUsable && !fixed.includes(address)) return void offerLater();
      offerLater.cancel();
      setScopes([]);
    };
    const roster = visitRoster(hub, client, {
      room: () => room,
      device: me().device,
      own: own ? { key: hub.device.id, address: own } : undefined,
      onUsable,
      onChange: reviewSoon,
    });
    visits.set(address, roster);
    return () => {
      visits.delete(address);
      roster.close();
      onUsable(false);
      reviewSoon();
    };
  }

  function choose(): readonly string[] {
    const known = [...knownRelays(room), ...(own ? [own] : [])];
    const chosen = new Set(fixed);
    const isReplaced = (address: string): boolean =>
      [...chosen].some((earlier) =>
        visits
          .get(earlier)
          ?.others()
          .some(({ replaces }) => replaces === address),
      );
    for (const address of known.sort()) if (address === own || !isReplaced(address)) chosen.add(address);
    return [...chosen].filter((address) => !fixed.includes(address));
  }

  function review(): void {
    if (!isRunning) return;
    const chosen = choose();
    connectTo(chosen);
    keepAlert(isOpen ? chosen.filter((address) => address !== own) : []);
    if (visits.get(own ?? '')?.others().length) routes.visited.add(invite.meeting);
    else routes.visited.delete(invite.meeting);
    const met = [...visits.values()].flatMap((roster) => roster.others());
    for (const roster of visits.values()) {
      // If somebody is missing on that relay, its users come to this stand-in too, and see that member there.
      const hasAll = met.every(({ device }) => roster.others().some((other) => other.device === device));
      roster.update((hasAll && own) || '');
    }
  }

  const start = (withKey: SyncHub): void => {
    [hub, isRunning] = [withKey, true];
    off.add(pool.use(fixed, visit));
    review();
  };
  off.add(whenSettled(shared.inRoom(first), start, console.warn));

  return {
    update: (next, isOpenNow) => {
      if (next !== room || isOpenNow !== isOpen) reviewSoon();
      [room, isOpen] = [next, isOpenNow];
    },
    stop: () => {
      isRunning = false;
      off.dispose();
      connectTo([]);
      keepAlert([]);
      routes.visited.delete(invite.meeting);
    },
  };
}
