import { expect, test } from 'vitest';
import * as Y from 'yjs';
import type { LibraryDb } from '../../../renderer/storage/library-db.ts';
import { crc32 } from '../../../renderer/storage/log/checksum.ts';
import { loadMeeting } from '../../../renderer/storage/log/load-meeting.ts';
import { listVersions, readVersion, thinVersions } from '../../../renderer/storage/versions/versions.ts';
import { editMeta } from '../../../shared/doc/commands/meeting.ts';
import { metaOf, SCHEMA_VERSION } from '../../../shared/doc/schema.ts';
import { upgrade } from '../../../shared/doc/upgrade.ts';
import { createScene, fork, present } from '../../shared/doc/peers.ts';
import { MEETING, openTestDb, openTestMeeting, testClock } from './test-db.ts';

const ORIGINAL = { schema: 1, title: 'Spring meeting' };

async function storeMeeting(schema = 1): Promise<LibraryDb> {
  const db = await openTestDb();
  const { doc } = createScene();
  metaOf(doc).set('schema', schema);
  const bytes = Y.encodeStateAsUpdate(doc);
  await db.updates.add({ meeting: MEETING, at: testClock().now(), bytes, crc: crc32(bytes) });
  return db;
}

/** The meta fields of each backup. */
async function backups(db: LibraryDb): Promise<object[]> {
  const versions = (await listVersions(db, MEETING)).filter(({ why }) => why === 'before-upgrade');
  return Promise.all(versions.map(async ({ id }) => metaOf(await readVersion(db, id)).toJSON()));
}

const storedSchema = async (db: LibraryDb): Promise<unknown> =>
  metaOf(present(await loadMeeting(db, MEETING)).doc).get('schema');

test('two windows that upgrade leave one backup, which outlives all pruning', async () => {
  const db = await storeMeeting();
  const [one, two] = [await openTestMeeting(db), await openTestMeeting(db)];
  for (const { doc } of [one, two]) upgrade(doc);
  editMeta(one.doc, { title: 'Renamed' });
  await Promise.all([one.settled(), two.settled()]);
  for (let round = 0; round < 25; round += 1)
    await Promise.all([one.keepBeforeMerge(), one.keepVersions('repair')]);
  await thinVersions(db, MEETING, testClock('2046-01-01').now());
  expect(await backups(db)).toMatchObject([ORIGINAL]);
});

test('an upgrade that arrives from a peer is backed up too', async () => {
  const db = await storeMeeting();
  const stored = await openTestMeeting(db);
  const peer = fork(stored.doc);
  upgrade(peer);
  editMeta(peer, { title: 'Renamed' });
  Y.applyUpdate(stored.doc, Y.encodeStateAsUpdate(peer));
  await stored.settled();
  expect(await backups(db)).toMatchObject([ORIGINAL]);
});

test('the upgrade is not stored while the disk refuses the backup', async () => {
  const db = await storeMeeting();
  const refuse = (): never => {
    throw new DOMException('full', 'QuotaExceededError');
  };
  db.keptBytes.hook('creating', refuse);
  const stored = await openTestMeeting(db);
  upgrade(stored.doc);
  expect((await stored.settled()).state).toBe('failed');
  expect([await storedSchema(db), await backups(db)]).toEqual([1, []]);
  db.keptBytes.hook('creating').unsubscribe(refuse);
  stored.retry();
  await stored.settled();
  expect([await storedSchema(db), await backups(db)]).toMatchObject([SCHEMA_VERSION, [ORIGINAL]]);
});

test.each([1, SCHEMA_VERSION])('a meeting that stays at schema %i gets no backup', async (schema) => {
  const db = await storeMeeting(schema);
  const stored = await openTestMeeting(db);
  editMeta(stored.doc, { title: 'Renamed' });
  await stored.settled();
  expect(await backups(db)).toEqual([]);
});
