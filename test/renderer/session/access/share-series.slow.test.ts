import { beforeEach, expect, test, vi } from 'vitest';
import * as Y from 'yjs';
import { reachOfLink } from '../../../../renderer/session/access/series-parts.ts';
import {
  addToLink,
  archiveIn,
  documentsOf,
  findLink,
  outsideLink,
} from '../../../../renderer/session/access/series-sharing.ts';
import { listMeetings } from '../../../../renderer/session/library/read-library.ts';
import { NO_ROOM } from '../../../../renderer/session/library/rooms/room-memory.ts';
import { readMemories } from '../../../../renderer/session/library/rooms/shared-meetings.ts';
import { mergeSeries } from '../../../../renderer/session/series/merge-series.ts';
import { addTask } from '../../../../renderer/session/series/task-list.ts';
import { writeGrants } from '../../../../renderer/sync/relay/records.ts';
import { post, readEntries } from '../../../../renderer/sync/relay/room-admin.ts';
import { editItem } from '../../../../shared/doc/commands/items.ts';
import { appendRunEvent } from '../../../../shared/doc/commands/run.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { confidentialItems } from '../../../../shared/domain/plan/confidential.ts';
import { occurrenceId, taskListId } from '../../../../shared/domain/series/next-id.ts';
import { start } from '../../../shared/domain/presses.ts';
import { para } from '../../../shared/publish/sample-record.ts';
import { date, NEWS, rewrite } from '../series/desk.ts';
import { testPage } from '../test-session.ts';
import { type Device, eventually, startDevice, without } from './team.ts';
import {
  addWeek,
  arrived,
  listedIn,
  MEETING,
  memberOf,
  repeat,
  SERIES,
  startSharedWeekly,
  startWeekly,
  targetOf,
} from './weekly-team.ts';

vi.setConfig({ testTimeout: 120_000 });
beforeEach(() => void testPage());

async function storedBytes({ library }: Device, id: MeetingId): Promise<string> {
  const opened = await library.open(id);
  if (!opened.ok) throw new Error(opened.error.code);
  const bytes = Buffer.from(Y.encodeStateAsUpdate(opened.value.doc)).toString();
  await opened.value.close();
  return bytes;
}

test('a series link that is only shown shares nothing, and works when somebody joins by it', async () => {
  const { server, ana, ben, id, open } = await startWeekly();
  const seriesId = await repeat(ana, open);
  await expect((await ana.open(seriesId)).sync.share([server.address])).rejects.toMatchObject({
    reason: { key: 'share.error.seriesDocument' },
  });
  const untouched = await ana.open(occurrenceId(seriesId, date('2030-01-08')));
  await untouched.sync.share([server.address]);
  const shown = await untouched.sync.inviteFor(SERIES, 'preview');
  const guest = await startDevice('Guest');
  await guest.join(await untouched.sync.inviteFor(MEETING));
  await arrived(guest, untouched.id);
  expect([await ana.memory(seriesId), await listedIn(ana, shown)]).toEqual([NO_ROOM, []]);

  await ben.join(shown);
  await arrived(ben, seriesId, untouched.id);
  expect(await listedIn(ana, shown)).toEqual([seriesId, untouched.id].sort());
  expect([await ana.memory(id), await guest.room(seriesId)]).toEqual([NO_ROOM, null]);
});

test('a series has one link, which takes what anyone adds, and private meetings only on request', async () => {
  const { server, ana, ben, id, seriesId, link } = await startSharedWeekly();
  await ana.quit();
  const next = (await ben.open(occurrenceId(seriesId, date('2030-01-08')))).id;
  await addTask(ben.services, seriesId, { text: 'Book the room', assignees: [], due: null });
  await eventually(() => ben.room(taskListId(seriesId))).not.toBeNull();
  ana.launch();
  await arrived(ana, next, taskListId(seriesId));

  const past = (on: string) => addWeek(ana, on, { seriesId }, [para('A slip of the tongue')]);
  const [first, second, third] = [
    await past('2029-12-04'),
    await past('2029-12-11'),
    await past('2029-12-18'),
  ];
  await ana.edit(second, (doc) => rewrite(doc, NEWS, () => []));
  expect(await storedBytes(ana, second)).toContain('tongue');
  const apart = await ana.open(await addWeek(ana, '2030-01-01', { title: 'Other' }));
  const other = await repeat(ana, apart);
  await mergeSeries(ana.services, seriesId, other);
  const guest = await startDevice('Guest');
  await guest.join(await (await ana.open(third)).sync.share([server.address]));
  const { sync } = await ana.open(first);
  await sync.share([server.address]);
  expect((await sync.inviteFor(SERIES, 'preview')).series).toEqual(link.series);
  expect((await ana.room(first))?.invite.series).toBeUndefined();
  expect((await sync.inviteFor(SERIES)).series).toEqual(link.series);
  await arrived(ben, first);
  expect(await listedIn(ana, link)).toEqual([id, seriesId, next, taskListId(seriesId), first].sort());

  const memories = await readMemories(ana.library);
  const memoryOf = (each: MeetingId) => memories.get(each) ?? NO_ROOM;
  const documents = documentsOf(await listMeetings(ana.library), seriesId);
  const holder = await vi.waitUntil(() => findLink(documents, memoryOf));
  const archive = outsideLink(documents, memoryOf, holder);
  expect(archive.map((each) => each.id).sort()).toEqual([second, third, other, apart.id].sort());
  await addToLink(ana.library, holder, archive);
  await arrived(ben, second, third, other, apart.id);
  expect(await storedBytes(ben, second)).not.toContain('tongue');
  await ben.write(third, 'Bens');
  await eventually(() => guest.words(third)).toContain('Bens');
  expect((await guest.room(third))?.invite.series).toBeUndefined();
});

test('a former guest who gets the series link is not asked to share the meetings that they were invited to', async () => {
  const { server, ana, id, seriesId, link } = await startSharedWeekly();
  const apart = await addWeek(ana, '2029-12-18', { seriesId });
  const gus = await startDevice('Gus');
  await gus.join(await (await ana.open(id)).sync.inviteFor(MEETING));
  await gus.join(await (await ana.open(apart)).sync.share([server.address]));
  await arrived(gus, id, apart);
  await gus.join(await (await ana.open(seriesId)).sync.inviteFor(SERIES));
  await arrived(gus, seriesId);
  const own = await addWeek(gus, '2029-12-11', { seriesId });
  const offeredTo = async ({ library }: Device) => {
    const memories = await readMemories(library);
    const memoryOf = (each: MeetingId) => memories.get(each) ?? NO_ROOM;
    const documents = documentsOf(await listMeetings(library), seriesId);
    const holder = await vi.waitUntil(() => findLink(documents, memoryOf));
    return archiveIn(outsideLink(documents, memoryOf, holder), memoryOf).map((each) => each.id);
  };
  expect(await listedIn(ana, link)).toContain(id);
  expect([await offeredTo(gus), await offeredTo(ana)]).toEqual([[own], [apart]]);
});

test('members who are brought along get the series in their roles, however long they are away, and nobody else does', async () => {
  const { server, ana, ben, id, open } = await startWeekly();
  const [viewer, removed, later] = [
    await startDevice('Viewer'),
    await startDevice('Removed'),
    await startDevice('Later'),
  ];
  const invite = await open.sync.share([server.address]);
  for (const device of [ben, removed]) await device.join(invite);
  await viewer.join(await open.sync.inviteFor({ role: 'view', scope: 'meeting' }));
  const members = await Promise.all(['Ben', 'Viewer', 'Removed'].map((name) => memberOf(ana, id, name)));
  for (const device of [ben, viewer, removed]) await memberOf(device, id, device.services.me.name);
  for (const device of [ben, viewer, removed]) await device.quit();
  ana.setNetwork(false);
  const seriesId = await repeat(ana, open);
  await open.sync.bringAlong(members);
  await later.join(invite);
  ana.setNetwork(true);
  await eventually(async () => (await ana.room(id))?.toGrant).toEqual([]);
  await ana.write(id, 'After');
  await eventually(() => later.words(id)).toContain('After');
  await open.sync.changeAccess(without(await memberOf(ana, id, 'Removed')));
  await eventually(async () => (await ana.room(seriesId))?.seals).toHaveLength(1);
  await ana.write(seriesId, 'Team');
  await ana.synced(seriesId);
  await ana.quit();

  for (const device of [ben, viewer, removed]) device.launch();
  for (const device of [ben, viewer]) await eventually(() => device.words(seriesId)).toContain('Team');
  expect([(await ben.write(seriesId, 'Yes')).ok, (await viewer.write(seriesId, 'No')).ok]).toEqual([
    true,
    false,
  ]);
  await eventually(() => removed.room(id)).toMatchObject({ ended: 'removed' });
  for (const device of [removed, later]) expect((await device.room(id))?.invite.series).toBeUndefined();
});

test('only the owner can give a member a series', async () => {
  const { server, ana, ben, id, open } = await startWeekly();
  const invite = await open.sync.share([server.address]);
  await ben.join(invite);
  const target = await targetOf(ben, invite, invite);
  const members = [await memberOf(ana, id, 'Ben')];
  const series = { secret: new Uint8Array(32), owner: ana.hub.device.publicKey };
  await post(
    target,
    [target.keys.signer, ana.hub.device].flatMap((by) => writeGrants(target.keys, by, series, members)),
  );
  const types = (await readEntries(target)).map(({ type }) => type);
  expect(types.filter((type) => type === 'invalid' || type === 'grant')).toEqual(['invalid', 'grant']);
  await expect((await ben.open(id)).sync.bringAlong(members)).rejects.toMatchObject({ code: 'forbidden' });
});

test.each(['before', 'after'])(
  'a private meeting’s mark, set %s sharing, reaches the members',
  async (when) => {
    const { server, ana, ben, id, open } = await startWeekly();
    const seriesId = await repeat(ana, open);
    appendRunEvent(open.doc, start('1', ana.services.now(), NEWS));
    const mark = () => editItem(open.doc, NEWS, { confidential: true });
    if (when === 'before') mark();
    const next = await ana.open(occurrenceId(seriesId, date('2030-01-08')));
    await next.sync.share([server.address]);
    await ben.join(await next.sync.inviteFor(SERIES));
    await arrived(ben, seriesId);
    if (when === 'after') mark();
    const marked = async () => confidentialItems((await ben.library.read(seriesId)).days).has(NEWS);
    await eventually(marked).toBe(true);
    expect(await ben.room(id)).toBeNull();
  },
);

test('after two shared series are merged, neither link is said to give all their meetings', async () => {
  const { server, ana, seriesId, link } = await startSharedWeekly();
  const reach = async (of: typeof link) => {
    const memories = await readMemories(ana.library);
    const documents = documentsOf(await listMeetings(ana.library), seriesId);
    return reachOfLink(documents, (each) => memories.get(each) ?? NO_ROOM, of.series);
  };
  expect(await reach(link)).toBe('whole');
  const apart = await ana.open(await addWeek(ana, '2030-01-01', { title: 'Other' }));
  const other = await repeat(ana, apart);
  await apart.sync.share([server.address]);
  const otherLink = await apart.sync.inviteFor(SERIES);
  await mergeSeries(ana.services, seriesId, other);
  await eventually(() => Promise.all([link, otherLink].map(reach))).toEqual(['remaining', 'merged']);
});
