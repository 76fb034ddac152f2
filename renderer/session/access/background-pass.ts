// One round of background sync: loads a stored meeting, exchanges changes and small files with a relay until things are
// quiet, updates the library's lists, and unloads it again.

import { createStore } from 'zustand/vanilla';
import { createDisposer } from '../../../shared/base/disposer.ts';
import { isEmptyDocument } from '../../../shared/crdt/internals.ts';
import { checkDocument } from '../../../shared/doc/check-document.ts';
import { watchMeeting } from '../../../shared/doc/read-meeting.ts';
import type { Meeting } from '../../../shared/domain/meeting.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import type { StoredMeeting } from '../../storage/log/stored-meeting.ts';
import { createExchange } from '../../sync/blobs/exchange.ts';
import type { OnlineRelay } from '../../sync/relay/relay-pool.ts';
import { RelayChange } from '../../sync/validation/peer-change.ts';
import { followFiles } from '../library/files/files.ts';
import { keepLostValues } from '../library/rooms/lost-values.ts';
import { keepMemory } from '../library/rooms/memory-keeper.ts';
import { unsentIn } from '../library/rooms/room-memory.ts';
import { readMemory } from '../library/rooms/shared-meetings.ts';
import { createSummaryKeeper } from '../library/summary-keeper.ts';
import type { Me } from '../services.tsx';
import type { Room } from '../sync-types.ts';
import { type OpenReplica, openReplica } from './replica.ts';
import type { SyncHub } from './sync-hub.ts';
import { noteUnseenDeletions } from './unseen-deletions.ts';

export interface BackgroundContext {
  readonly hub: SyncHub;
  readonly me: () => Me;
  readonly now: () => Instant;
}

export interface Pass {
  readonly room: Room;
  readonly relay: OnlineRelay;
  readonly signal: AbortSignal;
  /** The expensive part is over: another meeting may load. */
  readonly onCaughtUp: () => void;
}

const POLL_MS = 250;
/** While others are typing the document stays loaded through their pauses. */
const QUIET_MS = { backlog: 750, live: 10_000 } as const;

/** False when something is left that trying again at once would not help. */
export async function runPass(context: BackgroundContext, pass: Pass): Promise<boolean> {
  const opened = await context.hub.library.open(pass.room.invite.meeting);
  if (!opened.ok) return false;
  try {
    return await exchange(context, pass, opened.value);
  } finally {
    await opened.value.close();
  }
}

async function exchange(
  { hub, me, now }: BackgroundContext,
  pass: Pass,
  stored: StoredMeeting,
): Promise<boolean> {
  const { id, doc } = stored;
  const memory = await readMemory(hub.library, id);
  const keeper = keepMemory(hub.library.settings, id);
  const summary = createSummaryKeeper(stored, doc, now);
  const mirror = watchMeeting(doc, (next) => meeting.setState(next, true));
  const meeting = createStore<Meeting>(() => mirror.current);
  const isEmpty = isEmptyDocument(doc);
  const quarantined = !isEmpty && checkDocument(doc).length > 0;
  const replica = await openReplica(hub, pass.relay, { room: pass.room, stored, meeting, me, quarantined });
  const files = followFiles({ shelf: hub.library.shelf(id), meeting, doc, memory, keeper });
  const finishLostValues = keepLostValues(hub.library.settings, stored, me().user);
  const off = createDisposer();
  let hasNews = false;
  let quietMs: number = QUIET_MS.backlog;

  const onUpdate = (_: Uint8Array, origin: unknown): void => {
    // An edit made here meanwhile may have been listed without what this pass has received.
    summary.changed(hasNews && origin instanceof RelayChange ? 'later' : 'soon');
    if (!(origin instanceof RelayChange)) return;
    if (!hasNews) keeper.change((kept) => ({ ...kept, unseen: true }), 'now').catch(console.warn);
    if (replica.log.live) quietMs = QUIET_MS.live;
    hasNews = true;
  };
  doc.on('update', onUpdate);
  off.add(() => doc.off('update', onUpdate));
  off.add(mirror.dispose);
  off.add(files.dispose);
  off.add(noteUnseenDeletions(hub.library.settings, stored, replica, pass.room));
  off.add(
    files.connect((parts) =>
      createExchange({ way: replica.files, device: me().device, now: () => performance.now(), ...parts }),
    ),
  );
  // One version of the meeting as the user left it, however many rounds follow before they look again.
  const needsVersion = !isEmpty && (!memory.unseen || unsentIn(memory) > 0);
  replica.onCatchUp({
    begin: () => {
      if (needsVersion && !hasNews) stored.keepBeforeMerge().catch(console.warn);
    },
  });

  try {
    const succeeded = await untilQuiet(replica, pass, () => quietMs);
    const { state } = await stored.settled();
    await stored.catchUp();
    return succeeded && !quarantined && state === 'saved';
  } finally {
    off.dispose();
    await Promise.all([replica.close(), summary.finish(), keeper.flush(), finishLostValues()]);
  }
}

function untilQuiet(
  replica: OpenReplica,
  { signal, onCaughtUp }: Pass,
  quietMs: () => number,
): Promise<boolean> {
  return new Promise((resolve) => {
    let activeAt = performance.now();
    const finish = (succeeded: boolean): void => {
      clearInterval(timer);
      signal.removeEventListener('abort', check);
      resolve(succeeded);
    };
    const check = (): void => {
      if (signal.aborted || replica.problem()) finish(false);
      else if (!replica.isIdle()) activeAt = performance.now();
      else if (performance.now() - activeAt >= quietMs()) finish(true);
    };
    const timer = setInterval(check, POLL_MS);
    signal.addEventListener('abort', check);
    replica.log.listen({
      onLive: onCaughtUp,
      onEntries: () => {
        activeAt = performance.now();
      },
      onEnd: () => finish(false),
    });
  });
}
