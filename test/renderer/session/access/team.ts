// Several devices, each with a real library, session and background sync, and a real relay on loopback. No WebRTC.

import { createHash } from 'node:crypto';
import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { type RelayOptions, startRelay } from '../../../../electron/relay/server.ts';
import { openSqliteStore } from '../../../../electron/relay/store/sqlite.ts';
import type { LanHost } from '../../../../renderer/platform/host.ts';
import { probeRelay } from '../../../../renderer/platform/probe-relay.ts';
import { createRelayService } from '../../../../renderer/session/access/relay-service.ts';
import { startBackgroundSync } from '../../../../renderer/session/access/start-background.ts';
import { createSyncHub } from '../../../../renderer/session/access/sync-hub.ts';
import { startClosedKeeper } from '../../../../renderer/session/closed/start-keeper.ts';
import { editStored } from '../../../../renderer/session/library/edit-stored.ts';
import type { Act } from '../../../../renderer/session/library/lock.ts';
import { unsentIn } from '../../../../renderer/session/library/rooms/room-memory.ts';
import { readMemory } from '../../../../renderer/session/library/rooms/shared-meetings.ts';
import { keepFiles } from '../../../../renderer/session/meeting/files/attach-files.ts';
import { type OpenMeeting, openMeeting } from '../../../../renderer/session/meeting/open-meeting.ts';
import { joinByInvite } from '../../../../renderer/session/meeting/room/join-meeting.ts';
import { openLibrary } from '../../../../renderer/storage/library.ts';
import { createMeeting } from '../../../../shared/doc/commands/meeting.ts';
import { addPerson } from '../../../../shared/doc/commands/people.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import type { Instant, TimeZone } from '../../../../shared/domain/time.ts';
import { decodeInvite } from '../../../../shared/invite/find-invite.ts';
import type { Invite } from '../../../../shared/invite/invite.ts';
import { encodeInvite } from '../../../../shared/invite/invite-code.ts';
import type { ProbeAnswer } from '../../../../shared/relay/probe.ts';
import { newPlace } from '../../storage/test-db.ts';
import { newId, testHost } from '../test-session.ts';

/** A relay on loopback is no other disk, so invites name it by this host, which the devices map back to loopback. */
const REMOTE = 'relay.test';

export const eventually = <T>(read: () => T) => expect.poll(read, { timeout: 30_000, interval: 100 });

export const without = (member: { key: string } | null) => ({ roles: { [member?.key ?? '']: null } });

export async function startServer(options: Partial<RelayOptions> = {}, database?: Uint8Array) {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-team-'));
  const [file, backup] = [join(folder, 'relay.db'), join(folder, 'backup.db')];
  if (database) writeFileSync(file, database);
  const start = (port: number, more: Partial<RelayOptions>) =>
    startRelay({ host: '127.0.0.1', port, app: null, store: openSqliteStore(file), ...more });
  let relay = await start(0, options);
  const restart = async (meanwhile?: () => void, more: Partial<RelayOptions> = {}): Promise<void> => {
    await relay.close();
    meanwhile?.();
    relay = await start(relay.port, more);
  };
  onTestFinished(async () => {
    await relay.close();
    rmSync(folder, { recursive: true, force: true });
  });
  return {
    address: remoteAddress(relay.port),
    folder,
    /** With the default limits. */
    restart,
    requireToken: (token: string) => restart(undefined, { token }),
    backUp: () => restart(() => copyFileSync(file, backup)),
    restore: () => restart(() => copyFileSync(backup, file)),
  };
}

export const remoteAddress = (port: number): string => `ws://${REMOTE}:${port}/signal`;

export type Device = Awaited<ReturnType<typeof startDevice>>;

export async function startDevice(
  name: string,
  clock?: () => Instant,
  place = { ...newPlace(), name: newId() },
  desktop?: { readonly lan: LanHost; dial(url: string): WebSocket },
) {
  let time = Date.UTC(2030, 0, 1);
  const now = clock ?? ((): Instant => ++time as Instant);
  const library = await openLibrary({ ...place, newId, now });
  const seen = { sockets: 0, warnsOnQuit: false, urls: new Set<string>() };
  const host = {
    ...testHost(),
    lan: desktop?.lan ?? null,
    probeRelay: async (relay: string): Promise<ProbeAnswer> =>
      network.isUp && relay.includes(REMOTE) ? probeRelay(relay.replace(REMOTE, '127.0.0.1')) : 'none',
    setUnsent: (warnsOnQuit: boolean) => Object.assign(seen, { warnsOnQuit }),
  };
  const network = { isUp: true, sockets: [] as WebSocket[] };
  const hub = await createSyncHub(library, host, (url) => {
    if (!network.isUp) throw new Error('No network');
    seen.sockets += 1;
    seen.urls.add(url);
    const socket =
      desktop && !url.includes(REMOTE) ? desktop.dial(url) : new WebSocket(url.replace(REMOTE, '127.0.0.1'));
    network.sockets.push(socket);
    return socket;
  });
  const me = {
    user: name,
    device: `${name}-laptop`,
    name,
    ...Object(await library.settings.get('identity')),
  };
  const services = {
    library,
    host,
    now,
    newId,
    me,
    ownZone: 'UTC' as TimeZone,
    relays: createRelayService(async () => hub),
  };
  const sessions: OpenMeeting[] = [];
  let stopBackground = (): void => {};

  const device = {
    library,
    place,
    services,
    hub,
    seen,
    setNetwork: (isUp: boolean): void => {
      network.isUp = isUp;
      if (isUp) hub.pool.retryNow();
      else for (const socket of network.sockets.splice(0)) socket.close();
    },
    launch: (): void => {
      const stops = [startBackgroundSync(services, services.relays, () => me), startClosedKeeper(services)];
      stopBackground = () => stops.forEach((stop) => void stop());
    },
    quit: async (): Promise<void> => {
      stopBackground();
      await Promise.all(sessions.splice(0).map((session) => session.dispose()));
      hub.pool.close();
    },
    create: (id = newId() as MeetingId): Promise<MeetingId> =>
      library.create(
        (doc) => createMeeting(doc, { title: 'Budget talks', timeZone: null, createdAt: now() }),
        { id },
      ),
    open: async (id: MeetingId): Promise<OpenMeeting> => {
      const opened = await openMeeting(services, id);
      if (!opened.ok) throw new Error(opened.error.message);
      sessions.push(opened.value);
      return opened.value;
    },
    join: (invite: Invite): ReturnType<typeof joinByInvite> => {
      const decoded = decodeInvite(encodeInvite(invite));
      if (!decoded.ok) throw new Error(decoded.error.code);
      return joinByInvite(services, decoded.value);
    },
    /** Like `write`, this stands for a person's own edit in the meeting's page. */
    edit: (id: MeetingId, act: Act) => editStored(services)(id, act, 'correction'),
    /** Returns the file's hash. */
    attach: async (open: OpenMeeting, file: File): Promise<string> => {
      await keepFiles(open, { ...services, ownZone: 'UTC' as TimeZone }, [file], null);
      return createHash('sha256')
        .update(await file.bytes())
        .digest('hex');
    },
    /** Adds a person by that name, as a change that is easy to recognise. */
    write: (id: MeetingId, word: string) =>
      editStored(services)(id, (doc) => Boolean(addPerson(doc, newId, { name: word })), 'correction'),
    /** From the disk. `null` while the meeting has not arrived. */
    words: (id: MeetingId): Promise<string | null> =>
      library.read(id).then(
        ({ people }) =>
          people
            .map((person) => person.name)
            .sort()
            .join(' '),
        () => null,
      ),
    memory: (id: MeetingId) => readMemory(library, id),
    room: async (id: MeetingId) => (await readMemory(library, id)).room,
    synced: (id: MeetingId): Promise<void> =>
      eventually(async () => unsentIn(await readMemory(library, id))).toBe(0),
  };
  device.launch();
  onTestFinished(device.quit);
  return device;
}

/** Ana has shared a meeting and has it open. */
export async function startTeam(options: Partial<RelayOptions> = {}) {
  const server = await startServer(options);
  const [ana, ben] = [await startDevice('Ana'), await startDevice('Ben')];
  const id = await ana.create();
  const open = await ana.open(id);
  const invite = await open.sync.share([server.address]);
  const member = async (name: string) => {
    const find = () => open.sync.room.getState().room?.members?.find((each) => each.name === name) ?? null;
    await eventually(find).not.toBeNull();
    return find();
  };
  return { server, ana, ben, id, open, invite, member };
}
