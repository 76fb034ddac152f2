import { Dexie } from 'dexie';
import { IDBFactory, IDBKeyRange } from 'fake-indexeddb';
import { Storage } from 'happy-dom';
import { beforeEach, expect, test, vi } from 'vitest';
import { openCopyFolder } from '../../../../renderer/storage/safety/copy-folder.ts';
import { decodeCopy, encodeCopy } from '../../../../renderer/storage/safety/copy-format.ts';
import { copyMeetings } from '../../../../renderer/storage/safety/copy-meetings.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import { present } from '../../../shared/doc/peers.ts';
import { MEETING, openTestDb, openTestMeeting, writeRows } from '../test-db.ts';

const at = 1 as Instant;
const meeting = { id: MEETING, createdAt: at, deletedAt: null };
const copyAt = (copiedAt: number) => encodeCopy({ meeting, settings: [], at, copiedAt, update: null });
const open = async () => present(await openCopyFolder('quorum', undefined));
const keepAsIn060 = (name: string, time: number) =>
  localStorage.setItem(`quorum:copy:quorum:${name}`, `7 ${Buffer.from(copyAt(time)).toString('base64')}`);

beforeEach(() => {
  const before = { ...Dexie.dependencies };
  Object.assign(Dexie.dependencies, { indexedDB: new IDBFactory(), IDBKeyRange });
  vi.stubGlobal('isSecureContext', false);
  vi.stubGlobal('localStorage', new Storage());
  return () => {
    Object.assign(Dexie.dependencies, before);
    vi.unstubAllGlobals();
  };
});

test('a large copy is kept, and displaces none', async () => {
  const folder = await open();
  await folder.write('a', copyAt(2));
  await folder.write('b', new Uint8Array(3_000_000));
  expect([await folder.read('a'), (await folder.read('b'))?.length]).toEqual([copyAt(2), 3_000_000]);
});

test('the whole copies of 0.6.0 move out of localStorage, and other entries stay', async () => {
  keepAsIn060('a', 3);
  keepAsIn060('b', 2);
  for (const key of ['draft', 'quorum:copy:quorum:c']) localStorage.setItem(key, '1 d*maged');
  const folder = await open();
  expect([await folder.names(), await folder.read('b')]).toEqual([['a', 'b'], copyAt(2)]);
  expect(Object.keys(localStorage)).toEqual(['draft']);
});

test('moved copies that a crash brings back undo neither a change nor a purge', async () => {
  for (const name of 'ab') keepAsIn060(name, 2);
  const folder = await open();
  await folder.write('a', copyAt(3));
  await folder.remove('b');
  for (const name of 'ab') keepAsIn060(name, 2);
  await open();
  expect([await folder.read('a'), await folder.read('b')]).toEqual([copyAt(3), null]);
});

test('after 0.6.0 has run again, the newer of two copies is kept', async () => {
  const folder = await open();
  for (const name of 'ab') await folder.write(name, copyAt(3));
  keepAsIn060('a', 2);
  keepAsIn060('b', 4);
  await open();
  expect([await folder.read('a'), await folder.read('b')]).toEqual([copyAt(3), copyAt(4)]);
});

test('a moved copy is made again, because a crash may have set it back', async () => {
  const db = await openTestDb();
  await openTestMeeting(db);
  await writeRows(db, ['one'], () => at);
  await db.settings.put({
    key: 'safety.copied',
    value: { [MEETING]: `${await db.updates.toCollection().lastKey()} null` },
  });
  keepAsIn060(MEETING, 2);
  const folder = await open();
  await copyMeetings(db, folder, 5);
  expect(decodeCopy(present(await folder.read(MEETING)))?.copiedAt).toBe(5);
});
