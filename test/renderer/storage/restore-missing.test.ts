// What Restore all missing does with meetings that are here already, and what it costs.

import { IDBCursor } from 'fake-indexeddb';
import { expect, test, vi } from 'vitest';
import { createBackups, isMissing } from '../../../renderer/session/library/backups.ts';
import { readSigningKeys } from '../../../renderer/storage/keys/signing-keys.ts';
import { LibraryDb } from '../../../renderer/storage/library-db.ts';
import { crc32 } from '../../../renderer/storage/log/checksum.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import { MEETING, newPlace, openTestDb, storedText, testClock, writeRows } from './test-db.ts';
import { exportOf, testDisk } from './test-disk.ts';

const { now } = testClock();
const ROOM = `room:${MEETING}`;

/** A meeting with one word, which came into its library so many milliseconds from now. */
async function libraryWith(word: string, delay: number, settings: Record<string, unknown> = {}) {
  const db = await openTestDb();
  await db.meetings.add({ id: MEETING, createdAt: (now() + delay) as Instant, deletedAt: null });
  await db.settings.bulkPut(Object.entries(settings).map(([key, value]) => ({ key, value })));
  return { db, doc: await writeRows(db, [word], now) };
}

const backupsOf = (db: LibraryDb) => createBackups(db, undefined, now, () => 'copy');

async function restoreMissing(from: LibraryDb, to: LibraryDb) {
  const backups = backupsOf(to);
  const file = await backups.open(await exportOf(backupsOf(from)));
  await backups.restoreMissing((await backups.list(file)).filter(isMissing));
  return (await backups.list(file)).map(({ place }) => place);
}

test('a meeting that was joined again gets the backup’s words, and keeps its newer keys and access', async () => {
  const old = await libraryWith('a', 0, { [ROOM]: { room: { invite: 'old' } }, 'identity.key': 'old key' });
  const memory = { room: { invite: 'new', ended: 'removed' } };
  const { db } = await libraryWith('b', 1, { [ROOM]: memory, 'identity.key': 'new key' });
  expect(await restoreMissing(old.db, db)).toEqual(['present']);
  expect(await storedText(db)).toMatch(/^(ab|ba)$/);
  expect((await db.settings.get(ROOM))?.value).toEqual(memory);
  expect(await readSigningKeys(db)).toEqual(['new key', 'old key']);
});

test('a meeting that the user has left is not shared again', async () => {
  const old = await libraryWith('a', 0, { [ROOM]: { room: { invite: 'old' } } });
  const { db } = await libraryWith('b', 1, { [ROOM]: { room: null } });
  await restoreMissing(old.db, db);
  expect((await db.settings.get(ROOM))?.value).toEqual({ room: null });
});

test.each([
  ['was restored whole', 0, {}],
  ['is shared, unlike its backup,', 1, { [ROOM]: { room: {} } }],
])('a meeting that %s takes no words from the backup', async (_, delay, settings) => {
  const [old, { db }] = [await libraryWith('a', 0), await libraryWith('b', delay, settings)];
  expect(await restoreMissing(old.db, db)).toEqual(['present']);
  expect(await storedText(db)).toBe('b');
});

test('a new meeting with the id of a deleted one does not take that one’s words', async () => {
  const [old, { db }] = [await libraryWith('a', 0), await libraryWith('b', 10)];
  const folder = { ...testDisk(now).place.backups, move: async () => null };
  const backupsAt = (of: LibraryDb, delay: number) => createBackups(of, folder, () => now() + delay, String);
  await backupsAt(old.db, 1).run();
  expect(await backupsAt(db, 11).list()).toMatchObject([{ place: 'incomplete' }]);
  await old.db.meetings.update(MEETING, { deletedAt: now() });
  await backupsAt(old.db, 2).run();
  expect(await backupsAt(db, 11).list()).toMatchObject([{ place: 'present' }]);
  await backupsAt(db, 11).run();
  expect(await backupsAt(db, 11).list()).toMatchObject([{ place: 'present' }]);
});

/** Restores so many shared meetings, and counts the database's requests and the rows that they return. */
async function workFor(count: number): Promise<number> {
  const old = await openTestDb();
  const bytes = new Uint8Array([0, 0]);
  const ids = Array.from({ length: count }, (_, index) => `meeting-${index}` as MeetingId);
  await old.meetings.bulkAdd(ids.map((id) => ({ id, createdAt: now(), deletedAt: null })));
  await old.updates.bulkAdd(ids.map((meeting) => ({ meeting, at: now(), bytes, crc: crc32(bytes) })));
  await old.settings.bulkAdd(ids.map((id) => ({ key: `room:${id}`, value: { room: { invite: id } } })));
  await old.settings.add({ key: 'identity', value: { user: 'ana' } });
  const file = await backupsOf(old).open(await exportOf(backupsOf(old)));

  let work = 0;
  const counting =
    <Request, Answer>(ask: (request: Request) => Promise<Answer>) =>
    (request: Request): Promise<Answer> =>
      ask(request).then((answer) => {
        work += 1 + (Object(Object(answer).result ?? answer).length ?? 0);
        return answer;
      });
  const db = new LibraryDb(newPlace());
  db.use({
    stack: 'dbcore',
    create: (core) => ({
      table: (name) => {
        const table = core.table(name);
        const { get, getMany, query, openCursor, mutate } = table;
        return {
          ...{ ...table, get: counting(get), getMany: counting(getMany), query: counting(query) },
          ...{ openCursor: counting(openCursor), mutate: counting(mutate) },
        };
      },
    }),
  });
  const cursorSteps = vi.spyOn(IDBCursor.prototype, 'continue');
  const progress: number[] = [];
  const backups = backupsOf(db);
  await backups.restoreMissing(await backups.list(file), (done) => progress.push(done));
  expect((await backups.list(file)).filter(isMissing)).toEqual([]);
  work += cursorSteps.mock.calls.length;
  cursorSteps.mockRestore();
  expect(progress).toEqual(ids.map((_, index) => index + 1));
  expect(await db.summaries.count()).toBe(count);
  db.close();
  return work;
}

test('restoring 50 meetings takes no more work for each than restoring 10, and reports each', async () => {
  const [few, many] = [await workFor(10), await workFor(50)];
  expect(few).toBeGreaterThan(10);
  expect(many / 50).toBeLessThanOrEqual((few / 10) * 1.05);
});
