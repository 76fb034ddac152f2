// One person's library and open meeting without a window or background sync, so that a hundred fit into a process.

import { randomBytes } from 'node:crypto';
import { Dexie } from 'dexie';
import { IDBFactory, IDBKeyRange } from 'fake-indexeddb';
import type { Host } from '../../renderer/platform/host.ts';
import { createRelayService } from '../../renderer/session/access/relay-service.ts';
import { createSyncHub } from '../../renderer/session/access/sync-hub.ts';
import { openMeeting } from '../../renderer/session/meeting/open-meeting.ts';
import { joinByInvite } from '../../renderer/session/meeting/room/join-meeting.ts';
import { openLibrary } from '../../renderer/storage/library.ts';
import type { MeetingId } from '../../shared/domain/ids.ts';
import type { Instant, TimeZone } from '../../shared/domain/time.ts';
import type { Invite } from '../../shared/invite/invite.ts';

Object.assign(Dexie.dependencies, { indexedDB: new IDBFactory(), IDBKeyRange });

export const newId = (): string => randomBytes(16).toString('base64url');
const nothing = (): void => {};
const host = {
  kind: 'browser',
  lan: null,
  setUnsaved: nothing,
  setUnsent: nothing,
  onClosing: () => nothing,
  onResumed: () => nothing,
  allowRelays: async () => {},
} as unknown as Host;

export async function startAttendee(name: string, skewMs = 0) {
  const now = () => (Date.now() + skewMs) as Instant;
  const library = await openLibrary({ name: newId(), indexedDB: new IDBFactory(), IDBKeyRange, newId, now });
  const hub = await createSyncHub(library, host);
  const me = { user: newId(), device: newId(), name };
  const relays = createRelayService(async () => hub);
  const services = { library, host, now, newId, me, relays, ownZone: 'UTC' as TimeZone };
  const open = async (id: MeetingId) => {
    const opened = await openMeeting(services, id);
    if (!opened.ok) throw new Error(opened.error.message);
    return { ...opened.value, name, services, hub };
  };
  return {
    services,
    open,
    join: (invite: Invite) => joinByInvite(services, invite).then(() => open(invite.meeting)),
  };
}

export type Attendee = Awaited<ReturnType<Awaited<ReturnType<typeof startAttendee>>['open']>>;
