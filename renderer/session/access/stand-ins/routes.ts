// The stand-ins through which each meeting and series syncs at the moment. router.ts chooses them.

import type { Dispose } from '../../../../shared/base/disposer.ts';
import type { Invite } from '../../../../shared/invite/invite.ts';
import { fixedRelays, usesStandIns } from '../../../../shared/invite/stand-in.ts';
import type { RoomId } from '../../../../shared/relay/protocol.ts';
import type { OnlineRelay, RelayPool } from '../../../sync/relay/relay-pool.ts';

/** A meeting's id, or the id of a series' room. */
export type Scope = string;

export interface Routes {
  /** The address of this computer's stand-in. */
  own: string | undefined;
  /** The meetings that another member syncs through this computer's stand-in. */
  readonly visited: Set<Scope>;
  /** Rooms that one relay has shown to be closed. Nothing more is written to them on the others. */
  readonly retired: Set<RoomId>;
  add(scope: Scope, address: string): Dispose;
  /** Like `RelayPool.use`, for the fixed ones among `relays` and the scope's stand-ins. */
  use(
    scope: Scope,
    relays: readonly string[],
    start: (relay: OnlineRelay) => Dispose,
    urgent?: boolean,
  ): Dispose;
  /** The fixed relays first, then this computer's stand-in, then the others. */
  online(invite: Invite): readonly OnlineRelay[];
}

interface Route {
  /** An address stands here once for each `add`. */
  readonly addresses: string[];
  readonly listeners: Set<() => void>;
}

export function createRoutes(pool: RelayPool): Routes {
  const byScope = new Map<Scope, Route>();

  function routeOf(scope: Scope): Route {
    const route = byScope.get(scope) ?? { addresses: [], listeners: new Set() };
    byScope.set(scope, route);
    return route;
  }

  const routes: Routes = {
    own: undefined,
    visited: new Set(),
    retired: new Set(),
    add: (scope, address) => {
      const { addresses, listeners } = routeOf(scope);
      addresses.push(address);
      for (const listener of listeners) listener();
      return () => {
        addresses.splice(addresses.indexOf(address), 1);
        for (const listener of listeners) listener();
      };
    },
    use: (scope, relays, start, urgent) => {
      const fixed = fixedRelays({ relays });
      const { addresses, listeners } = routeOf(scope);
      const keep = keepRunning((address) => pool.use([address], start));
      const follow = (): void => keep(addresses.filter((address) => !fixed.includes(address)));
      const stopFixed = pool.use(fixed, start, urgent);
      listeners.add(follow);
      follow();
      return () => {
        listeners.delete(follow);
        stopFixed();
        keep([]);
      };
    },
    online: (invite) => {
      const own = usesStandIns(invite) && routes.own ? [routes.own] : [];
      return pool.online([...fixedRelays(invite), ...own, ...routeOf(invite.meeting).addresses]);
    },
  };
  return routes;
}

/** Returns a function that starts a task for each key that is new, and stops those whose keys are gone. */
export function keepRunning(start: (key: string) => Dispose): (keys: Iterable<string>) => void {
  const running = new Map<string, Dispose>();
  return (keys) => {
    const wanted = new Set(keys);
    for (const [key, stop] of running) if (!wanted.has(key) && running.delete(key)) stop();
    for (const key of wanted) if (!running.has(key)) running.set(key, start(key));
  };
}
