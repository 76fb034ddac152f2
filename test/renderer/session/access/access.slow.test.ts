import { beforeEach, expect, test, vi } from 'vitest';
import { adoptRotation } from '../../../../renderer/session/access/membership.ts';
import { inheritSeries } from '../../../../renderer/session/access/series-link.ts';
import { rotationsOf } from '../../../../renderer/session/access/stored-rotations.ts';
import { NO_ROOM } from '../../../../renderer/session/library/rooms/room-memory.ts';
import { adoptMeetings } from '../../../../renderer/session/series/adopt-meetings.ts';
import { relayKeysOf } from '../../../../renderer/sync/relay/keys.ts';
import { writeRecord } from '../../../../renderer/sync/relay/records.ts';
import { post } from '../../../../renderer/sync/relay/room-admin.ts';
import { accessForMeeting, writeSeriesEntry } from '../../../../renderer/sync/relay/series-entry.ts';
import { addDay } from '../../../../shared/doc/commands/days.ts';
import { editMeta } from '../../../../shared/doc/commands/meeting.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import type { CalendarDate } from '../../../../shared/domain/time.ts';
import type { Invite, RoomAccess } from '../../../../shared/invite/invite.ts';
import { newId, testPage } from '../test-session.ts';
import { type Device, eventually, startDevice, startTeam, without } from './team.ts';

vi.setConfig({ testTimeout: 120_000 });
beforeEach(() => void testPage());

async function targetOf({ hub }: Device, { relays }: Invite, access: RoomAccess) {
  const { client } = await vi.waitUntil(() => hub.pool.online(relays)[0], 30_000);
  return { client, keys: relayKeysOf(access), device: hub.device };
}

async function planNext(device: Device, previous: MeetingId, word: string): Promise<MeetingId> {
  const id = await device.create(`${previous}-next` as MeetingId);
  await inheritSeries(device.library, previous, id);
  await device.write(id, word);
  return id;
}

test('a viewer follows but cannot write, stays a viewer under new keys, and can be given the edit link', async () => {
  const { ana, ben, id, open, member } = await startTeam();
  const link = await open.sync.inviteFor({ role: 'view', scope: 'meeting' });
  await ben.join(link);
  const viewed = await ben.open(id);
  await eventually(viewed.access.getState).toEqual({ kind: 'read-only', reason: 'view-only' });
  expect(await member('Ben')).toMatchObject({ role: 'view' });
  expect(await ben.write(id, 'no')).toEqual({ ok: false, error: 'You can only view this meeting.' });
  const target = await targetOf(ben, link, link);
  await expect(post(target, [writeRecord(target.keys, { type: 'files' })])).rejects.toMatchObject({
    code: 'forbidden',
  });
  await expect(viewed.sync.changeAccess({})).rejects.toMatchObject({ code: 'forbidden' });

  await open.sync.changeAccess({});
  await ana.write(id, 'after');
  await eventually(() => ben.words(id)).toBe('after');
  expect(viewed.access.getState()).toMatchObject({ reason: 'view-only' });

  for (const role of ['edit', 'view'] as const)
    await ben.join(await open.sync.inviteFor({ role, scope: 'meeting' }));
  await ben.write(id, 'yes');
  await eventually(() => ana.words(id)).toBe('after yes');
  await eventually(() => member('Ben')).toMatchObject({ role: 'edit' });
});

test('the removed person is told and cut off; someone offline through two resets returns with their edits', async () => {
  const { ana, ben, id, open, invite, member } = await startTeam();
  const [cy, stranger] = [await startDevice('Cy'), await startDevice('Stranger')];
  for (const device of [ben, cy]) {
    await device.join(invite);
    await eventually(async () => (await device.room(id))?.members?.map(({ key }) => key)).toContain(
      device.hub.device.id,
    );
    await eventually(() => device.words(id)).toBe('');
    await device.quit();
  }
  await ben.write(id, 'offline');
  await cy.write(id, 'unwanted');
  await open.sync.changeAccess(without(await member('Cy')));
  await open.sync.changeAccess({});
  await ana.write(id, 'secret');

  cy.launch();
  await eventually(() => cy.room(id)).toMatchObject({ ended: 'removed' });
  ben.launch();
  for (const device of [ana, ben]) await eventually(() => device.words(id)).toBe('offline secret');
  expect(await cy.words(id)).toBe('unwanted');
  expect((await ana.room(id))?.members?.map(({ name }) => name).sort()).toEqual(['Ana', 'Ben']);
  await stranger.join(invite);
  await eventually(() => stranger.room(id)).toMatchObject({ ended: 'expired' });
  expect(await stranger.words(id)).toBeNull();
});

test('a removal outlasts restoring the relay to before it', async () => {
  const { server, ana, ben, id, open, invite, member } = await startTeam();
  await ben.join(invite);
  await eventually(async () => (await ben.room(id))?.members).toHaveLength(2);
  await ben.quit();
  await server.backUp();
  await targetOf(ana, invite, invite);
  await open.sync.changeAccess(without(await member('Ben')));
  await eventually(async () => (await ana.room(id))?.seals).toHaveLength(1);
  await ana.synced(id);
  await server.restore();
  ben.launch();
  await eventually(() => ben.room(id)).toMatchObject({ ended: 'removed' });
});

test('a rotation that came from a peer is delivered to a relay that lacks it, and the old log is still read', async () => {
  const { server, ana, ben, id, open, invite, member } = await startTeam();
  await ben.join(invite);
  await member('Ben');
  await ben.quit();
  await ana.write(id, 'before');
  await ana.synced(id);
  await server.backUp();
  await targetOf(ana, invite, invite);
  await open.sync.changeAccess({});
  const rotation = await vi.waitUntil(async () => rotationsOf((await ana.room(id))?.seals)[0], 30_000);
  await ana.quit();
  await server.restore();

  await adoptRotation(ben.hub, await vi.waitUntil(() => ben.room(id)), rotation);
  ben.launch();
  await eventually(async () => (await ben.room(id))?.invite.secret).toEqual(
    (await ana.room(id))?.invite.secret,
  );
  expect(await ben.words(id)).toBe('before');
  await expect(
    post(await targetOf(ben, invite, invite), [writeRecord(relayKeysOf(invite), { type: 'files' })]),
  ).rejects.toThrow('Relay request failed');
});

test('when the owner stops sharing, everyone keeps a copy', async () => {
  const { ana, ben, id, open, invite } = await startTeam();
  await ben.join(invite);
  await eventually(() => ben.words(id)).toBe('');
  await open.sync.stopSharing();
  await eventually(() => ben.room(id)).toMatchObject({ ended: 'deleted' });
  expect([await ana.room(id), await ana.words(id), await ben.words(id)]).toEqual([null, '', '']);
});

test('a series link brings each next meeting, whoever plans it; a meeting link does not', async () => {
  const { ana, ben, id, open } = await startTeam();
  const [viewer, guest] = [await startDevice('Viewer'), await startDevice('Guest')];
  await ben.join(await open.sync.inviteFor({ role: 'edit', scope: 'series' }));
  await viewer.join(await open.sync.inviteFor({ role: 'view', scope: 'series' }));
  await guest.join(await open.sync.inviteFor({ role: 'edit', scope: 'meeting' }));
  await eventually(() => guest.words(id)).toBe('');
  await ana.quit();
  const next = await planNext(ben, id, 'bens');
  await eventually(() => viewer.words(next)).toBe('bens');
  await planNext(ana, id, 'anas');
  ana.launch();
  for (const device of [ana, ben, viewer]) await eventually(() => device.words(next)).toBe('anas bens');
  expect((await viewer.write(next, 'no')).ok).toBe(false);
  expect((await ben.room(next))?.invite.owner).toEqual(ana.hub.device.publicKey);
  expect(await guest.room(next)).toBeNull();
});

test('removal from a series covers all its meetings, also those that others missed or planned offline', async () => {
  const { ana, ben, id, open, member } = await startTeam();
  const cy = await startDevice('Cy');
  const link = await open.sync.inviteFor({ role: 'edit', scope: 'series' });
  for (const device of [ben, cy]) await device.join(link);
  const second = await planNext(ana, id, 'second');
  await eventually(() => ben.words(second)).toBe('second');
  await ben.quit();
  const third = await planNext(ana, second, 'third');
  const fourth = await planNext(ana, third, 'fourth');
  for (const meeting of [second, third, fourth])
    await eventually(async () => (await cy.room(meeting))?.members?.map(({ name }) => name)).toContain('Cy');
  await planNext(ben, second, 'apart');
  await open.sync.changeAccess(without(await member('Cy')));
  for (const meeting of [id, second, third, fourth])
    await eventually(() => cy.room(meeting)).toMatchObject({ ended: 'removed' });

  ben.launch();
  await eventually(() => ben.words(fourth)).toBe('fourth');
  await eventually(() => ana.words(third)).toBe('apart third');
  const fifth = await planNext(ben, fourth, 'fifth');
  await eventually(() => ana.words(fifth)).toBe('fifth');
  expect(await cy.room(fifth)).toBeNull();
  expect((await ana.room(fifth))?.invite.secret).not.toEqual(
    accessForMeeting(link.series as RoomAccess, fifth).secret,
  );
});

test('a series cannot claim a private meeting by naming its id, nor list one that its owner does not own', async () => {
  const { ana, ben, open } = await startTeam();
  const link = await open.sync.inviteFor({ role: 'edit', scope: 'series' });
  const series = link.series as RoomAccess;
  const [other, mine] = ['other' as MeetingId, await ben.create()];
  const entries = [other, mine].map((meeting) =>
    writeSeriesEntry(series, { meeting, title: '', access: accessForMeeting(series, meeting) }),
  );
  const foreign = 'foreign' as MeetingId;
  entries.push(
    writeSeriesEntry(series, {
      meeting: foreign,
      title: '',
      access: { ...series, owner: ben.hub.device.publicKey },
    }),
  );
  await post(await targetOf(ana, link, series), entries);
  await ben.join(link);
  // Entries are taken newest first.
  await eventually(() => ben.room(other)).not.toBeNull();
  expect([await ben.room(mine), await ben.room(foreign)]).toEqual([null, null]);
});

test('a new series takes in later meetings that are already planned, and no earlier ones', async () => {
  const { ana, ben, id, open } = await startTeam();
  const [earlier, later] = [await ana.create(), await ana.create()];
  for (const [index, meeting] of [earlier, id, later].entries())
    await ana.edit(meeting, (doc) => {
      editMeta(doc, { series: 'Weekly' });
      return Boolean(addDay(doc, newId, { date: `2030-01-1${index}` as CalendarDate }));
    });
  await adoptMeetings(ana.services);
  await ben.join(await open.sync.inviteFor({ role: 'view', scope: 'series' }));
  await eventually(() => ben.words(later)).toBe('');
  expect(await ana.memory(earlier)).toEqual(NO_ROOM);
});

test('when sharing of one meeting stops, its series link lets nobody into the next; members carry on', async () => {
  const { ana, ben, id, open } = await startTeam();
  const link = await open.sync.inviteFor({ role: 'edit', scope: 'series' });
  await ben.join(link);
  const next = await planNext(ana, id, 'second');
  await eventually(async () => (await ana.room(next))?.members?.map(({ name }) => name)).toContain('Ben');
  await open.sync.stopSharing();
  await ana.write(next, 'third');
  await eventually(() => ben.words(next)).toBe('second third');
  const stranger = await startDevice('Stranger');
  await stranger.join(link);
  await eventually(() => stranger.room(id)).toMatchObject({ ended: 'deleted' });
  await eventually(async () => (await stranger.room(id))?.invite.series).toBeUndefined();
  expect(await stranger.words(next)).toBeNull();
});
