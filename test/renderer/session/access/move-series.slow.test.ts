// A series moves while its old address is dead, so that members learn of it only by a link.

import { beforeEach, expect, test, vi } from 'vitest';
import { followSeriesMove } from '../../../../renderer/session/access/series-move.ts';
import { testPage } from '../test-session.ts';
import { type Device, eventually, startDevice, startServer } from './team.ts';
import { arrived, plan, SERIES, startSharedWeekly } from './weekly-team.ts';

vi.setConfig({ testTimeout: 120_000 });
beforeEach(() => void testPage());

test('after a new token, one link brings every meeting of the series along, and an old link none', async () => {
  const server = await startServer();
  const { ana, ben, id, open, seriesId, link } = await startSharedWeekly(server);
  const second = await plan(ana, seriesId, '2030-01-08');
  const cy = await startDevice('Cy');
  await cy.join(await open.sync.inviteFor({ role: 'view', scope: 'series' }));
  for (const device of [ben, cy]) await arrived(device, id, seriesId, second);
  await ben.open(second);
  const relaysOn = (device: Device) =>
    Promise.all([seriesId, second].map(async (each) => (await device.room(each))?.invite.relays));

  await server.requireToken('new');
  for (const each of [seriesId, second]) await ben.write(each, 'Unsent');
  const relays = [`${server.address}?token=new`];
  await open.sync.setRelays(relays);
  await ben.join(await open.sync.inviteFor(SERIES));
  for (const each of [seriesId, second]) await eventually(() => ana.words(each)).toContain('Unsent');

  // A viewer, by the link of a meeting that is new to her.
  const third = await ana.open(await plan(ana, seriesId, '2030-01-15'));
  await eventually(() => third.sync.room.getState().room).not.toBeNull();
  await cy.join(await third.sync.inviteFor({ role: 'view', scope: 'series' }));
  await ana.write(id, 'Since');
  await eventually(() => cy.words(id)).toContain('Since');
  await eventually(() => cy.words(second)).toContain('Unsent');
  for (const device of [ana, ben, cy]) await eventually(() => relaysOn(device)).toEqual([relays, relays]);

  // The server that this link names answers, but has no notice.
  await ben.join({ ...link, relays: [(await startServer()).address, ...link.relays] });
  await ben.write(id, 'Still');
  await eventually(() => ana.words(id)).toContain('Still');
  expect(await relaysOn(ben)).toEqual([relays, relays]);
});

test('the notice of a series adds to its own meetings only, and not after a later move', async () => {
  const { server, ana, id, open, link } = await startSharedWeekly();
  const apart = await ana.open(await ana.create());
  await apart.sync.share([server.address]);
  await open.sync.setRelays([server.address]);
  await ana.quit();
  const { series } = link;
  const revision = (await ana.room(id))?.relaysRevision;
  if (!series || !revision) throw new Error('Not moved');
  const other = `${server.address}?other`;
  await followSeriesMove(ana.library, series, { relays: [other], revision: revision - 1 });
  expect((await ana.room(id))?.invite.relays).toEqual([server.address]);
  await followSeriesMove(ana.library, series, { relays: [other], revision: revision + 1 });
  expect((await ana.room(id))?.invite.relays).toEqual([other, server.address]);
  expect((await ana.room(apart.id))?.invite.relays).toEqual([server.address]);
});
