// Background sync of one meeting that is not open, with one relay. While nothing happens this is a subscription and no more:
// the document is loaded only when the relay has news or the local log has grown.

import type { Dispose } from '../../../shared/base/disposer.ts';
import { decode, encode } from '../../../shared/relay/codec.ts';
import { decrypt, encrypt } from '../../sync/relay/cipher.ts';
import { relayKeysOf } from '../../sync/relay/keys.ts';
import { EPHEMERAL, type Ephemeral } from '../../sync/relay/payloads.ts';
import type { OnlineRelay } from '../../sync/relay/relay-pool.ts';
import { unsentIn } from '../library/rooms/room-memory.ts';
import { readMemory } from '../library/rooms/shared-meetings.ts';
import type { Room } from '../sync-types.ts';
import { type BackgroundContext, runPass } from './background-pass.ts';
import { type Checkpoint, loadCheckpoint } from './checkpoints.ts';
import { confirmStoredMeeting, keepCopies, savedElsewhere, writeReceipt } from './receipts.ts';
import { covers, createGossip, withNotice } from './refusal-gossip.ts';
import { pendingRotation } from './stored-rotations.ts';

export interface MeetingWatcher {
  /** The meeting may have been changed locally. */
  recheck(): void;
  readonly stop: Dispose;
}

export interface Job {
  readonly relays: readonly string[];
  /** The meeting or series on whose stand-ins the job runs too. */
  readonly scope?: string;
  /** When this changes, the job's watchers look again. */
  readonly revision: string;
  watch(relay: OnlineRelay): MeetingWatcher;
}

/** Resolves when it is the caller's turn, with the function that ends the turn. */
export type Semaphore = () => Promise<Dispose>;

const RETRY_MS = 60_000;

export function watchStoredMeeting(
  context: BackgroundContext,
  room: Room,
  relay: OnlineRelay,
  acquire: Semaphore,
): MeetingWatcher {
  const { hub } = context;
  const stopping = new AbortController();
  const { signal } = stopping;
  let recheck = (): void => {};

  async function hasUnsent({ through, files }: Checkpoint): Promise<boolean> {
    const { meeting, writeKey } = room.invite;
    if (writeKey) return false;
    if ((await hub.library.logEnd(meeting)) > through) return true;
    return unsentIn(await readMemory(hub.library, meeting)) > 0 && (!files || hub.isOtherDisk(relay));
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

  function untilWork(checkpoint: Checkpoint): Promise<void> {
    return sleep((wake) => {
      const { room: id, signer, policy, contentKey, canWrite } = relayKeysOf(room.invite);
      const { meeting } = room.invite;
      const { device } = context.me();
      let needsReceipt = false;
      const send = (message: Ephemeral, to?: string): void =>
        subscription.sendEphemeral(encrypt(contentKey, 'ephemeral', encode(EPHEMERAL, message)), to);
      const { settings } = hub.library;
      const gossip = createGossip({
        known: () => (canWrite ? settings.get(`refused:${meeting}`) : []),
        keep: (notice) => {
          if (!covers(checkpoint.coverage, notice))
            settings.update(`refused:${meeting}`, (all) => withNotice(all, notice)).catch(console.warn);
        },
        send,
      });
      const sendReceipt = async (to?: string): Promise<void> =>
        send(await writeReceipt(hub.library, meeting, device, checkpoint), to);
      const check = async (): Promise<void> => {
        if (await hasUnsent(checkpoint)) return wake();
        needsReceipt = unsentIn(await readMemory(hub.library, meeting)) > 0;
        if (needsReceipt) send({ type: 'receiptRequest' });
      };
      const receive = async (message: Ephemeral, peer: string): Promise<void> => {
        hub.guests.hear(message, { storeId: relay.info.storeId, meeting, peer }, device);
        if (message.type === 'receiptRequest') return sendReceipt(peer);
        if (!needsReceipt || savedElsewhere(message, device) < checkpoint.cursor.seq) return;
        if (message.type === 'receipt')
          await keepCopies(hub.library, meeting, message, checkpoint.files ?? []);
        await confirmStoredMeeting(hub.library, meeting, checkpoint);
      };
      recheck = () => void check().catch(console.warn);
      const subscription = relay.client.subscribe({
        room: id,
        signer,
        policy,
        cursor: checkpoint.cursor,
        onRecords: wake,
        onPolicy: wake,
        onReset: wake,
        onPeerLeft: (peer) => {
          gossip.left(peer);
          hub.guests.left({ storeId: relay.info.storeId, meeting, peer });
        },
        onLive: () => {
          gossip.tellSoon();
          Promise.all([check(), sendReceipt()]).catch(console.warn);
        },
        onEphemeral: (body, { peer, role }) => {
          const plain = decrypt(contentKey, 'ephemeral', body);
          const message = plain && decode(EPHEMERAL, plain);
          if (!message) return;
          gossip.hear(message, peer, role);
          receive(message, peer).catch(console.warn);
        },
      });
      recheck();
      return () => {
        gossip.stop();
        subscription.close();
      };
    });
  }

  async function round(): Promise<boolean> {
    const checkpoint = await loadCheckpoint(hub.library, room, relay);
    if (checkpoint && !pendingRotation(room)) await untilWork(checkpoint);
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
