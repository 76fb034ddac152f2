import { Dexie } from 'dexie';
import { expect, onTestFinished, test } from 'vitest';
import * as Y from 'yjs';
import { openLibrary } from '../../../renderer/storage/library.ts';
import { crc32 } from '../../../renderer/storage/log/checksum.ts';
import { readRecord } from '../../../shared/doc/record.ts';
import { startOfMeeting } from '../../shared/doc/hostile.ts';
import { newId } from '../../shared/doc/peers.ts';
import { MEETING, newPlace, openTestDb, testClock } from './test-db.ts';

test('files that an older Quorum kept belong to all meetings that list them, also in their history', async () => {
  const { name, ...place } = newPlace();
  const older = new Dexie(name, place);
  older
    .version(4)
    .stores({ summaries: 'id', snapshots: '++id, [meeting+through]', kept: '++id', blobs: 'sha256' });
  await older.table('summaries').bulkAdd([{ id: 'one', files: ['a'] }, { id: 'before there were files' }]);
  await older.table('snapshots').add({ meeting: 'one', through: 1, files: ['a', 'b'] });
  await older.table('kept').add({ meeting: 'two', files: ['c'] });
  older.close();

  const db = await openTestDb({ name, ...place });
  expect(await db.brought.toCollection().primaryKeys()).toEqual([
    ['one', 'a'],
    ['one', 'b'],
    ['two', 'c'],
  ]);
});

test('a library of the first version opens with all that is in it, and keeps versions from then on', async () => {
  const { name, ...place } = newPlace();
  const first = new Dexie(name, place);
  first.version(1).stores({
    meetings: 'id',
    summaries: 'id',
    updates: '++seq, [meeting+seq]',
    snapshots: '++id, [meeting+through]',
    snapshotBytes: 'id',
    damaged: '++id, meeting',
    blobs: 'sha256',
    settings: 'key',
  });
  const bytes = startOfMeeting();
  await first.table('meetings').add({ id: MEETING, createdAt: 1, deletedAt: null });
  await first.table('updates').add({ meeting: MEETING, at: 1, bytes, crc: crc32(bytes) });
  await first.table('settings').add({ key: 'run.counting', value: 'elapsed' });
  first.close();

  const library = await openLibrary({ name, ...place, newId, now: testClock().now });
  onTestFinished(() => library.close());
  const opened = await library.open(MEETING);
  if (!opened.ok) throw new Error(opened.error.message);
  const expected = new Y.Doc();
  Y.applyUpdate(expected, bytes);
  expect(readRecord(opened.value.doc)).toEqual(readRecord(expected));
  expect(await library.settings.get('run.counting')).toBe('elapsed');
  (await opened.value.keepVersions('tried out'))?.destroy();
  expect(await library.versions(MEETING)).toHaveLength(2);
  await opened.value.close();
});
