import { beforeEach, expect, test } from 'vitest';
import { chipWords } from '../../../../renderer/features/share/status/sync-words.ts';
import type { OpenMeeting } from '../../../../renderer/session/meeting/open-meeting.ts';
import { startProxy } from '../../../support/company-proxy.ts';
import { testPage } from '../test-session.ts';
import { eventually, remoteAddress, startDevice, startServer, startTeam } from './team.ts';
import { arrived, plan, startSharedWeekly } from './weekly-team.ts';

beforeEach(() => void testPage());

const chip =
  ({ sync }: OpenMeeting) =>
  (): string => {
    const status = sync.status.getState();
    const { main, rest } = chipWords(status, { shared: true, onTheWay: status.unsent });
    return `${main}, ${rest}`;
  };
const upToDate =
  ({ sync }: OpenMeeting) =>
  (): (boolean | null)[] =>
    sync.people.getState().people.map((person) => person.upToDate);

test('a guest is neither synced nor up to date until the words that a full server refused arrive', async () => {
  const { server, ana, ben, id, open, invite } = await startTeam({ quotas: { totalBytes: 50_000 } });
  await ben.join(invite);
  const guest = await ben.open(id);
  await eventually(chip(guest)).toBe('2 online, Synced');
  await eventually(upToDate(open)).toEqual([true]);
  open.doc.getText('large').insert(0, 'x'.repeat(100_000));
  await eventually(chip(open)).toBe('2 online, sync server is full');
  expect(upToDate(open)()).toEqual([false]);
  await eventually(chip(guest)).toBe('2 online, changes missing');

  await ana.quit();
  await ben.quit();
  const restarted = await (await startDevice('Ben', undefined, ben.place)).open(id);
  await eventually(chip(restarted)).toBe('Nobody else here, changes missing');
  await server.restart();
  ana.launch();
  await eventually(chip(restarted)).toBe('Nobody else here, Synced');
  expect(restarted.doc.getText('large').length).toBe(100_000);
});

test('a viewer who comes after a full server refused a deletion is told of it', async () => {
  const { server, ana, ben, id, open } = await startTeam();
  open.doc.getText('note').insert(0, 'wrong');
  await eventually(() => open.sync.status.getState().unsent).toBe(0);
  await server.restart(undefined, { quotas: { totalBytes: 1 } });
  open.doc.getText('note').delete(0, 5);
  await eventually(chip(open)).toBe('Not syncing, sync server is full');
  await ben.join(await open.sync.inviteFor({ role: 'view', scope: 'meeting' }));
  await eventually(chip(await ben.open(id))).toBe('2 online, changes missing');
  await eventually(chip(open)).toBe('2 online, sync server is full');
  expect(upToDate(open)()).toEqual([false]);
  expect(ana.seen.warnsOnQuit).toBe(true);
});

test('when a proxy’s login expires the status asks to sign in, and syncing resumes afterwards', async () => {
  const proxy = await startProxy(Number(new URL((await startServer()).address).port));
  const ana = await startDevice('Ana');
  const open = await ana.open(await ana.create());
  await open.sync.share([remoteAddress(proxy.port)]);
  await ana.synced(open.id);
  proxy.set('sign-in');
  open.doc.getText('note').insert(0, 'meanwhile');
  await eventually(chip(open)).toMatch(/^Sign-in needed, 1 /);
  proxy.set('open');
  await eventually(chip(open)).toBe('Nobody else here, Synced');
});

test('a refusal shows in the next meeting of the series, and reaches a newcomer after its writer has left', async () => {
  const server = await startServer();
  const { ana, ben, id, open, seriesId, link } = await startSharedWeekly(server);
  const nextId = await plan(ana, seriesId, '2030-01-08');
  await arrived(ben, nextId);
  await open.dispose();
  const [host, guest, first] = [await ana.open(nextId), await ben.open(nextId), await ben.open(id)];
  await server.restart(undefined, { quotas: { totalBytes: 300_000 } });
  for (const each of [host, guest]) await eventually(chip(each)).toBe('2 online, Synced');
  first.doc.getText('large').insert(0, 'x'.repeat(400_000));
  await eventually(chip(host)).toBe('2 online, changes missing');
  await first.dispose();
  await eventually(chip(guest)).toBe('2 online, changes not stored');
  await ben.quit();

  await server.restart(undefined, { quotas: { totalBytes: 1 } });
  const cleo = await startDevice('Cleo');
  await cleo.join(link);
  await arrived(cleo, id, nextId);
  const newcomer = await cleo.open(nextId);
  await eventually(chip(newcomer)).toBe('2 online, changes missing');
  // Publish warns by this, also without a connection.
  await newcomer.sync.setOffline(true);
  expect(newcomer.sync.status.getState().lacksChanges).toBe(true);

  await server.restart();
  const back = await (await startDevice('Ben', undefined, ben.place)).open(nextId);
  for (const each of [host, back]) await eventually(chip(each)).toMatch(/Synced/);
}, 90_000);
