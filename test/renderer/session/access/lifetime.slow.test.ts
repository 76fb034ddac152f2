// A team's access changes at random, on real documents, storage and a real relay, while one device is away each time.
// Members lose nothing, and no key that an outsider holds leads to a room in use. QUORUM_STEPS is the number of changes,
// QUORUM_SEED the seed, and QUORUM_STORE=postgres the relay's database.
import { hexToBytes } from '@noble/hashes/utils.js';
import * as prng from 'lib0/prng';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { startRelay } from '../../../../electron/relay/server.ts';
import { openPostgresStore } from '../../../../electron/relay/store/postgres.ts';
import { readMemories } from '../../../../renderer/session/library/rooms/shared-meetings.ts';
import type { AccessChange, OnProgress } from '../../../../renderer/session/sync-types.ts';
import { createDeviceKey, ownerSigner, relayKeysOf } from '../../../../renderer/sync/relay/keys.ts';
import { withLog } from '../../../../renderer/sync/relay/room-admin.ts';
import { readSeriesEntries } from '../../../../renderer/sync/relay/series-entry.ts';
import { addDays } from '../../../../shared/domain/calendar/zones.ts';
import type { RoomAccess } from '../../../../shared/invite/invite.ts';
import { findPostgres, startPostgres } from '../../../electron/relay/postgres-server.ts';
import { date } from '../series/desk.ts';
import { testPage } from '../test-session.ts';
import { addDevice, lose, recoverDevice, restart } from './own-devices.ts';
import { type Device, eventually, remoteAddress, startDevice, startServer, without } from './team.ts';
import { memberOf, plan, SERIES, startSharedWeekly, targetOf } from './weekly-team.ts';

const KINDS = [
  'link',
  'back up',
  'hand over',
  'lose',
  'restore',
  'kill',
  'recover',
  'remove',
  'plan',
] as const;
const STEPS = Number(process.env.QUORUM_STEPS ?? 6);
const SEED = Number(process.env.QUORUM_SEED ?? 1);

beforeEach(() => void testPage());

async function startPostgresServer() {
  const postgres = await startPostgres(findPostgres() ?? '');
  const url = await postgres.createDatabase();
  const start = async (port: number) =>
    startRelay({ host: '127.0.0.1', port, app: null, store: await openPostgresStore(url) });
  let relay = await start(0);
  onTestFinished(() => relay.close().then(postgres.close));
  return {
    address: remoteAddress(relay.port),
    backUp: async () => void (await postgres.run('pg_dump', '--clean', '--file=dump', url)),
    restore: async () => {
      await relay.close();
      await postgres.run('psql', '--file=dump', url);
      relay = await start(relay.port);
    },
  };
}

test(`${STEPS} changes of access: members lose nothing, and outsiders get nothing`, {
  timeout: 60_000 + STEPS * 60_000,
}, async () => {
  const random = prng.create(SEED);
  const pick = <T>(list: readonly T[]) => list[prng.uint32(random, 0, list.length - 1)] as T;
  const server = await (process.env.QUORUM_STORE === 'postgres' ? startPostgresServer() : startServer());
  const { ana, ben, id, open, seriesId, link } = await startSharedWeekly(server);
  await open.dispose();
  await server.backUp();
  const words = new Map([id, seriesId].map((each) => [each, [] as string[]]));
  const outsiders: Device[] = [];
  let [team, owner] = [[ana, ben], 'Ana'];
  const nameOf = (device: Device) => device.services.me.name;
  const devicesOf = (name: string) => team.filter((device) => nameOf(device) === name);
  const keyOf = async (device: Device) => (await device.hub.inRoom(null)).device;

  async function manage(device: Device, change: AccessChange, onProgress?: OnProgress) {
    await targetOf(device, link, link);
    const meeting = await device.open(id);
    await meeting.sync.changeAccess(change, onProgress).finally(meeting.dispose);
  }

  async function roomsOf(device: Device): Promise<RoomAccess[]> {
    const rooms = [...(await readMemories(device.library)).values()].flatMap(({ room }) => room ?? []);
    return rooms.flatMap(({ invite }) => (invite.series ? [invite, invite.series] : invite));
  }

  /** Follows every rotation and listing that any of the device's keys opens. */
  async function reachable(outsider: Device, via: Device): Promise<string[]> {
    const { client } = await targetOf(via, link, link);
    const personal = await outsider.library.settings.get('secret:personal');
    const seeds = (await outsider.library.signingKeys()).map((seed) => hexToBytes(String(seed)));
    const lost = [...seeds, ...(personal ? [personal.deviceSeed] : [])].map((seed) => createDeviceKey(seed));
    const device = { ...outsider.hub.device, lost };
    const queue = [
      link,
      link.series as RoomAccess,
      ...(await roomsOf(outsider)),
      ...(personal ? [{ secret: personal.secret }] : []),
    ];
    const seen = new Set<string>();
    for (const access of queue) {
      const keys = relayKeysOf(access);
      if (seen.has(keys.room)) continue;
      seen.add(keys.room);
      await withLog({ client, keys, device }, async (_, entries, end) => {
        if (end?.kind === 'rotated') queue.push(end.next);
        queue.push(...readSeriesEntries(access, entries).map((entry) => entry.access));
      });
    }
    return [...seen];
  }

  async function settle(label: string) {
    const stateOf = async (device: Device) => {
      const [key, { settings }] = [await keyOf(device), device.library];
      const rooms = await Promise.all([...words.keys()].map(device.room));
      const texts = await Promise.all([...words.keys()].map(device.words));
      const personal = await settings.get('secret:personal');
      return {
        missing: [...words.values()].flatMap((list, at) =>
          list.filter((word) => !texts[at]?.split(' ').includes(word)),
        ),
        isBusy: (await settings.get('secret:access-changes')).length > 0 || personal?.isStored === false,
        owns: [
          ...new Set(rooms.map((room) => Boolean(room && ownerSigner(room.invite, { ...key, lost: [] })))),
        ],
        isInSeries: rooms.every((room) => room?.invite.series && !room.ended),
        members: rooms[1]?.members?.map((member) => member.key).sort(),
        rooms: rooms.map(
          (room) => room && [room.invite, room.invite.series].map((each) => each && relayKeysOf(each).room),
        ),
      };
    };
    const check = async () => {
      const members = [
        ...new Set(await Promise.all(team.map(async (device) => (await keyOf(device)).id))),
      ].sort();
      expect(members, label).toHaveLength(new Set(team.map(nameOf)).size);
      const { rooms } = await stateOf(team[0] as Device);
      for (const device of team)
        expect(await stateOf(device), `${nameOf(device)} after ${label}`).toEqual({
          missing: [],
          isBusy: false,
          owns: [nameOf(device) === owner],
          isInSeries: true,
          members,
          rooms,
        });
      const inUse = (await Promise.all(team.map(roomsOf))).flat().map((access) => relayKeysOf(access).room);
      for (const outsider of outsiders)
        expect(
          (await reachable(outsider, team[0] as Device)).filter((room) => inUse.includes(room)),
          label,
        ).toEqual([]);
    };
    await vi.waitFor(check, { timeout: 45_000, interval: 200 });
  }

  const shutOut = (devices: readonly Device[]) => {
    outsiders.push(...devices);
    team = team.filter((device) => !devices.includes(device));
  };
  await settle('the start');
  for (let step = 0; step < STEPS; step += 1) {
    const kind = (SEED === 1 && KINDS[step]) || pick(KINDS);
    const boss = pick(devicesOf(owner));
    const other = pick(team.filter((device) => nameOf(device) !== owner));
    const withTwo = team.filter((device) => devicesOf(nameOf(device)).length > 1);
    const actor = kind === 'lose' && withTwo.length > 0 ? pick(withTwo) : pick([boss, other]);
    const away = pick(team.filter((device) => device !== boss && device !== actor));
    const leaves = kind === 'remove' || kind === 'kill' ? devicesOf(nameOf(other)) : [];
    const lost =
      kind === 'lose' || kind === 'recover'
        ? devicesOf(nameOf(actor)).find((each) => each !== actor && each !== boss)
        : undefined;
    away?.setNetwork(false);
    const [writer, meeting] = [
      [away ?? boss, boss].find((each) => each !== lost && !leaves.includes(each)) ?? boss,
      pick([...words.keys()]),
    ];
    await writer.write(meeting, `w${step}`);
    words.get(meeting)?.push(`w${step}`);

    if (kind === 'back up') await server.backUp();
    if (kind === 'restore') await server.restore();
    if (kind === 'plan')
      words.set(await plan(actor, seriesId, addDays(date('2030-01-08'), 7 * step)), ['Planned']);
    if (kind === 'link') team.push(await addDevice(actor));
    if (kind === 'recover') team.push(await recoverDevice(actor));
    if (lost) {
      await lose(actor, lost);
      shutOut([lost]);
      await eventually(async () => (await keyOf(actor)).lost?.map((key) => key.id)).toContain(
        (await keyOf(lost)).id,
      );
    }
    if (kind === 'hand over') {
      await manage(boss, { owner: await memberOf(boss, seriesId, nameOf(other)) });
      owner = nameOf(other);
    }
    if (leaves.length > 0) {
      const cutAt = kind === 'kill' ? prng.uint32(random, 0, words.size - 1) : -1;
      const removal = manage(
        boss,
        without(await keyOf(other).then(({ id: key }) => ({ key }))),
        ({ done }) => done === cutAt && boss.setNetwork(false),
      );
      if (kind === 'kill') {
        await expect(removal).rejects.toThrow();
        team[team.indexOf(boss)] = await restart(boss);
      } else await removal;
      shutOut(leaves);
    }
    away?.setNetwork(true);
    await settle(`${kind} (step ${step})`);
    if (kind === 'hand over') await expect(manage(boss, {})).rejects.toMatchObject({ code: 'forbidden' });
    if (leaves.length === 0) continue;
    const [newcomer, host] = [await startDevice(`New${step}`), await pick(team).open(id)];
    await newcomer.join(await host.sync.inviteFor(SERIES).finally(host.dispose));
    team.push(newcomer);
    await settle(`a newcomer (step ${step})`);
  }
});
