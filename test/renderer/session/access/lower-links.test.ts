// No link lowers what a device has, also one from before the device joined.
import { beforeEach, expect, test, vi } from 'vitest';
import { viewInvite } from '../../../../renderer/session/access/view-invite.ts';
import { withInvite } from '../../../../renderer/session/access/with-invite.ts';
import { NO_ROOM } from '../../../../renderer/session/library/rooms/room-memory.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import { type Invite, withSeries } from '../../../../shared/invite/invite.ts';
import { testPage } from '../test-session.ts';
import { eventually, startDevice, startTeam } from './team.ts';
import { arrived, MEETING, memberOf, plan, SERIES, startSharedWeekly } from './weekly-team.ts';

vi.setConfig({ testTimeout: 120_000 });
beforeEach(() => void testPage());

test('a member who joined after a reset keeps their keys at every older link, and at one that no relay knows', async () => {
  const { ana, id, open, seriesId, link: old } = await startSharedWeekly();
  await memberOf(ana, seriesId, 'Ben');
  await open.sync.changeAccess({});
  await eventually(async () => (await ana.room(id))?.seriesSeals).toHaveLength(1);
  await eventually(() => open.sync.room.getState().room?.seals).toHaveLength(1);
  const link = await open.sync.inviteFor(SERIES);
  const cy = await startDevice('Cy');
  await cy.join(link);
  await arrived(cy, id, seriesId);
  const before = (await cy.room(id))?.invite;
  for (const each of [old, viewInvite(old), withSeries(old, undefined), withSeries(link, old.series)]) {
    expect(await cy.join(each)).toBe('closed');
    expect((await cy.room(id))?.invite).toEqual(before);
  }
  expect(await cy.join({ ...link, secret: new Uint8Array(32).fill(7) })).toBe('unchecked');
  expect(await cy.join(viewInvite(link))).toBeUndefined();
  expect((await cy.room(id))?.invite).toEqual(before);
  await cy.write(id, 'Still a member');
  await eventually(() => ana.words(id)).toContain('Still a member');
});

test('a working link to another room moves an editor, but not as a viewer, and not the owner', async () => {
  const { server, ana, ben, id, invite } = await startTeam();
  const cy = await startDevice('Cy');
  for (const device of [ben, cy]) await device.join(invite);
  for (const device of [ben, cy]) await arrived(device, id);
  const his = await ben.open(id);
  await his.sync.leaveRoom();
  const other = await his.sync.share([server.address]);
  await eventually(() => his.sync.room.getState().room?.members).toHaveLength(1);
  expect([await cy.join(viewInvite(other)), await ana.join(other)]).toEqual(['weaker', 'weaker']);
  for (const device of [ana, cy]) expect((await device.room(id))?.invite.secret).toEqual(invite.secret);
  expect(await cy.join(other)).toBeUndefined();
  expect((await cy.room(id))?.invite.secret).toEqual(other.secret);
});

test('a link from before sharing stopped leaves the owner’s copy unshared', async () => {
  const { ana, id, open, invite, member } = await startTeam();
  await member('Ana');
  await open.sync.stopSharing();
  expect([await ana.join(invite), await ana.room(id)]).toEqual(['closed', null]);
});

test.each(['view', 'dead'])(
  'a %s link that is opened first does not keep an editor from a meeting of the series',
  async (kind) => {
    const { ana, ben, open, seriesId } = await startSharedWeekly();
    await memberOf(ana, seriesId, 'Ben');
    await ben.quit();
    const next = await plan(ana, seriesId, '2030-01-08');
    const link = viewInvite(await (await ana.open(next)).sync.inviteFor(MEETING));
    if (kind === 'dead') await open.sync.changeAccess({});
    await ben.join(link);
    ben.launch();
    await eventually(async () => (await ben.room(next))?.invite.secret).toEqual(
      (await ana.room(next))?.invite.secret,
    );
  },
);

test('a link with many relays does not push out the one in use', () => {
  const relays = Array.from({ length: 8 }, (_, n) => `wss://old${n}.example.org/signal`);
  const logRelay = 'wss://relay.example.org/signal';
  const invite = { secret: new Uint8Array(32), meeting: 'm', title: '', relays } as unknown as Invite;
  const now = 0 as Instant;
  const room = { invite: { ...invite, relays: [logRelay] }, logRelay, joinedAt: now, offline: false };
  const joined = withInvite({ ...NO_ROOM, room }, invite, { had: true, now });
  expect(joined.room?.invite.relays).toEqual([...relays.slice(0, 7), logRelay]);
});
