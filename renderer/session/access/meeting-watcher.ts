// Background sync of one closed meeting with one relay. While nothing happens this is a subscription and no more: the
// document is loaded only when the relay has news or the local log has grown.

import type { Dispose } from '../../../shared/base/disposer.ts';
import { relayKeysOf } from '../../sync/relay/keys.ts';
import type { OnlineRelay } from '../../sync/relay/relay-pool.ts';
import { unsentIn } from '../library/rooms/room-memory.ts';
import { readMemory } from '../library/rooms/shared-meetings.ts';
import type { Room } from '../sync-types.ts';
import { type BackgroundContext, runPass } from './background-pass.ts';
import { type Checkpoint, loadCheckpoint } from './checkpoints.ts';
import { pendingSeal } from './membership.ts';

export interface MeetingWatcher {
  /** The meeting may have been changed locally. */
  recheck(): void;
  readonly stop: Dispose;
}

/** Resolves when it is the caller's turn, with the function that ends the turn. */
export type Semaphore = () => Promise<Dispose>;

const RETRY_MS = 60_000;

export function watchClosedMeeting(
  context: BackgroundContext,
  room: Room,
  relay: OnlineRelay,
  acquire: Semaphore,
): MeetingWatcher {
  const { hub } = context;
  const stopping = new AbortController();
  const { signal } = stopping;
  let recheck = (): void => {};

  async function hasUnsent(through: number): Promise<boolean> {
    const { meeting, writeKey } = room.invite;
    if (writeKey) return false;
    if ((await hub.library.logEnd(meeting)) > through) return true;
    return unsentIn(await readMemory(hub.library, meeting)) > 0 && hub.isOtherDisk(relay);
  }

  /** Resolves when `start` wakes it or the watcher stops. */
  function sleep(start: (wake: () => void) => Dispose): Promise<void> {
    if (signal.aborted) return Promise.resolve();
    return new Promise((resolve) => {
      const wake = (): void => {
        signal.removeEventListener('abort', wake);
        cancel();
        resolve();
      };
      const cancel = start(wake);
      signal.addEventListener('abort', wake);
    });
  }

  function untilWork({ cursor, through }: Checkpoint): Promise<void> {
    return sleep((wake) => {
      const { room: id, signer, policy } = relayKeysOf(room.invite);
      recheck = () => void hasUnsent(through).then((isDue) => isDue && wake(), console.warn);
      recheck();
      return relay.client.subscribe({
        room: id,
        signer,
        policy,
        cursor,
        onRecords: wake,
        onPolicy: wake,
        onReset: wake,
      }).close;
    });
  }

  async function round(): Promise<boolean> {
    const checkpoint = await loadCheckpoint(hub.library, room, relay);
    if (checkpoint && !pendingSeal(room)) await untilWork(checkpoint);
    recheck = () => {};
    const release = await acquire();
    try {
      return signal.aborted || (await runPass(context, { room, relay, signal, onCaughtUp: release }));
    } finally {
      release();
    }
  }

  async function run(): Promise<void> {
    while (!signal.aborted) {
      if (await round().catch(console.warn)) continue;
      await sleep((wake) => {
        const timer = setTimeout(wake, RETRY_MS);
        return () => clearTimeout(timer);
      });
    }
  }

  void run();
  return { recheck: () => recheck(), stop: () => stopping.abort() };
}
