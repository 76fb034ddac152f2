// What is to be looked at each second: who is gone, what never came, whether documents stay unequal, whom we do not reach.

import type { Dispose } from '../../../shared/base/disposer.ts';
import { MAX_DEVICES } from './connection-limit.ts';
import type { LinkManager } from './link-manager.ts';
import type { MeshProtocol } from './mesh-protocol.ts';
import type { Signaling } from './signaling.ts';
import type { Wire } from './wire.ts';

export interface MaintenanceOptions {
  readonly links: LinkManager;
  readonly signaling: Signaling;
  readonly onTick: () => void;
}

const TICK_MS = 1_000;
/** Between two announces while somebody is not known at all, or only known through others. */
const UNKNOWN_MS = 10_000;
const INDIRECT_MS = 60_000;
/** A change that builds on what has not come by then: it went another way and is lost. */
const MISSING_MS = 2_000;
/** So long after all was asked for, what a change builds on was never there. */
const NEVER_MS = 20_000;

export function createMaintenance(
  protocol: MeshProtocol,
  { links, signaling, onTick }: MaintenanceOptions,
): Dispose {
  const { wires, roster, sync, validator, banList, presence, beats, catchUps, now } = protocol;
  let announcedAt = now();
  let jitter = Math.random();

  const announce = () => {
    const members = Math.max(0, ...signaling.relays().map((relay) => relay.members ?? 0)) - 1;
    const direct = [...wires].filter(({ open }) => open).length;
    const known = roster.guests.size;
    if (members <= direct || (members <= known && direct >= MAX_DEVICES)) return;
    const wait = (members > known ? UNKNOWN_MS : INDIRECT_MS) * (0.8 + 0.4 * jitter);
    if (now() - announcedAt < wait) return;
    announcedAt = now();
    jitter = Math.random();
    signaling.announce();
  };

  const checkDependencies = (wire: Wire) => {
    const { open, sync: state } = wire;
    if (!open) return;
    const waiting = validator.waitingFor(open.change);
    if (waiting === null) state.askedForDependencies = false;
    if (waiting === null || sync.isAnswering(wire) || state.arriving > 0) return;
    if (waiting <= (state.askedForDependencies ? NEVER_MS : MISSING_MS)) return;
    if (state.askedForDependencies) {
      state.askedForDependencies = false;
      validator.forget(open.change);
      banList.strike(open.hello, 'changes without ground');
    } else {
      state.askedForDependencies = true;
      validator.giveTime(open.change);
      sync.ask(wire);
    }
  };

  const isWaiting = (wire: Wire) => sync.isAnswering(wire) || wire.sync.wants || wire.sync.arriving > 0;

  const timer = setInterval(() => {
    beats.refresh();
    for (const { hello, doubted } of roster.expire()) {
      presence.remove(hello.client);
      if (doubted === null) continue;
      // The window was loaded again; what it left behind will not speak any more.
      const wire = [...wires].find(({ open }) => open?.hello.client === hello.client);
      if (wire) links.shut(wire, 'given-up', false);
    }
    sync.tick();
    for (const wire of [...wires]) checkDependencies(wire);
    catchUps.tick((change) => [...wires].some((wire) => wire.open?.change === change && isWaiting(wire)));
    links.thin();
    announce();
    onTick();
  }, TICK_MS);

  return () => clearInterval(timer);
}
