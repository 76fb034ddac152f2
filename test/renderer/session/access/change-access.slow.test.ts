import { beforeEach, expect, test, vi } from 'vitest';
import { joinListed } from '../../../../renderer/session/access/join-listed.ts';
import { readSeriesMembers } from '../../../../renderer/session/access/series-members.ts';
import { rotationsOf } from '../../../../renderer/session/access/stored-rotations.ts';
import { updateRoom } from '../../../../renderer/session/library/rooms/shared-meetings.ts';
import { relayKeysOf } from '../../../../renderer/sync/relay/keys.ts';
import { deliverPolicy, readEntries } from '../../../../renderer/sync/relay/room-admin.ts';
import { writeDeletion } from '../../../../renderer/sync/relay/rotation-policy.ts';
import { addToSeriesLog, emptySeriesLog } from '../../../../renderer/sync/relay/series-log.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { roleOf } from '../../../../shared/invite/invite.ts';
import { testPage } from '../test-session.ts';
import { type Device, eventually, startDevice, without } from './team.ts';
import {
  arrived,
  memberOf,
  plan,
  repeat,
  SERIES,
  startSharedWeekly,
  startWeekly,
  targetOf,
} from './weekly-team.ts';

vi.setConfig({ testTimeout: 120_000 });
beforeEach(() => void testPage());

const membersOfSeries = async (device: Device, id: MeetingId) => {
  const series = (await device.room(id))?.invite.series;
  return series
    ? (await readSeriesMembers(device.library.settings, series)).map(({ name }) => name).sort()
    : [];
};

const moved = (device: Device, id: MeetingId, times: number) =>
  eventually(async () => {
    const room = await device.room(id);
    return [room?.seals?.length, room?.seriesSeals?.length];
  }).toEqual([times, times]);

test.each([
  ['keeps the series, because the owner had heard of him', true],
  ['is told that he lost it, if she had not', false],
])('after the relay is restored to before Ben joined and links are reset, he %s', async (_, hasHeard) => {
  const { server, ana, ben, id, open } = await startWeekly();
  const seriesId = await repeat(ana, open);
  const meetingLink = await open.sync.share([server.address]);
  const link = await open.sync.inviteFor(SERIES);
  await eventually(() => ana.room(seriesId)).not.toBeNull();
  await ana.synced(seriesId);
  await server.backUp();
  await ben.join(meetingLink);
  await memberOf(ana, id, 'Ben');
  if (!hasHeard) ana.setNetwork(false);
  await ben.join(link);
  await eventually(() => membersOfSeries(hasHeard ? ana : ben, id)).toContain('Ben');
  ben.setNetwork(false);
  ana.setNetwork(false);
  await server.restore();
  ana.setNetwork(true);
  await targetOf(ana, link, link);
  await open.sync.changeAccess({});
  const next = await plan(ana, seriesId, '2030-01-08');
  ben.setNetwork(true);
  if (hasHeard) return arrived(ben, next);
  await eventually(async () => (await ben.room(id))?.lostSeries).toBe(true);
  await moved(ana, id, 1);
  await ben.join(await open.sync.inviteFor(SERIES));
  await arrived(ben, next);
});

test('a meeting that the owner deleted, and nobody else has, opens for a newcomer with its file', async () => {
  const { ana, ben, id, open, seriesId } = await startSharedWeekly();
  await ben.quit();
  const old = await ana.open(await plan(ana, seriesId, '2030-01-08'));
  const file = await ana.attach(old, new File([new Uint8Array(300_000).fill(7)], 'plan.bin'));
  await eventually(() => old.sync.status.getState()).toMatchObject({
    relayUp: true,
    unsent: 0,
    unsentFiles: 0,
  });
  await old.dispose();
  await ana.library.remove(old.id);
  await open.sync.changeAccess({});
  await moved(ana, id, 1);
  const cy = await startDevice('Cy');
  await cy.join(await open.sync.inviteFor(SERIES));
  await eventually(() => cy.words(old.id)).toContain('Planned');
  const theirs = await cy.open(old.id);
  await eventually(() => theirs.files.states.getState().get(file)?.here).toBe(true);
});

test.each([0, 2])(
  'a removal that was cut off after %i meetings is finished at the next start',
  async (cutAt) => {
    const { ana, ben, id, open, seriesId } = await startSharedWeekly();
    const all = [
      id,
      seriesId,
      await plan(ana, seriesId, '2030-01-08'),
      await plan(ana, seriesId, '2030-01-15'),
    ];
    for (const each of all) await memberOf(ana, each, 'Ben');
    const cut = ({ done }: { done: number }) => done === cutAt && ana.setNetwork(false);
    await expect(open.sync.changeAccess(without(await memberOf(ana, id, 'Ben')), cut)).rejects.toThrow();
    await ana.quit();
    expect((await ben.room(id))?.ended).toBeUndefined();

    const again = await startDevice('Ana', undefined, ana.place);
    for (const each of all) await eventually(() => ben.room(each)).toMatchObject({ ended: 'removed' });
    await eventually(() => again.library.settings.get('secret:access-changes')).toEqual([]);
    for (const each of all) await moved(again, each, 1);
    const cy = await startDevice('Cy');
    await cy.join(await (await again.open(id)).sync.inviteFor(SERIES));
    await arrived(cy, ...all);
  },
);

test('an editor becomes a viewer everywhere, is told of unsent edits, and stays one until promoted', async () => {
  const { ana, ben, id, open, seriesId } = await startSharedWeekly();
  const { key } = await memberOf(ana, seriesId, 'Ben');
  await memberOf(ana, id, 'Ben');
  const roles = async () => {
    const rooms = [await ben.room(id), await ben.room(seriesId)];
    return rooms.flatMap((room) => [room?.invite, room?.invite.series]).map((each) => each && roleOf(each));
  };
  ben.setNetwork(false);
  await ben.write(id, 'Unsent');
  await open.sync.changeAccess({ roles: { [key]: 'view' } });
  await open.sync.changeAccess({});
  ben.setNetwork(true);
  for (const each of [id, seriesId]) await moved(ben, each, 2);
  expect(await roles()).toEqual(Array(4).fill('view'));
  expect([(await ben.room(id))?.hasUnsendable, (await ben.room(seriesId))?.hasUnsendable]).toEqual([
    true,
    undefined,
  ]);
  expect(await ana.words(id)).not.toContain('Unsent');
  expect([(await ana.room(id))?.newRole, (await ben.room(id))?.newRole]).toEqual([undefined, 'view']);

  await open.sync.changeAccess({ roles: { [key]: 'edit' } });
  await eventually(roles).toEqual(Array(4).fill('edit'));
  await eventually(() => ana.words(id)).toContain('Unsent');
  expect((await ben.room(id))?.hasUnsendable).toBeUndefined();
  expect([(await ben.room(id))?.newRole, (await ben.room(seriesId))?.newRole]).toEqual(['edit', 'edit']);
});

test.each(['series', 'meeting'] as const)(
  'a viewer of a %s who is made an editor while away can edit, and the old link still lets people join',
  async (scope) => {
    const { ana, id, open, seriesId } = await startSharedWeekly();
    const link = await open.sync.inviteFor({ role: 'view', scope });
    const all = scope === 'series' ? [id, seriesId] : [id];
    const [vic, cy] = [await startDevice('Vic'), await startDevice('Cy')];
    await vic.join(link);
    await arrived(vic, ...all);
    const { key } = await memberOf(ana, id, 'Vic');
    if (scope === 'series') await eventually(() => membersOfSeries(ana, id)).toHaveLength(3);
    vic.setNetwork(false);
    await open.sync.changeAccess({ roles: { [key]: 'edit' } });
    await cy.join(link);
    await arrived(cy, ...all);
    vic.setNetwork(true);
    for (const each of all) await eventually(async () => (await vic.room(each))?.newRole).toBe('edit');
    await vic.write(id, 'Promoted');
    await eventually(() => cy.words(id)).toContain('Promoted');
    expect((await cy.room(id))?.invite.writeKey).toBeDefined();
    expect((await vic.room(id))?.invite.series === undefined).toBe(scope === 'meeting');

    await open.sync.changeAccess({});
    await eventually(async () => (await vic.room(id))?.seals).toHaveLength(1);
    expect((await vic.room(id))?.invite.writeKey).toBeUndefined();
  },
);

test.each(['removed', 'deleted'])(
  'offline edits are marked as undelivered when access ends as %s',
  async (ended) => {
    const { ana, ben, id, open, seriesId } = await startSharedWeekly();
    const { key } = await memberOf(ana, seriesId, 'Ben');
    for (const device of [ana, ben]) await memberOf(device, id, 'Ben');
    ben.setNetwork(false);
    await ben.write(id, 'Unsent');
    await (ended === 'removed'
      ? open.sync.changeAccess({ roles: { [key]: null } })
      : open.sync.stopSharing());
    ben.setNetwork(true);
    await eventually(() => ben.room(id)).toMatchObject({ ended, hasUnsendable: true });
    if (ended === 'removed') await eventually(() => ben.room(seriesId)).toMatchObject({ ended });
    expect((await ben.room(seriesId))?.hasUnsendable).toBeUndefined();
    expect(await ben.words(id)).toContain('Unsent');
    expect(await ana.words(id)).not.toContain('Unsent');
  },
);

test('after a hand-over only the new owner manages, and somebody who was away through it all carries on', async () => {
  const { ana, ben, id, open, seriesId, link } = await startSharedWeekly();
  const cy = await startDevice('Cy');
  await cy.join(link);
  const all = [id, seriesId, await plan(ana, seriesId, '2030-01-08')];
  for (const each of all) for (const name of ['Ben', 'Cy']) await memberOf(ana, each, name);
  cy.setNetwork(false);
  await cy.write(id, 'Away');
  await open.sync.changeAccess({});
  await moved(ana, id, 1);
  await open.sync.changeAccess({ owner: await memberOf(ana, id, 'Ben') });
  for (const device of [ana, ben]) for (const each of all) await moved(device, each, 2);
  await expect(open.sync.changeAccess({})).rejects.toMatchObject({ code: 'forbidden' });
  expect([(await ana.room(id))?.newRole, (await ben.room(id))?.newRole]).toEqual([undefined, 'owner']);

  // She still has the key of the closed rooms.
  const room = await vi.waitUntil(() => ana.room(id));
  const { client } = await targetOf(ana, link, link);
  for (const policy of rotationsOf([...(room.seals ?? []), ...(room.seriesSeals ?? [])]))
    await deliverPolicy(client, ana.hub.device, writeDeletion(ana.hub.device, policy));

  await (await ben.open(id)).sync.changeAccess(without(await memberOf(ben, id, 'Ana')));
  for (const each of all)
    await eventually(() => ana.room(each)).toMatchObject({ ended: 'removed', newRole: 'none' });
  const next = await plan(ben, seriesId, '2030-01-15');
  cy.setNetwork(true);
  await arrived(cy, next);
  await eventually(() => ben.words(id)).toContain('Away');
  for (const each of all) await moved(cy, each, 3);
  const theirs = await vi.waitUntil(() => cy.room(next));
  expect(relayKeysOf(theirs.invite).policy.owner).toEqual(ben.hub.device.publicKey);
  await eventually(() => membersOfSeries(ben, id)).toEqual(['Ben', 'Cy']);
});

test('a meeting that gets new keys while its listing is being read keeps them', async () => {
  const { ana, ben, id, link } = await startSharedWeekly();
  const { series } = link as Required<typeof link>;
  const log = addToSeriesLog(emptySeriesLog(), series, await readEntries(await targetOf(ana, link, series)));
  ben.setNetwork(false);
  await ben.library.settings.update('series.taken', () => []);
  const { invite } = await vi.waitUntil(() => ben.room(id));
  const secret = invite.secret.map((byte) => byte ^ 1);
  const isLive = () => {
    void updateRoom(ben.library, invite, () => ({ invite: { ...invite, secret }, seals: ['kept'] }));
    return true;
  };
  await joinListed({ hub: ben.hub, now: ben.services.now }, { series, relays: link.relays, log, isLive });
  expect(await ben.room(id)).toMatchObject({ invite: { secret }, seals: ['kept'] });
});
