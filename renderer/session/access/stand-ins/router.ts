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
import { createDialQueue } from './dial-queue.ts';
import { type RosterVisit, visitRoster } from './roster-visit.ts';
import { keepRunning } from './routes.ts';
import { isSmall } from './stand-in-list.ts';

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
  const queue = createDialQueue(reviewSoon);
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
      isHolder: address === own || [address, own ?? ''].every((each) => fixed.includes(each)),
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

  const devicesOn = (address: string): readonly string[] =>
    visits
      .get(address)
      ?.others()
      .map(({ device }) => device) ?? [];

  /** The relays that this device needs, the fixed ones first. */
  function choose(): readonly string[] {
    const known = [...knownRelays(room), ...(own ? [own] : [])];
    const [chosen, replaced] = [new Set<string>(), new Set<string>()];
    for (const address of [...fixed, ...known.sort()]) {
      if (replaced.has(address) && address !== own && !fixed.includes(address)) continue;
      chosen.add(address);
      for (const { replaces } of visits.get(address)?.others() ?? []) replaced.add(replaces);
    }
    return [...chosen];
  }

  /**
   * Calls a relay's users to this stand-in if they miss somebody who is on it, or on an earlier relay. Whoever is only on a
   * later one is left to its holder, or else everybody who went there would call all the others.
   */
  function announce(chosen: readonly string[]): void {
    const expected = new Set(devicesOn(own ?? ''));
    for (const address of chosen) {
      const here = new Set(devicesOn(address));
      for (const device of here) expected.add(device);
      visits.get(address)?.update(address !== own && expected.size > here.size);
    }
  }

  function review(): void {
    if (!isRunning) return;
    const chosen = choose();
    const dialled = queue.select({
      wanted: chosen.filter((address) => address !== own && !fixed.includes(address)),
      answering: visits,
      met: new Set(chosen.flatMap(devicesOn)).size,
      isSmall: isSmall(room),
    });
    connectTo(own && !fixed.includes(own) ? [own, ...dialled] : dialled);
    keepAlert(isOpen ? dialled : []);
    if (devicesOn(own ?? '').length > 0) routes.visited.add(invite.meeting);
    else routes.visited.delete(invite.meeting);
    announce(chosen);
  }

  const start = (withKey: SyncHub): void => {
    [hub, isRunning] = [withKey, true];
    off.add(pool.use(fixed, visit));
    review();
  };
  off.add(whenSettled(shared.inRoom(first), start, console.warn));

  return {
    update: (next, isOpenNow) => {
      if (isOpenNow && !isOpen) queue.retry();
      if (next !== room || isOpenNow !== isOpen) reviewSoon();
      [room, isOpen] = [next, isOpenNow];
    },
    stop: () => {
      isRunning = false;
      queue.stop();
      off.dispose();
      connectTo([]);
      keepAlert([]);
      routes.visited.delete(invite.meeting);
    },
  };
}
