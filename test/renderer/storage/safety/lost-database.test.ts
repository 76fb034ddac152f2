import { globSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { forceCloseDatabase, IDBDatabase } from 'fake-indexeddb';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import * as Y from 'yjs';
import { editStored } from '../../../../renderer/session/library/edit-stored.ts';
import { NO_ROOM } from '../../../../renderer/session/library/rooms/room-memory.ts';
import { type Library, openLibrary } from '../../../../renderer/storage/library.ts';
import { withWhole } from '../../../../renderer/storage/log/whole-meeting.ts';
import { editItem } from '../../../../shared/doc/commands/items.ts';
import { eraseDeletedText } from '../../../../shared/doc/erase.ts';
import { setWithheldTasks } from '../../../../shared/doc/follow-up/review.ts';
import { entityOf, metaOf } from '../../../../shared/doc/schema.ts';
import { itemText } from '../../../../shared/doc/texts.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import { createScene, fork, newId, present, type } from '../../../shared/doc/peers.ts';
import { splice, wordsOf } from '../../../shared/text/edit.ts';
import { ME } from '../../session/test-session.ts';
import { testDisk } from '../test-disk.ts';

async function start() {
  let time = Date.UTC(2030, 0, 1);
  const now = (): Instant => ++time as Instant;
  const disk = testDisk(now);
  const space = { free: 2 ** 30 };
  const launch = async (): Promise<Library> => {
    const library = await openLibrary({ ...disk.place, newId, now, freeBytes: async () => space.free });
    onTestFinished(library.close);
    return library;
  };
  const library = await launch();
  const scene = createScene();
  const item = scene.item();
  const id = await library.create((doc) => Y.applyUpdate(doc, Y.encodeStateAsUpdate(scene.doc)));
  const opened = await library.open(id);
  if (!opened.ok) throw new Error(opened.error.message);
  const meeting = opened.value;
  const minutes = (doc = meeting.doc) => present(itemText(doc, item, 'minutes'));
  return {
    ...{ disk, space, library, id, item, meeting, minutes, now },
    write: (words: string) => {
      type(minutes(), words);
      return meeting.settled();
    },
    stored: () => disk.withDb((db) => withWhole(db, id, (doc) => wordsOf(minutes(doc)).join(' ').trim())),
    loseAndRestart: async (): Promise<Library> => {
      await meeting.close();
      library.close();
      await disk.loseDatabase();
      return launch();
    },
  };
}

describe.each([
  ['copy', 'backUp'],
  ['backUp', 'copy'],
] as const)('a database that is lost after %s and then %s', (older, newer) => {
  test('comes back with the last words, the newer room, versions and attachments', async () => {
    const { disk, library, id, meeting, write, stored, loseAndRestart } = await start();
    await write('one');
    await meeting.keepVersion({ why: 'named', name: 'First', by: '' });
    const { sha256 } = await library.shelf(id).put(new Blob(['abc']), '');
    await library.settings.put(`room:${id}`, { ...NO_ROOM, rank: 1 });
    await disk[older]();
    await write('two');
    await library.settings.put(`room:${id}`, { ...NO_ROOM, rank: 2 });
    await disk[newer]();
    const next = await loseAndRestart();
    expect(await stored()).toBe('one two');
    expect(await next.settings.get(`room:${id}`)).toMatchObject({ rank: 2 });
    expect(await next.versions(id)).toHaveLength(1);
    expect(await (await next.shelf(id).get(sha256))?.text()).toBe('abc');
  });

  test('keeps a meeting that was deleted between the two among the deleted ones', async () => {
    const { disk, library, id, loseAndRestart } = await start();
    await disk.backUp();
    await disk[older]();
    await library.remove(id);
    await disk[newer]();
    expect(await (await loseAndRestart()).isDeleted(id)).toBe(true);
  });
});

test.each(['copy', 'backup'])(
  'text that was erased after the last %s is in no row of a recovered database',
  async (stale) => {
    const { disk, id, meeting, minutes, now, write, stored, loseAndRestart } = await start();
    const holdsSecret = () =>
      disk.withDb(async (db) => {
        const rows = (await Promise.all(db.tables.map((table) => table.toArray()))).flat();
        return rows.some((row) =>
          Buffer.from(row.bytes ?? inspect(row, { depth: null })).includes('swordfish'),
        );
      });
    await write('swordfish stays');
    await meeting.keepVersion({ why: 'named', name: 'First', by: '' });
    await disk.copy();
    await disk.backUp();
    const oldCopy = present(disk.copies.get(id));
    expect(await holdsSecret()).toBe(true);
    splice(minutes(), -1, 0, 10);
    eraseDeletedText(meeting.doc, now());
    await meeting.erased();
    if (stale === 'copy') {
      await disk.backUp();
      disk.copies.set(id, oldCopy);
    }
    await loseAndRestart();
    expect([await stored(), await holdsSecret()]).toEqual(['stays', false]);
  },
);

test('a meeting without a safety copy comes back from its newest whole backup, and a purged one does not', async () => {
  const { disk, library, id, write, stored, loseAndRestart } = await start();
  const purged = await library.duplicate(id);
  for (const words of ['one', 'two', 'three']) await write(words).then(disk.backUp);
  await library.purge(purged);
  writeFileSync(join(disk.root, present(globSync(`*-${id}/*`, { cwd: disk.root }).sort().at(-1))), 'damaged');
  const next = await loseAndRestart();
  expect(await stored()).toBe('one two');
  expect(await next.open(purged)).toMatchObject({ error: { code: 'not-found' } });
});

test('the swap files that a killed Chromium leaves are deleted, and do not stop a recovery', async () => {
  const { disk, id, write, stored, loseAndRestart } = await start();
  await write('one');
  await disk.copy();
  for (const ending of ['crswap', '1.crswap'])
    disk.copies.set(`${id}.${ending}`, present(disk.copies.get(id)));
  const next = await loseAndRestart();
  expect([await stored(), await next.settings.get('safety.brought-back')]).toEqual(['one', 1]);
  expect([...disk.copies.keys()]).toEqual([id]);
});

test('a database that is cleared under an open meeting is reported at once, and stays empty until the user asks', async () => {
  const { disk, library, meeting, write, stored } = await start();
  await library.settings.put('identity.key', 'a'.repeat(64));
  await write('one');
  disk.copies.clear();
  await disk.loseDatabase();
  await expect.poll(() => meeting.status.problem?.code).toBe('cleared');
  await write('two');
  meeting.retry();
  expect((await meeting.settled()).problem?.code).toBe('cleared');
  await expect(library.settings.put('actions.me', 'Ana')).rejects.toThrow('deleted');
  expect(await disk.withDb((db) => Promise.all([db.updates.count(), db.settings.count()]))).toEqual([0, 0]);
  await library.storeAgain();
  expect([meeting.status.state, library.failures.store.getState()]).toEqual(['saved', []]);
  expect(await stored()).toBe('one two');
  expect(await library.settings.get('identity.key')).toBe('a'.repeat(64));
});

test('a database that the browser closed is not opened again while the disk is nearly full', async () => {
  const transaction = vi.spyOn(IDBDatabase.prototype, 'transaction');
  const { disk, space, meeting, write, stored } = await start();
  await write('one');
  const connection = transaction.mock.contexts.at(-1) as IDBDatabase;
  transaction.mockRestore();
  const open = vi.spyOn(disk.place.indexedDB, 'open');
  space.free = 1_000_000;
  forceCloseDatabase(connection as never);
  expect((await write('two')).problem?.code).toBe('disk-full');
  expect(open).not.toHaveBeenCalled();
  space.free = 2 ** 30;
  meeting.retry();
  expect((await meeting.settled()).state).toBe('saved');
  expect(await stored()).toBe('one two');
});

test.each(['this device', 'a peer'])(
  'a confidential mark by %s reaches the safety copy at once',
  async (by) => {
    const { disk, id, item, meeting, loseAndRestart } = await start();
    await disk.backUp();
    const doc = by === 'a peer' ? fork(meeting.doc) : meeting.doc;
    editItem(doc, item, { confidential: true });
    Y.applyUpdate(meeting.doc, Y.encodeStateAsUpdate(doc));
    await expect.poll(() => disk.copies.get(id)?.length).toBeGreaterThan(0);
    await loseAndRestart();
    const mark = (stored: Y.Doc): unknown => entityOf(stored, 'items', item)?.get('confidential');
    expect(await disk.withDb((db) => withWhole(db, id, mark))).toBe(true);
  },
);

test('withholding a reviewed action item reaches the safety copy at once', async () => {
  const { disk, id, meeting } = await start();
  setWithheldTasks(meeting.doc, ['task']);
  await expect.poll(() => Buffer.from(disk.copies.get(id) ?? []).includes('/secret/task')).toBe(true);
});

test('a series’ own documents are not counted or backed up as meetings, and all are listed on recovery', async () => {
  const { disk, library, loseAndRestart } = await start();
  for (const kind of ['series', 'tasks'])
    await library.create(
      (doc) => {
        Y.applyUpdate(doc, Y.encodeStateAsUpdate(createScene().doc));
        for (const [key, value] of Object.entries({
          kind,
          template: true,
          series: 'Board',
          seriesId: 'series',
        }))
          metaOf(doc).set(key, value);
      },
      { id: kind as MeetingId },
    );
  await disk.backUp();
  const next = await loseAndRestart();
  expect(await new Promise((resolve) => onTestFinished(next.watch(resolve)))).toHaveLength(3);
  expect(await next.settings.get('safety.brought-back')).toBe(1);
  const labels = (await disk.place.backups.list('backups')).map(({ label }) => label);
  for (const kind of ['series', 'tasks'])
    expect(labels).toContainEqual(expect.objectContaining({ kind, title: 'Board', date: null }));
});

test('an erasure is not done while its safety copy cannot be replaced, whether the meeting is open or not', async () => {
  const { disk, library, id, meeting, now } = await start();
  await disk.copy();
  const refusal = vi.spyOn(disk.copies, 'set').mockImplementation(() => {
    throw new DOMException('No space', 'QuotaExceededError');
  });
  const erase = (doc: Y.Doc) => eraseDeletedText(doc, now());
  erase(meeting.doc);
  expect(await meeting.erased()).toBe(false);
  await meeting.close();
  const edit = editStored({ library, now, newId, me: ME });
  expect(await edit(id, erase)).toMatchObject({ error: expect.stringContaining('may still hold the text') });
  refusal.mockRestore();
  expect(await edit(id, erase)).toMatchObject({ ok: true });
});
