import { beforeEach, expect, test, vi } from 'vitest';
import { IN_MEMORY, openSqliteStore } from '../../../../electron/relay/store/sqlite.ts';
import { enterPersonal, newDevice } from '../../../../renderer/session/access/personal/manage-devices.ts';
import { type DeviceRequest, offerPairing } from '../../../../renderer/session/access/personal/pairing.ts';
import { readRegisters } from '../../../../renderer/session/library/read-library.ts';
import { addTask } from '../../../../renderer/session/series/task-list.ts';
import { testPage } from '../test-session.ts';
import { addDevice, ask, lose, personalOf, restart } from './own-devices.ts';
import { type Device, eventually, startDevice, startTeam, without } from './team.ts';
import { arrived, memberOf, plan, SERIES, startSharedWeekly, targetOf } from './weekly-team.ts';

vi.setConfig({ testTimeout: 120_000 });
beforeEach(() => void testPage());

const tasksOf = async ({ library }: Device) =>
  (await readRegisters(library)).registers.flatMap(({ actions }) => actions.map(({ text }) => text)).sort();

test('a link adds one device, after both show the same number; a used or closed one says so', async () => {
  const { ana, id, seriesId } = await startSharedWeekly();
  const [phone, stranger] = [await startDevice('Phone'), await startDevice('Stranger')];
  const personal = await personalOf(ana);
  const [requests, numbers]: [DeviceRequest[], string[]] = [[], []];
  const { code, close } = offerPairing(ana.hub, personal, (request) => requests.push(request));
  const asking = ask(phone, code, (number) => numbers.push(number));
  const request = await vi.waitUntil(() => numbers[0] && requests[0], 30_000);
  expect(request).toMatchObject({ name: 'Phone', number: numbers[0] });
  await expect(ask(stranger, code)).rejects.toThrow(/used/);
  expect(await phone.room(id)).toBeNull();
  await request.confirm();
  await asking;
  close();
  await expect(ask(stranger, code)).rejects.toThrow(/used/);
  const again = await restart(phone);
  expect(again.services.me.user).toBe('Ana');
  await arrived(again, id, seriesId);

  const unused = offerPairing(ana.hub, personal, () => unused.close());
  await expect(ask(stranger, unused.code)).rejects.toThrow(/expired/);
  expect(await stranger.library.settings.get('secret:personal')).toBeNull();
});

test('a recovery code counts only once a relay with a disk has it', async () => {
  const { server, ana } = await startTeam({ store: openSqliteStore(IN_MEMORY) });
  expect(await personalOf(ana)).toMatchObject({ isInMemory: true });
  await server.restart();
  await eventually(() => ana.library.settings.get('secret:personal')).not.toMatchObject({ isInMemory: true });
});

test('two devices are one member, share meetings and private tasks, and are removed together', async () => {
  const { server, ana, ben, id, open, seriesId } = await startSharedWeekly();
  await addTask(ben.services, null, { text: 'Laptop task', assignees: [], due: null });
  const phone = await addDevice(ben);
  await arrived(phone, id, seriesId);
  await eventually(() => tasksOf(phone)).toEqual(['Laptop task']);
  await addTask(phone.services, null, { text: 'Phone task', assignees: [], due: null });
  const own = await phone.open(await phone.create());
  await own.sync.share([server.address]);
  await arrived(ben, own.id);
  await eventually(() => tasksOf(ben)).toEqual(['Laptop task', 'Phone task']);
  await (await ben.open(own.id)).sync.changeAccess({});
  await phone.write(id, 'FromPhone');
  await eventually(() => ana.words(id)).toContain('FromPhone');
  expect((await ana.room(id))?.members?.map(({ name }) => name).sort()).toEqual(['Ana', 'Ben']);
  expect(await tasksOf(ana)).toEqual([]);
  await open.sync.changeAccess(without(await memberOf(ana, id, 'Ben')));
  for (const device of [ben, phone])
    await eventually(() => device.room(seriesId)).toMatchObject({ ended: 'removed' });
});

test('a recovery code brings back an owner, who shuts the lost device out, and then the old code is refused', async () => {
  const { ana, ben, id, seriesId } = await startSharedWeekly();
  const all = [id, seriesId, await plan(ana, seriesId, '2030-01-08')];
  for (const each of all) await memberOf(ana, each, 'Ben');
  const { secret, relays } = await personalOf(ana);
  ana.setNetwork(false);
  ben.setNetwork(false);
  await ben.write(id, 'Away');
  const empty = await startDevice('Nobody');
  await empty.library.settings.put('identity', { user: 'nobody', device: 'new-laptop' });
  const recover = (device: Device, by: Uint8Array) =>
    enterPersonal(device.hub, by, relays, newDevice('new', 'New laptop'));
  await expect(recover(empty, new Uint8Array(32))).rejects.toThrow(/has nothing/);
  await recover(empty, secret);
  const fresh = await restart(empty);
  await arrived(fresh, ...all);
  await lose(fresh, ana);
  for (const each of all) await eventually(async () => (await fresh.room(each))?.seals).toHaveLength(1);
  await eventually(() => fresh.library.settings.get('secret:access-changes')).toEqual([]);
  await expect(recover(await startDevice('Thief'), secret)).rejects.toThrow(/replaced/);

  ana.setNetwork(true);
  ben.setNetwork(true);
  const next = await plan(fresh, seriesId, '2030-01-15');
  await arrived(ben, next);
  await eventually(() => fresh.words(id)).toContain('Away');
  for (const each of all) await eventually(() => ana.room(each)).toMatchObject({ ended: 'removed' });
  await eventually(() => ana.library.settings.get('secret:personal')).toMatchObject({ isShutOut: true });
  expect(await ana.words(next)).toBeNull();
  await (await fresh.open(id)).sync.changeAccess(without(await memberOf(fresh, id, 'Ben')));
  await eventually(() => ben.room(next)).toMatchObject({ ended: 'removed' });
});

test('a member’s lost device is shut out when the owner is next online, and his other devices carry on', async () => {
  const { ana, ben, id, seriesId } = await startSharedWeekly();
  const [phone, tablet] = [await addDevice(ben), await addDevice(ben)];
  for (const device of [phone, tablet]) await arrived(device, id, seriesId);
  for (const each of [id, seriesId]) await memberOf(ana, each, 'Ben');
  for (const device of [ana, tablet]) device.setNetwork(false);
  await lose(ben, phone);
  await eventually(() => ben.library.settings.get('secret:personal')).toMatchObject({
    hasNewCode: true,
    isStored: true,
  });
  ana.setNetwork(true);
  for (const each of [id, seriesId])
    await eventually(() => phone.room(each)).toMatchObject({ ended: 'removed' });
  expect(await ana.library.settings.get('secret:replacements')).toMatchObject([{ names: ['Ben'] }]);
  await tablet.write(id, 'Tablet');
  tablet.setNetwork(true);
  const next = await plan(ana, seriesId, '2030-01-08');
  for (const device of [ben, tablet]) await arrived(device, next);
  await eventually(() => ana.words(id)).toContain('Tablet');
  for (const device of [ana, ben, tablet])
    expect(await device.room(id)).toMatchObject({ seals: [expect.any(String)], members: [{}, {}] });
  expect(await phone.words(next)).toBeNull();
});

test('a lost device is shut out of a meeting that its owner has deleted, and others still use', async () => {
  const { ana, ben, id, open, invite, member } = await startTeam();
  await ben.join(invite);
  await member('Ben');
  const phone = await addDevice(ana);
  await eventually(() => phone.room(id)).not.toBeNull();
  await open.dispose();
  await ana.library.remove(id);
  await lose(ana, phone);
  await eventually(async () => (await ben.room(id))?.wasHandedOver).toBe(true);
  await eventually(async () => (await phone.room(id))?.ended).toBeDefined();
  await ben.write(id, 'Later');
  await ana.library.restore(id);
  await eventually(() => ana.words(id)).toContain('Later');
  expect([(await ana.room(id))?.newRole, (await ben.room(id))?.newRole]).toEqual([undefined, undefined]);
});

test('two resets around a restore of the relay: both groups are told, and a new link brings them together', async () => {
  const { server, ana, ben, id, open, seriesId, link } = await startSharedWeekly();
  const phone = await addDevice(ana);
  await arrived(phone, id, seriesId);
  await server.backUp();
  phone.setNetwork(false);
  await targetOf(ana, link, link);
  await open.sync.changeAccess({});
  for (const device of [ana, ben]) {
    for (const each of [id, seriesId])
      await eventually(async () => (await device.room(each))?.seals).toHaveLength(1);
    await eventually(async () => (await device.room(id))?.seriesSeals).toHaveLength(1);
    device.setNetwork(false);
  }
  await server.restore();
  phone.setNetwork(true);
  await targetOf(phone, link, link);
  const hers = await phone.open(id);
  await hers.sync.changeAccess({});
  await hers.dispose();
  await phone.write(seriesId, 'Apart');
  for (const device of [ana, ben]) device.setNetwork(true);
  for (const device of [ben, phone])
    for (const each of [id, seriesId])
      await eventually(async () => (await device.room(each))?.isSplit).toBe(true);
  await phone.join(await open.sync.inviteFor(SERIES));
  await eventually(() => ben.words(seriesId)).toContain('Apart');
  expect((await phone.room(seriesId))?.isSplit).toBeUndefined();
  await open.sync.changeAccess({});
  for (const device of [ana, ben])
    for (const each of [id, seriesId])
      await eventually(async () => (await device.room(each))?.isSplit).toBeUndefined();
});

test('a meeting that is shared again by itself stays out of its series, also on the owner’s other device', async () => {
  const { server, ana, ben, id, open, seriesId } = await startSharedWeekly();
  const phone = await addDevice(ana);
  await arrived(phone, id, seriesId);
  await memberOf(ana, seriesId, 'Ben');
  await open.sync.stopSharing();
  for (const device of [phone, ben])
    await eventually(() => device.room(id)).toMatchObject({ ended: 'deleted' });
  await ana.write(id, 'Private');
  await open.sync.share([server.address]);
  await open.sync.inviteFor(SERIES, 'preview');
  await eventually(() => phone.words(id)).toContain('Private');
  await arrived(ben, await plan(phone, seriesId, '2030-01-08'));
  expect(await ben.room(id)).toMatchObject({ ended: 'deleted' });
  expect((await phone.room(id))?.invite.series).toBeUndefined();

  await open.sync.inviteFor(SERIES);
  await eventually(() => ben.words(id)).toContain('Private');
  await eventually(async () => (await phone.room(id))?.invite.series).toBeDefined();
});
