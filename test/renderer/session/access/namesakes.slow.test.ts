// What a name and a claim do to access, around a real relay.
import { beforeEach, expect, test, vi } from 'vitest';
import { isSharedApart } from '../../../../renderer/features/share/members/people-with-access.ts';
import { listMeetings, readRegisters } from '../../../../renderer/session/library/read-library.ts';
import { isOwner } from '../../../../renderer/session/library/rooms/room-memory.ts';
import { joinPeople, sayWhoIAm } from '../../../../renderer/session/meeting/people/join-people.ts';
import { mergeSeries } from '../../../../renderer/session/series/merge-series.ts';
import { personOfUser } from '../../../../shared/doc/people/read-claims.ts';
import { roleOf } from '../../../../shared/invite/invite.ts';
import { present } from '../../../shared/doc/peers.ts';
import { testPage } from '../test-session.ts';
import { eventually, startDevice, without } from './team.ts';
import { addWeek, arrived, memberOf, repeat, SERIES, startSharedWeekly } from './weekly-team.ts';

vi.setConfig({ testTimeout: 120_000 });
beforeEach(() => void testPage());

test('somebody who poses as the owner by name keeps the role of their own link after a reset', async () => {
  const { ana, id, open } = await startSharedWeekly();
  const all = await readRegisters(ana.library);
  const visit = () => ({ id, doc: open.doc, meeting: open.meeting.getState(), all, role: 'host' }) as const;
  const personOf = (user: string) => present(personOfUser(open.doc, visit().meeting.people, user)).id;
  await joinPeople(ana.services, visit());
  const namesakes = [];
  for (const role of ['view', 'edit'] as const) {
    const device = await startDevice(role);
    device.services.me.name = 'Ana';
    await device.join(await open.sync.inviteFor({ ...SERIES, role }));
    await eventually(async () => (await ana.room(id))?.members).toContainEqual(
      expect.objectContaining({ user: role, name: 'Ana' }),
    );
    await sayWhoIAm({ ...ana.services, me: device.services.me }, visit(), personOf('Ana'));
    expect(personOf(role)).toBe(personOf('Ana'));
    namesakes.push({ device, role });
  }
  await open.sync.changeAccess({});
  await ana.write(id, 'Afterwards');
  for (const { device, role } of namesakes) {
    await eventually(() => device.words(id)).toContain('Afterwards');
    const room = present(await device.room(id));
    expect([roleOf(room.invite), isOwner(room)]).toEqual([role, false]);
  }
});

test('a removal from a series reaches the meetings that its owner shared separately, and knows of the others', async () => {
  const { server, ana, ben, id, open, seriesId } = await startSharedWeekly();
  const [earlier, his] = [
    await addWeek(ana, '2029-12-04', { seriesId }),
    await addWeek(ben, '2029-12-11', { seriesId }),
  ];
  const unrelated = await ana.create();
  for (const each of [earlier, unrelated])
    await ben.join(await (await ana.open(each)).sync.share([server.address]));
  await ana.join(await (await ben.open(his)).sync.share([server.address]));
  await arrived(ana, his);
  await arrived(ben, earlier);
  for (const each of [earlier, unrelated, his]) await memberOf(ana, each, 'Ben');
  const member = await memberOf(ana, id, 'Ben');
  const [room, ...others] = await Promise.all([id, seriesId, his].map(ana.room));
  const keptBy = (key: string) => others.map((other) => isSharedApart(other, present(room), [key]));
  expect([keptBy(member.key), keptBy('another')].flat()).toEqual([false, true, false, false]);
  await open.sync.changeAccess(without(member));
  await eventually(() => ben.room(earlier)).toMatchObject({ ended: 'removed' });
  for (const each of [unrelated, his]) {
    await ana.write(each, 'Afterwards');
    await eventually(() => ben.words(each)).toContain('Afterwards');
  }
});

test('a lower role in a series reaches the link of a series that was merged into it', async () => {
  const { server, ana, ben, id, open, seriesId } = await startSharedWeekly();
  const other = await ana.open(await addWeek(ana, '2030-01-01', { title: 'Other', series: 'Other' }));
  const merged = await repeat(ana, other);
  await other.sync.share([server.address]);
  await ben.join(await other.sync.inviteFor(SERIES));
  await arrived(ben, other.id, merged);
  for (const each of [other.id, merged]) await memberOf(ana, each, 'Ben');
  await mergeSeries(ana.services, seriesId, merged);
  await eventually(async () =>
    (await listMeetings(ana.library)).find((each) => each.id === other.id),
  ).toMatchObject({ seriesId });
  await open.sync.changeAccess({ roles: { [(await memberOf(ana, id, 'Ben')).key]: 'view' } });
  for (const each of [id, other.id, merged])
    await eventually(async () => roleOf(present(await ben.room(each)).invite)).toBe('view');
});
