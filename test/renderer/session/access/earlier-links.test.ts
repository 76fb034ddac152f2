// Opening a link again after the keys have changed.
import { beforeEach, expect, test, vi } from 'vitest';
import { isEarlierRoom } from '../../../../renderer/session/access/earlier-rooms.ts';
import { updateRoom } from '../../../../renderer/session/library/rooms/shared-meetings.ts';
import type { Room } from '../../../../renderer/session/sync-types.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { type Invite, withSeries } from '../../../../shared/invite/invite.ts';
import { testPage } from '../test-session.ts';
import { type Device, eventually, startDevice, startTeam, without } from './team.ts';

vi.setConfig({ testTimeout: 120_000 });
beforeEach(() => void testPage());

async function roomAfter(device: Device, id: MeetingId, rotations: number): Promise<Room> {
  await eventually(async () => (await device.room(id))?.seals).toHaveLength(rotations);
  return (await device.room(id)) as Room;
}

test('after a guest is removed, every earlier link leaves a member’s keys alone, and no other link counts as earlier', async () => {
  const { ana, ben, id, open, invite, member } = await startTeam();
  const gus = await startDevice('Gus');
  const view = await open.sync.inviteFor({ role: 'view', scope: 'meeting' });
  for (const device of [ben, gus]) await device.join(invite);
  await member('Ben');
  await open.sync.changeAccess(without(await member('Gus')));
  const second = (await roomAfter(ana, id, 1)).invite;
  await open.sync.changeAccess({});
  const room = await roomAfter(ben, id, 2);

  await ben.quit();
  const before = await ben.memory(id);
  for (const link of [invite, view, second]) await ben.join(link);
  expect(await ben.memory(id)).toEqual(before);

  const others: Invite[] = [
    room.invite,
    { ...invite, secret: new Uint8Array(32).fill(7) },
    { ...invite, owner: gus.hub.device.publicKey },
  ];
  // As 0.6.0 stored it, and as it is once the rotations are too old to be kept.
  for (const stored of [room, { ...room, leftRooms: undefined }, { ...room, seals: undefined }]) {
    expect([invite, view, second].map((link) => isEarlierRoom(stored, link))).toEqual([true, true, true]);
    expect(others.map((link) => isEarlierRoom(stored, link))).toEqual([false, false, false]);
  }
  const hearsay = { ...room, seals: undefined, leftRooms: undefined, carriedRotations: room.seals };
  expect(isEarlierRoom(hearsay, invite)).toBe(false);

  await ben.library.remove(id);
  await ben.join(invite);
  ben.launch();
  expect((await ben.room(id))?.invite.secret).toEqual(room.invite.secret);
  await ben.write(id, 'later');
  await eventually(() => ana.words(id)).toBe('later');
  await eventually(() => gus.room(id)).toMatchObject({ ended: 'removed' });
  await gus.join(invite);
  expect([(await gus.room(id))?.ended, await gus.words(id)]).toEqual(['removed', '']);
});

test('an earlier link of a series changes neither key, also while only the series has moved on', async () => {
  const { ben, id, open, member } = await startTeam();
  const link = await open.sync.inviteFor({ role: 'edit', scope: 'series' });
  await ben.join(link);
  await member('Ben');
  await open.sync.changeAccess({});
  await eventually(async () => (await ben.room(id))?.seriesSeals).toHaveLength(1);
  const { invite } = await roomAfter(ben, id, 1);
  await ben.quit();
  await ben.join(link);
  expect((await ben.room(id))?.invite).toEqual(invite);

  const halfway = withSeries(link, invite.series);
  await updateRoom(ben.library, invite, () => ({ invite: halfway }));
  await ben.join(link);
  expect((await ben.room(id))?.invite).toEqual(halfway);
});
