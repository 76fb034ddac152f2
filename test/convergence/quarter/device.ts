// One person's computer: a real library, at most one open meeting, and all that the app runs in the background.

import type * as Y from 'yjs';
import { now } from '../../../renderer/platform/clock.ts';
import { newId } from '../../../renderer/platform/ids.ts';
import { createRelayService } from '../../../renderer/session/access/relay-service.ts';
import { startBackgroundSync } from '../../../renderer/session/access/start-background.ts';
import { createSyncHub } from '../../../renderer/session/access/sync-hub.ts';
import { registerStoreOf } from '../../../renderer/session/library/register-store.ts';
import { type OpenMeeting, openMeeting } from '../../../renderer/session/meeting/open-meeting.ts';
import { followPeople } from '../../../renderer/session/meeting/people/follow-people.ts';
import { keepListed } from '../../../renderer/session/series/keep-listed.ts';
import { openLibrary } from '../../../renderer/storage/library.ts';
import type { MeetingSummary } from '../../../renderer/storage/lists/meeting-summary.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { Registers } from '../../../shared/domain/series/series-registers.ts';
import { ZONE } from '../../renderer/session/series/desk.ts';
import { testHost } from '../../renderer/session/test-session.ts';
import { newPlace } from '../../renderer/storage/test-db.ts';
import { pass } from './clock.ts';

export type Device = Awaited<ReturnType<typeof startDevice>>;

const NO_REGISTERS: Registers = { registers: [], series: [] };

export async function startDevice(name: string) {
  const library = await openLibrary({ ...newPlace(), newId, now });
  const changedAt = new Map<MeetingId, number>();
  const { open } = library;
  library.open = async (id, ...rest) => {
    const opened = await open(id, ...rest);
    if (opened.ok) opened.value.doc.on('update', () => changedAt.set(id, performance.now()));
    return opened;
  };
  const host = testHost();
  const sockets: WebSocket[] = [];
  const hub = await createSyncHub(library, host, (url) => {
    if (!device.isOnline) throw new Error('No network');
    const socket = new WebSocket(url.replace('relay.test', name));
    sockets.push(socket);
    return socket;
  });
  const relays = createRelayService(async () => hub);
  const me = { user: `u-${name}`, device: `${name}-laptop`, name };
  const services = { library, host, now, newId, me, ownZone: ZONE, relays };
  const registers = registerStoreOf(library);
  const stops = [
    startBackgroundSync(services, relays, () => services.me),
    registers.retain(),
    library.watch((list) => {
      device.listed = list;
    }),
  ];
  let [stopListing, stopPeople] = [keepListed(services), () => {}];

  const device = {
    name,
    library,
    services,
    isOnline: true,
    listed: [] as readonly MeetingSummary[],
    shown: null as OpenMeeting | null,
    /** Saving takes up to a second after a change. */
    hasChanged: (id: MeetingId, since: number): boolean => (changedAt.get(id) ?? -1_000) + 1_000 > since,
    registers: (): Registers => registers.getState().all ?? NO_REGISTERS,
    setNetwork: (isUp: boolean): void => {
      device.isOnline = isUp;
      if (isUp) hub.pool.retryNow();
      else for (const socket of sockets.splice(0)) socket.close();
    },
    rename: (to: string): void => {
      stopListing();
      services.me = { ...me, name: to };
      stopListing = keepListed(services);
    },
    /** `null` for a meeting that the app cannot open. */
    open: async (id: MeetingId): Promise<OpenMeeting | null> => {
      if (device.shown?.id === id) return device.shown;
      await device.goHome();
      const opened = await openMeeting(services, id);
      if (!opened.ok) return null;
      device.shown = opened.value;
      stopPeople = followPeople(services, opened.value, () => {});
      // Nobody acts before the page has been idle once.
      await new Promise((resolve) => setTimeout(resolve, 100));
      return opened.value;
    },
    goHome: async (): Promise<void> => {
      const { shown } = device;
      device.shown = null;
      stopPeople();
      await shown?.dispose();
    },
    read: async <T>(id: MeetingId, use: (doc: Y.Doc) => T): Promise<T> =>
      device.shown?.id === id ? use(device.shown.doc) : library.readWith(id, use),
    quit: async (): Promise<void> => {
      for (const stop of [...stops, stopListing]) stop();
      await device.goHome();
      hub.pool.close();
    },
  };
  return device;
}

/** Long enough for background sync to deliver, and for the lists to follow. */
export const settle = (): Promise<void> => pass(4_500);
