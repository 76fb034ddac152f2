// Sharing over the internet goes on without the computer that shared, and a removal holds there.

import { bytesToHex } from '@noble/hashes/utils.js';
import { beforeEach, expect, test, vi } from 'vitest';
import { readSeriesMembers } from '../../../../renderer/session/access/series-members.ts';
import { unsentIn } from '../../../../renderer/session/library/rooms/room-memory.ts';
import { relayKeysOf } from '../../../../renderer/sync/relay/keys.ts';
import { readEntries } from '../../../../renderer/sync/relay/room-admin.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import type { Invite, RoomAccess } from '../../../../shared/invite/invite.ts';
import { testPage } from '../test-session.ts';
import { type Desktop, keysHeldBy, startInternetTeam } from './desktops.ts';
import { eventually, startServer } from './team.ts';
import { MEETING, memberOf, plan, targetOf } from './weekly-team.ts';

beforeEach(() => void testPage());
vi.setConfig({ testTimeout: 120_000 });

const sees = ({ device }: Desktop, id: MeetingId, word: string) =>
  eventually(async () => (await device.words(id)) ?? '').toContain(word);
const inviteOf = async ({ device }: Desktop, id: MeetingId) => (await device.room(id))?.invite as Invite;

test('two go on without the host, after a restart too, and plan, invite and return to her relay', async () => {
  const { internet, team, id, seriesId, invite } = await startInternetTeam('Ben', 'Cem');
  const [ana, ben, cem] = team;
  internet.cut('Ana');
  await Promise.all([ben.restart(), cem.restart()]);
  await ben.device.write(id, 'Roof');
  await sees(cem, id, 'Roof');
  await ben.device.synced(id);
  const next = await plan(cem.device, seriesId, '2030-01-08');
  await sees(ben, next, 'Planned');
  const dora = await invite(cem, await internet.start('Dora'));
  await sees(dora, next, 'Planned');
  await memberOf(ben.device, id, 'Dora');

  internet.cut('Dora');
  await sees(ana, next, 'Planned');
  await memberOf(ana.device, id, 'Dora');
  await eventually(() => team.map(({ name }) => internet.dialled(name))).toEqual([[], ['Ana'], ['Ana']]);
});

// Which stand-in is chosen depends on the order of their addresses.
test.each([1, 2] as const)(
  'the host and member %i cannot connect, meet at the third, and see each other there',
  async (at) => {
    const { internet, team, id } = await startInternetTeam('Ben', 'Cem');
    const [ana, far] = [team[0], team[at]];
    internet.cut(`Ana ${far.name}`);
    const [open] = await Promise.all([ana.device.open(id), far.device.open(id)]);
    await far.device.write(id, 'Roof');
    await sees(ana, id, 'Roof');
    await eventually(() => open.sync.status.getState().peers).toBe(1);
  },
);

test('a change that only this computer’s stand-in has is not synced', async () => {
  const { internet, team, id } = await startInternetTeam('Ben');
  const [, { device }] = team;
  internet.cut('Ana');
  await device.write(id, 'Alone');
  const { sync } = await device.open(id);
  const keys = [await inviteOf(team[1], id)];
  await eventually(() => internet.overheard(keys)).toContain('Alone');
  await eventually(() => sync.status.getState().state).toBe('offline');
  expect(unsentIn(await device.memory(id))).toBeGreaterThan(0);
});

test('a member passes a removal on, also for a meeting that the owner has never seen', async () => {
  const { internet, team, id, seriesId, remove } = await startInternetTeam('Ben', 'Cem', 'Eve');
  const [ana, ben, cem, eve] = team;
  const keys = await keysHeldBy(eve);
  const unheard = async () => {
    const members = await readSeriesMembers(
      ana.device.library.settings,
      (await inviteOf(ana, id)).series as RoomAccess,
    );
    return members.flatMap(({ name, hasKeys }) => (hasKeys === false ? name : []));
  };
  internet.cut('Ana Cem', 'Ana Eve', 'Ben Cem', 'Ben Eve');
  await remove(ana, eve);
  await eventually(unheard).toEqual(['Cem']);
  const next = await plan(cem.device, seriesId, '2030-01-08');
  await sees(eve, next, 'Planned');

  internet.cut('Ana', 'Ben Eve');
  await eventually(async () => (await cem.device.room(id))?.seriesSeals?.length).toBe(1);
  for (const each of [id, next]) await cem.device.write(each, 'Secret');
  for (const each of [id, next]) await sees(ben, each, 'Secret');
  expect(internet.overheard(keys([next]))).toContain('Planned');
  expect(internet.overheard(keys([next]))).not.toContain('Secret');
  await eventually(() => internet.dialled('Cem')).not.toContain('Eve');

  internet.cut('Cem');
  await eventually(unheard).toEqual([]);
});

test('a new owner removes the host, whose relay nobody uses afterwards', async () => {
  const { internet, team, id, seriesId, inMeeting, remove } = await startInternetTeam('Ben', 'Cem');
  const [ana, ben, cem] = team;
  const owner = await memberOf(ana.device, seriesId, 'Ben');
  await inMeeting(ana, (sync) => sync.changeAccess({ owner }));
  for (const each of [id, seriesId])
    await eventually(async () => {
      const invite = await inviteOf(ben, each);
      return [invite.owner, invite.series?.owner].map((key) => key && bytesToHex(key));
    }).toEqual([owner.key, owner.key]);
  internet.cut('Ana');
  await eventually(() => ben.device.hub.pool.online([ana.peer.address])).toEqual([]);
  await remove(ben, ana);
  await ben.device.write(id, 'Secret');
  await sees(cem, id, 'Secret');
  internet.cut();
  await eventually(async () => (await ana.device.room(id))?.ended).toBe('removed');
  await eventually(() => [...internet.dialled('Ben'), ...internet.dialled('Cem')]).not.toContain('Ana');
  expect(await ana.device.words(id)).not.toContain('Secret');
});

test('a stand-in stores only what its holder edits, and only viewers and those who declined have none', async () => {
  const { internet, team, id, inMeeting, invite } = await startInternetTeam('Ben');
  const [ana, ben] = team;
  const viewer = await invite(ana, await internet.start('Vic'), { role: 'view', scope: 'meeting' });
  const shy = await invite(ana, await internet.start('Shy', { standsIn: false }), MEETING);
  for (const { device } of [viewer, shy])
    await eventually(async () => (await device.room(id))?.standIns?.length).toBe(2);
  internet.cut('Ana');
  await shy.device.write(id, 'Roof');
  await sees(viewer, id, 'Roof');
  expect([viewer.stored(), shy.stored()]).toEqual([[], []]);

  const link = await inviteOf(shy, id);
  const foreign = await targetOf(
    shy.device,
    { ...link, relays: [ben.peer.standIn ?? ''] },
    { secret: new Uint8Array(32) },
  );
  foreign.client.keepOnly([foreign.keys.room]);
  await expect(readEntries(foreign)).rejects.toMatchObject({ code: 'unknown-room' });
  expect(ben.stored()).toContain(relayKeysOf(link).room);
  await inMeeting(ben, (sync) => sync.leaveRoom('series'));
  await eventually(ben.stored).toEqual([]);
});

test('without the host, members follow a move to a server, and then leave each other’s computers', async () => {
  const { internet, team, id, inMeeting } = await startInternetTeam('Ben', 'Cem');
  const [, ben, cem] = team;
  const server = await startServer();
  internet.cut('Ana');
  await inMeeting(ben, (sync) => sync.setRelays([server.address]));
  await eventually(async () => (await inviteOf(cem, id)).relays).toEqual([server.address]);
  await eventually(() => [ben.stored(), cem.stored()]).toEqual([[], []]);
});
