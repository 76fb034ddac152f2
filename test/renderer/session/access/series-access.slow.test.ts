import { beforeEach, expect, test, vi } from 'vitest';
import { seriesMembersKey } from '../../../../renderer/session/access/series-members.ts';
import { addToLink } from '../../../../renderer/session/access/series-sharing.ts';
import { listMeetings } from '../../../../renderer/session/library/read-library.ts';
import { beginRestoring } from '../../../../renderer/session/library/restoring.ts';
import { addTask } from '../../../../renderer/session/series/task-list.ts';
import { backUpLibrary } from '../../../../renderer/storage/backups/back-up.ts';
import { restoreMeeting } from '../../../../renderer/storage/backups/restore.ts';
import { refreshIndex } from '../../../../renderer/storage/lists/meeting-index.ts';
import { post } from '../../../../renderer/sync/relay/room-admin.ts';
import { accessForMeeting, writeSeriesEntry } from '../../../../renderer/sync/relay/series-entry.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { occurrenceId, taskListId } from '../../../../shared/domain/series/next-id.ts';
import type { BackupFolder } from '../../../../shared/ipc/backups.ts';
import { openTestDb } from '../../storage/test-db.ts';
import { date } from '../series/desk.ts';
import { newId, testPage } from '../test-session.ts';
import { eventually, startDevice, startServer, without } from './team.ts';
import { addWeek, arrived, listedIn, memberOf, SERIES, startSharedWeekly, targetOf } from './weekly-team.ts';

vi.setConfig({ testTimeout: 120_000 });
beforeEach(() => void testPage());

const TASK = { text: 'Book the room', assignees: [], due: null };

test('a meeting whose sharing has stopped is in no new link, and returns to the same series', async () => {
  const { server, ana, ben, id, open, seriesId } = await startSharedWeekly();
  const second = await ana.open(occurrenceId(seriesId, date('2030-01-08')));
  for (const each of [seriesId, second.id]) await memberOf(ana, each, 'Ben');
  await ben.quit();
  await open.sync.stopSharing();
  // Ben has the first meeting open, and works offline in it: he does not learn that it has gone.
  await (await ben.open(id)).sync.setOffline(true);
  ben.launch();
  await eventually(async () => (await ben.room(seriesId))?.seriesSeals).toHaveLength(1);
  const third = (await ben.open(occurrenceId(seriesId, date('2030-01-15')))).id;
  await arrived(ana, third);
  const link = await second.sync.inviteFor(SERIES);
  expect(await listedIn(ana, link)).toEqual([seriesId, second.id, third].sort());

  await open.sync.share([server.address]);
  const again = await open.sync.inviteFor(SERIES);
  expect(again.series).toEqual(link.series);
  const cy = await startDevice('Cy');
  await cy.join(again);
  await arrived(cy, id, seriesId, second.id);
  await (await ben.open(id)).sync.setOffline(false);
  await ana.write(id, 'Back');
  await eventually(() => ben.words(id)).toContain('Back');
});

test('a removal covers the series document, the task list, and meetings that the owner does not have', async () => {
  const { ana, ben, id, open, seriesId } = await startSharedWeekly();
  await addTask(ben.services, seriesId, TASK);
  const unseen = (await ben.open(occurrenceId(seriesId, date('2030-01-08')))).id;
  const all = [id, seriesId, taskListId(seriesId), unseen];
  await arrived(ana, ...all);
  await ana.library.remove(unseen);
  for (const each of all) await memberOf(ben, each, 'Ben');
  await open.sync.changeAccess(without(await memberOf(ana, id, 'Ben')));
  for (const each of all) await eventually(() => ben.room(each)).toMatchObject({ ended: 'removed' });
  await eventually(async () => (await ana.room(id))?.seals).toHaveLength(1);
  const cy = await startDevice('Cy');
  await cy.join(await open.sync.inviteFor(SERIES));
  for (const each of all) await memberOf(cy, each, 'Cy');
});

test('a new link brings the whole series to somebody who was removed, or who tried an old link first', async () => {
  const { server, ana, ben, id, open, seriesId, link } = await startSharedWeekly();
  const next = await ana.open(occurrenceId(seriesId, date('2030-01-08')));
  const apart = await ana.open(await ana.create());
  await ben.join(await apart.sync.share([server.address]));
  for (const each of [seriesId, next.id]) await memberOf(ana, each, 'Ben');
  await apart.sync.changeAccess(without(await memberOf(ana, apart.id, 'Ben')));
  await open.sync.changeAccess(without(await memberOf(ana, id, 'Ben')));
  for (const each of [id, seriesId, next.id, apart.id])
    await eventually(() => ben.room(each)).toMatchObject({ ended: 'removed' });
  const cy = await startDevice('Cy');
  await cy.join(link);
  await eventually(() => cy.room(id)).toMatchObject({ ended: 'expired' });

  await eventually(async () => (await ana.room(next.id))?.seals).toHaveLength(1);
  const view = await next.sync.inviteFor({ role: 'view', scope: 'series' });
  const { series } = await next.sync.inviteFor(SERIES);
  if (!series) throw new Error('No series');
  // An editor can list any id. A copy that never was in the series stays out of it.
  const stray = { meeting: apart.id, title: '', access: accessForMeeting(series, apart.id) };
  await post(await targetOf(ana, view, series), [writeSeriesEntry(series, stray)]);
  for (const each of [id, seriesId]) await ana.write(each, 'Since');
  for (const device of [ben, cy]) {
    await device.join(view);
    for (const each of [id, seriesId]) await eventually(() => device.words(each)).toContain('Since');
    expect((await device.room(id))?.invite.writeKey, 'as a viewer').toBeDefined();
  }
  expect(await ben.room(apart.id)).toMatchObject({ ended: 'removed' });
});

test('a series moves to another server as a whole, and can be left and joined again as a whole', async () => {
  const { ana, ben, id, open, seriesId } = await startSharedWeekly();
  const relays = [(await startServer()).address];
  await open.sync.setRelays(relays);
  for (const each of [id, seriesId])
    await eventually(async () => (await ben.room(each))?.invite.relays).toEqual(relays);

  await (await ben.open(id)).sync.leaveRoom('series');
  expect([await ben.room(id), await ben.room(seriesId)]).toEqual([null, null]);
  await ben.write(seriesId, 'Apart');
  const next = await ana.open(occurrenceId(seriesId, date('2030-01-08')));
  await eventually(() => ana.room(next.id)).not.toBeNull();
  await ben.join(await next.sync.inviteFor(SERIES));
  await eventually(() => ana.words(seriesId)).toContain('Apart');
  await eventually(() => ben.room(id)).not.toBeNull();
});

test('a newcomer fetches the meeting of the invite, the series, its tasks, and then the newest meetings', async () => {
  const { ana, ben, id, seriesId, link } = await startSharedWeekly();
  await ben.quit();
  await addTask(ana.services, seriesId, TASK);
  const archive: MeetingId[] = [];
  // Listed one by one, in no order of their dates.
  for (const day of [4, 1, 6, 2, 5, 3]) {
    const week = await addWeek(ana, `2029-12-0${day}`, { seriesId });
    archive[6 - day] = week;
    await addToLink(ana.library, await vi.waitUntil(() => ana.room(id)), [{ id: week }]);
    await eventually(() => ana.room(week)).not.toBeNull();
  }
  await ana.synced(taskListId(seriesId));
  const cy = await startDevice('Cy');
  const fetched = new Set<MeetingId>();
  const open = cy.library.open;
  let resume = (): void => {};
  const held = new Promise<void>((resolve) => {
    resume = resolve;
  });
  vi.spyOn(cy.library, 'open').mockImplementation(async (each, ...rest) => {
    fetched.add(each);
    if (archive.includes(each)) await held;
    return open(each, ...rest);
  });
  await cy.join(link);
  await arrived(cy, id, seriesId, taskListId(seriesId));
  await cy.write(id, 'Early');
  const waiting = (await listMeetings(cy.library)).filter((each) => each.waiting);
  expect(waiting.length).toBeGreaterThan(0);
  resume();
  await arrived(cy, ...archive);
  expect([...fetched]).toEqual([id, seriesId, taskListId(seriesId), ...archive]);
  await eventually(() => ana.words(id)).toContain('Early');
});

test('a backup restores a series with its sharing, although the server offers the same documents meanwhile', async () => {
  const { ana, ben, id, seriesId, link } = await startSharedWeekly();
  await ana.quit();
  await ana.write(seriesId, 'Unsent');
  const files = new Map<string, Uint8Array>();
  const write: BackupFolder['write'] = async ({ meeting, bytes }) => {
    files.set(meeting, bytes);
    return null;
  };
  const folder = { list: async () => [], write } as unknown as BackupFolder;
  await backUpLibrary(await openTestDb(ana.place), folder, 'export', 1);

  const fresh = await startDevice('Ana');
  const db = await openTestDb(fresh.place);
  const restore = async (each: MeetingId) => {
    const read = async () => files.get(each) ?? new Uint8Array();
    const restored = await restoreMeeting(db, read, each, 1, { newId, title: (title) => title });
    await refreshIndex(db);
    return restored.id;
  };
  const end = beginRestoring();
  await restore(id);
  await eventually(
    () => link.series && fresh.library.settings.get(seriesMembersKey(link.series)),
  ).toHaveLength(2);
  await fresh.write(id, 'Restored');
  await eventually(() => ben.words(id)).toContain('Restored');
  expect(await restore(seriesId).finally(end)).toBe(seriesId);
  await eventually(() => ben.words(seriesId)).toContain('Unsent');
  await (await fresh.open(id)).sync.changeAccess(without(await memberOf(fresh, id, 'Ben')));
  await eventually(() => ben.room(seriesId)).toMatchObject({ ended: 'removed' });
});
