// Tells devices that connect later which changes a relay has refused. Each device waits a random time, and leaves out what
// another has said meanwhile.

import type { Dispose } from '../../../shared/base/disposer.ts';
import type { Changes } from '../../sync/relay/coverage.ts';
import type { Ephemeral } from '../../sync/relay/payloads.ts';
import { isCurrent, type Notice } from './series-refusals.ts';

const MAX_NOTICES = 20;
/** A notice that comes back seems younger by the time that it was on its way. */
const ECHO_MS = 60_000;
const MAX_WAIT_MS = 3_000;
/** The waits are spread exponentially, so that few of this many members are early. */
const CROWD = 100;

export function covers(all: Changes, some: Changes): boolean {
  return (['runs', 'deletes'] as const).every((kind) =>
    some[kind].every(({ client, from, to }) =>
      all[kind].some((run) => run.client === client && run.from <= from && run.to >= to),
    ),
  );
}

/** Returns the same list if the notice says nothing new. */
export function withNotice(known: readonly Notice[], notice: Notice): readonly Notice[] {
  const replaces = (a: Notice, b: Notice): boolean =>
    a.isOwn === b.isOwn && a.at + ECHO_MS >= b.at && covers(a, b);
  if (known.some((each) => replaces(each, notice))) return known;
  return [...known.filter((each) => !replaces(notice, each)), notice].filter(isCurrent).slice(-MAX_NOTICES);
}

interface Gossip {
  /** Call it on subscribing: somebody may have come meanwhile. */
  tellSoon(): void;
  hear(message: Ephemeral, peer: string, role: string): void;
  left(peer: string): void;
  readonly stop: Dispose;
}

export function createGossip(options: {
  readonly known: () => readonly Notice[] | Promise<readonly Notice[]>;
  readonly keep: (notice: Notice) => void;
  readonly send: (message: Ephemeral) => void;
}): Gossip {
  /** The session that was last heard on each connection; '' where the meeting is not open. */
  const met = new Map<string, string>();
  let said: readonly Notice[] = [];
  let timer: ReturnType<typeof setTimeout> | undefined;
  let hasStopped = false;

  async function tell(): Promise<void> {
    timer = undefined;
    for (const notice of await options.known()) {
      if (hasStopped || !isCurrent(notice) || said.some((each) => covers(each, notice))) continue;
      const { runs, deletes, at } = notice;
      options.send({ type: 'refused', runs, deletes, age: Math.max(0, Date.now() - at) });
    }
  }

  function tellSoon(): void {
    said = [];
    const wait = (MAX_WAIT_MS * Math.log1p(Math.random() * CROWD)) / Math.log1p(CROWD);
    timer ??= setTimeout(() => tell().catch(console.warn), wait);
  }

  return {
    tellSoon,
    hear: (message, peer, role) => {
      if (message.type === 'refused') {
        if (role !== 'writer') return;
        const notice = { runs: message.runs, deletes: message.deletes, at: Date.now() - message.age };
        said = withNotice(said, notice);
        options.keep(notice);
        return;
      }
      const session = message.type === 'heartbeat' ? message.hello.session : (met.get(peer) ?? '');
      if (met.get(peer) === session) return;
      met.set(peer, session);
      tellSoon();
    },
    left: (peer) => void met.delete(peer),
    stop: () => {
      hasStopped = true;
      clearTimeout(timer);
    },
  };
}
