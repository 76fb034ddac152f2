import { beforeEach, expect, test } from 'vitest';
import { restoreMeeting } from '../../../../renderer/session/library/delete-meeting.ts';
import { editStored } from '../../../../renderer/session/library/edit-stored.ts';
import { listMeetings } from '../../../../renderer/session/library/read-library.ts';
import { adoptMeetings } from '../../../../renderer/session/series/adopt-meetings.ts';
import { editItem } from '../../../../shared/doc/commands/items.ts';
import { writeRecord } from '../../../../shared/doc/record.ts';
import { NEWS, startDesk, weekly } from '../series/desk.ts';
import { testPage } from '../test-session.ts';

beforeEach(() => void testPage());

const DELETED = { kind: 'read-only', reason: 'meeting-deleted' };

async function deskWithMeeting() {
  const desk = await startDesk('2026-10-27');
  const record = weekly('2026-10-27', { repeat: '2026-10-27/weekly/1' });
  return { ...desk, id: await desk.library.create((doc) => writeRecord(doc, record)) };
}

test('a deleted meeting opens read-only, and follows restoring and deleting while it is open', async () => {
  const { library, open, id } = await deskWithMeeting();
  await library.remove(id);
  const { access } = await open(id);
  expect(access.getState()).toEqual(DELETED);
  await library.restore(id);
  await expect.poll(access.getState, { interval: 5 }).toEqual({ kind: 'edit' });
  await library.remove(id);
  await expect.poll(access.getState, { interval: 5 }).toEqual(DELETED);
});

test('no other screen writes into it, but a secret can be erased from it', async () => {
  const { library, services, id } = await deskWithMeeting();
  await library.remove(id);
  const edit = (exception?: 'erasure') =>
    editStored(services)(id, (doc) => editItem(doc, NEWS, { title: 'Lost' }), exception);
  expect(await edit()).toEqual({ ok: false, error: expect.stringContaining('deleted') });
  expect((await edit('erasure')).ok).toBe(true);
});

test('one that was deleted with its series comes back with it', async () => {
  const { library, services, id } = await deskWithMeeting();
  await adoptMeetings(services);
  await library.remove(...(await listMeetings(library)).map((each) => each.id));
  await restoreMeeting(services, id);
  expect((await listMeetings(library)).map(({ deletedAt }) => deletedAt)).toEqual([null, null]);
});
