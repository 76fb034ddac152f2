// The app's library and background sync, in Node on an in-memory IndexedDB, started with many synced meetings.

import { randomBytes, randomUUID } from 'node:crypto';
import { Dexie } from 'dexie';
import { IDBFactory, IDBKeyRange } from 'fake-indexeddb';
import { WebSocket } from 'ws';
import { runPass } from '../../../renderer/session/access/background-pass.ts';
import { createBackgroundSync } from '../../../renderer/session/access/background-sync.ts';
import { createSyncHub } from '../../../renderer/session/access/sync-hub.ts';
import {
  updateMemory,
  watchSharedMeetings,
} from '../../../renderer/session/library/rooms/shared-meetings.ts';
import { openLibrary } from '../../../renderer/storage/library.ts';
import { createMeeting } from '../../../shared/doc/commands/meeting.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import { decode } from '../../../shared/relay/codec.ts';
import { SERVER_MESSAGE } from '../../../shared/relay/messages.ts';
import { until } from '../../net/app/until.ts';

const BATCH = 50;
const now = (): Instant => Date.now() as Instant;

/** Counts from the start of background sync until the relay has confirmed every subscription. */
export async function measureIdle(
  port: number,
  count: number,
): Promise<{ readonly sockets: number; readonly loads: number }> {
  const place = { indexedDB: new IDBFactory(), IDBKeyRange };
  Object.assign(Dexie.dependencies, place);
  const library = await openLibrary({ ...place, name: 'idle', newId: randomUUID, now });
  let seen = { sockets: 0, loads: 0, subscriptions: 0 };
  const open: typeof library.open = (...args) => {
    seen.loads += 1;
    return library.open(...args);
  };
  const hub = await createSyncHub({ ...library, open }, { allowRelays: async () => {}, lan: null }, (url) => {
    seen.sockets += 1;
    return new WebSocket(url).on('message', (data: ArrayBuffer) => {
      if (decode(SERVER_MESSAGE, new Uint8Array(data))?.type === 'live') seen.subscriptions += 1;
    });
  });
  const context = { hub, now, me: () => ({ user: 'ana', device: 'laptop', name: 'Ana' }) };
  const relays = [`ws://127.0.0.1:${port}/signal`];

  const share = async (): Promise<void> => {
    const meeting = await library.create((doc) =>
      createMeeting(doc, { title: 'Weekly', timeZone: null, createdAt: now() }),
    );
    const invite = {
      secret: new Uint8Array(randomBytes(32)),
      owner: hub.device.publicKey,
      meeting,
      title: '',
      relays,
    };
    const room = { invite, joinedAt: now(), offline: false };
    await updateMemory(library, meeting, () => ({ room }));
    const [relay] = hub.pool.online(relays);
    const synced =
      relay &&
      (await runPass(context, { room, relay, signal: AbortSignal.timeout(60_000), onCaughtUp: () => {} }));
    if (!synced) throw new Error('A meeting could not be synced');
  };
  const release = hub.pool.use(relays, () => () => {});
  await until('the relay is connected', 10_000, async () => hub.pool.online(relays).length > 0);
  for (let left = count; left > 0; left -= BATCH)
    await Promise.all(Array.from({ length: Math.min(left, BATCH) }, share));
  release();
  hub.pool.close();
  if (seen.loads !== count) throw new Error('Loads are not being counted');

  seen = { sockets: 0, loads: 0, subscriptions: 0 };
  const background = createBackgroundSync(context);
  const stop = watchSharedMeetings(library, (all) => background.update(all, new Set(), new Map(), []));
  try {
    await until('every meeting is subscribed', 60_000, async () => seen.subscriptions >= count);
    return { ...seen };
  } finally {
    stop();
    background.update([], new Set(), new Map(), []);
    hub.pool.close();
    library.close();
  }
}
