// Desktop apps that share over the internet, each with a real relay and a real stand-in on loopback. A table of cuts takes
// the place of the tunnel, and every record that anybody sends is kept for an eavesdropper.

import { createHash } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { onTestFinished } from 'vitest';
import { startRelay } from '../../../../electron/relay/server.ts';
import { startStandIn } from '../../../../electron/relay/stand-in.ts';
import { openSqliteStore } from '../../../../electron/relay/store/sqlite.ts';
import type { LanHost } from '../../../../renderer/platform/host.ts';
import { readMemories } from '../../../../renderer/session/library/rooms/shared-meetings.ts';
import type { LinkChoice } from '../../../../renderer/session/sync-types.ts';
import { decrypt } from '../../../../renderer/sync/relay/cipher.ts';
import { relayKeysOf, rosterKeysOf } from '../../../../renderer/sync/relay/keys.ts';
import { PAYLOAD } from '../../../../renderer/sync/relay/payloads.ts';
import { accessForMeeting } from '../../../../renderer/sync/relay/series-entry.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import type { Invite, RoomAccess } from '../../../../shared/invite/invite.ts';
import { formatPeerAddress } from '../../../../shared/invite/peer-address.ts';
import { STAND_IN_MARK, servedAt, withSender } from '../../../../shared/invite/stand-in.ts';
import type { LanState } from '../../../../shared/ipc/contract.ts';
import { decode } from '../../../../shared/relay/codec.ts';
import { createReassembler } from '../../../../shared/relay/frames.ts';
import { CLIENT_MESSAGE } from '../../../../shared/relay/messages.ts';
import { type Device, eventually, startDevice, without } from './team.ts';
import { addWeek, arrived, repeat, SERIES } from './weekly-team.ts';

export interface Desktop {
  readonly name: string;
  readonly peer: { gateway: string; address: string; standIn?: string };
  device: Device;
  /** The rooms in its stand-in that have content. */
  stored(): string[];
  restart(wipes?: boolean): Promise<void>;
}

export function lanReporting(reported: LanState): LanHost {
  const state = async () => reported;
  return {
    state,
    start: state,
    stop: state,
    setPeerMode: state,
    onChange: () => () => {},
    setGuests: () => {},
  };
}

export function createInternet() {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-desktops-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const desktops: Desktop[] = [];
  const doors = new Map<string, { name: string; url(isHolder: boolean): string }>();
  const cuts = new Set<string>();
  const sockets = new Map<WebSocket, readonly [string, string]>();
  const records: Uint8Array[] = [];
  const sentAway: Uint8Array[] = [];
  const connections: string[] = [];
  const reaches = (a: string, b: string) =>
    a === b || ![a, b, `${a} ${b}`, `${b} ${a}`].some((cut) => cuts.has(cut));
  const retry = () => desktops.forEach(({ device }) => void device.hub.pool.retryNow());

  function dial(from: string, url: string): WebSocket {
    const door = doors.get(url.replace(/sync$/, 'signal'));
    if (!door || !reaches(from, door.name)) throw new Error('Unreachable');
    const socket = new WebSocket(door.url(from === door.name));
    const [send, reassemble] = [socket.send.bind(socket), createReassembler()];
    socket.send = (frame: Uint8Array<ArrayBuffer>) => {
      const whole = reassemble(frame);
      const message = typeof whole === 'string' ? null : decode(CLIENT_MESSAGE, whole);
      if (message?.type === 'append') records.push(message.record.body);
      if (message?.type === 'append' && from !== door.name) sentAway.push(message.record.body);
      send(frame);
    };
    if (from !== door.name) connections.push(`${from} ${door.name}`);
    sockets.set(socket, [from, door.name]);
    socket.addEventListener('close', () => sockets.delete(socket));
    return socket;
  }

  async function start(name: string, { standsIn = true } = {}): Promise<Desktop> {
    const key = createHash('sha256').update(name).digest('hex');
    const [address, standIn] = ['f', STAND_IN_MARK].map((mark) =>
      formatPeerAddress({ key, token: mark.padEnd(32, 'f') }),
    ) as [string, string];
    const file = join(folder, `${name}.db`);
    const store = openSqliteStore(join(folder, `${name}-host.db`));
    const hosted = await startRelay({ host: '127.0.0.1', port: 0, app: null, store });
    let relay = await startStandIn(file);
    onTestFinished(() => hosted.close().then(() => relay.close()));
    doors.set(address, { name, url: () => `ws://127.0.0.1:${hosted.port}/sync` });
    doors.set(standIn, {
      name,
      url: (isHolder) => `ws://127.0.0.1:${relay.port}/sync?token=${isHolder ? relay.holderToken : ''}`,
    });
    const peer = { gateway: '', address, ...(standsIn && { standIn }) };
    const lan = lanReporting({ running: false, addresses: [], storeId: store.id, peer });
    const launch = (place?: Device['place']) =>
      startDevice(name, undefined, place, { lan, dial: (url) => dial(name, url) });
    const desktop: Desktop = {
      name,
      peer,
      device: await launch(),
      stored: () => {
        const database = new DatabaseSync(file, { readOnly: true });
        const rows = database.prepare('SELECT DISTINCT room FROM quorum_records').all();
        database.close();
        return rows.map(({ room }) => String(room));
      },
      restart: async (wipes = false) => {
        await desktop.device.quit();
        await relay.close();
        if (wipes) rmSync(file);
        relay = await startStandIn(file);
        desktop.device = await launch(desktop.device.place);
        retry();
      },
    };
    desktops.push(desktop);
    return desktop;
  }

  return {
    start,
    reaches,
    /** The two names of each connection that was ever made between computers. */
    connections,
    /** How many records were written to the meeting's roster on another computer. */
    rosterRecords: (invite: Invite) => {
      const { contentKey } = rosterKeysOf(invite);
      const plain = sentAway.flatMap((body) => decrypt(contentKey, 'record', body) ?? []);
      return plain.filter((body) => ['members', 'standIns'].includes(decode(PAYLOAD, body)?.type ?? ''))
        .length;
    },
    /** Replaces the cuts. Each is a name, or two names with a space between. */
    cut: (...next: string[]) => {
      cuts.clear();
      for (const cut of next) cuts.add(cut);
      for (const [socket, ends] of sockets) if (!reaches(...ends)) socket.close();
      retry();
    },
    /** The other computers to which this one has a connection. */
    dialled: (name: string) =>
      [
        ...new Set([...sockets.values()].flatMap(([from, to]) => (from === name && to !== name ? to : []))),
      ].sort(),
    /** All that was ever sent to any relay under these keys. */
    overheard: (keys: readonly RoomAccess[]) =>
      keys
        .flatMap((access) =>
          records.map((body) =>
            Buffer.from(decrypt(relayKeysOf(access).contentKey, 'record', body) ?? []).toString(),
          ),
        )
        .join(' '),
  };
}

/** Ana has shared a weekly meeting over the internet, and the others have joined its series. */
export async function startInternetTeam(...names: string[]) {
  const internet = createInternet();
  const ana = await internet.start('Ana');
  const id = await addWeek(ana.device, '2030-01-01');
  const open = await ana.device.open(id);
  const seriesId = await repeat(ana.device, open);
  await open.sync.share([ana.peer.address]);
  await open.dispose();

  async function inMeeting<T>({ device }: Desktop, work: (sync: typeof open.sync) => Promise<T>) {
    const meeting = await device.open(id);
    return work(meeting.sync).finally(meeting.dispose);
  }

  async function invite(sender: Desktop, guest: Desktop, choice: LinkChoice = SERIES) {
    const link = await inMeeting(sender, (sync) => sync.inviteFor(choice));
    const held = (await sender.device.room(id))?.invite ?? link;
    await guest.device.join(withSender(link, servedAt(held, sender.peer)));
    await arrived(guest.device, id, ...(link.series ? [seriesId] : []));
    return guest;
  }

  const team = [ana];
  for (const name of names) team.push(await invite(ana, await internet.start(name)));
  for (const { device } of team)
    for (const each of [id, seriesId])
      await eventually(async () => (await device.room(each))?.standIns?.length).toBe(team.length);

  return {
    internet,
    id,
    seriesId,
    team: team as [Desktop, Desktop, Desktop, Desktop, ...Desktop[]],
    invite,
    inMeeting,
    remove: (owner: Desktop, { device }: Desktop) =>
      inMeeting(owner, (sync) => sync.changeAccess(without({ key: device.hub.device.id }))),
  };
}

/** The keys that a device holds or can derive for these meetings. */
export async function keysHeldBy({ device }: Desktop) {
  const invites = [...(await readMemories(device.library)).values()].flatMap(
    ({ room }) => room?.invite ?? [],
  );
  const series = invites.find((invite) => invite.series)?.series;
  return (ids: readonly MeetingId[]) => [
    ...invites,
    ...(series ? ids.map((id) => accessForMeeting(series, id)) : []),
  ];
}
