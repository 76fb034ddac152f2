// A word is planted everywhere, and then erased or purged while one place fails. What is left is read without the app's help.

import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import * as Y from 'yjs';
import { UNANSWERED_OFFER, writeEntry } from '../../../renderer/storage/kept-entries.ts';
import { type Library, openLibrary } from '../../../renderer/storage/library.ts';
import { LibraryDb } from '../../../renderer/storage/library-db.ts';
import { mergeCopiesOf } from '../../../renderer/storage/safety/bring-back.ts';
import { storeEntries } from '../../../renderer/storage/stored-entries.ts';
import { createMeeting, editMeta } from '../../../shared/doc/commands/meeting.ts';
import { eraseDeletedText } from '../../../shared/doc/erase.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { newId } from '../session/test-session.ts';
import { testOrigin } from './origin.ts';
import { testClock } from './test-db.ts';

const [SECRET, KEPT, OTHER] = ['hunter2secret', 'standingwords', 'othermeeting'];
const RECOVERED = 'quorum-recovered';
const FAULTS = [
  ...['directory', 'localStorage', 'quorum-safety-copies', `${RECOVERED}-safety-copies`],
  ...new LibraryDb().tables.map(({ name }) => name),
];

beforeEach(() => void vi.spyOn(console, 'warn').mockImplementation(() => {}));

/** The secret is a title in a library that was abandoned, and in the one that was recovered from it. */
async function plant() {
  const origin = testOrigin();
  const clock = testClock();
  let copy = (): unknown => undefined;
  let library: Library | undefined;
  const scheduleCopies = (run: () => void) => {
    copy = run;
    return { changed() {}, added() {}, stop() {} };
  };
  /** The desktop app's folders that hold a copy, and those in which another program holds one open. */
  const [handedOut, locked] = [new Set(['mail', 'opened']), new Set<string>()];
  const removeHandedOut = async (folder: string): Promise<void> => {
    if (locked.has(folder)) throw new Error('The file is in use');
    handedOut.delete(folder);
  };
  const start = async (name = RECOVERED): Promise<Library> => {
    library?.close();
    library = await openLibrary({
      ...origin.place,
      name,
      newId,
      now: clock.now,
      scheduleCopies,
      removeHandedOut,
    });
    return library;
  };
  onTestFinished(() => library?.close());
  const withDb = <T>(name: string, work: (db: LibraryDb) => Promise<T>): Promise<T> => {
    const db = new LibraryDb({
      name,
      indexedDB: origin.place.indexedDB,
      IDBKeyRange: origin.place.IDBKeyRange,
    });
    return work(db).finally(() => db.close());
  };
  const open = async (id: MeetingId) => {
    const opened = await library?.open(id);
    if (!opened?.ok) throw new Error('The meeting does not open');
    return opened.value;
  };
  const create = (from: Library, title: string) =>
    from.create((doc) => createMeeting(doc, { title, timeZone: null, createdAt: clock.now() }));

  const first = await start('quorum');
  const [id] = [await create(first, SECRET), await create(first, OTHER)];
  await copy();
  await withDb(RECOVERED, (db) => mergeCopiesOf('quorum', db));
  await start();
  const meeting = await open(id);
  editMeta(meeting.doc, { title: `${SECRET} again`, series: KEPT });
  // The tab is hidden before that is saved.
  meeting.hurry();
  const journal = { ...origin.entries };
  await meeting.keepVersion({ why: 'named', name: 'Draft' } as never);
  await meeting.keepBeforeMerge();
  writeEntry(id, UNANSWERED_OFFER, [SECRET]);
  await withDb(RECOVERED, async (db) => {
    await storeEntries(db, id);
    const [at, bytes] = [clock.now(), Y.encodeStateAsUpdate(meeting.doc)];
    await db.damaged.add({ meeting: id, source: 'update', key: 0, at, foundAt: at, bytes });
  });
  await meeting.close();
  await copy();

  return {
    ...{ ...origin, id, start, open, handedOut, locked },
    /** A crash sets localStorage back. */
    bringJournalBack: () => void Object.assign(origin.entries, journal),
    /** The old database keeps its words until the user deletes it. */
    left: async () => (await origin.placesOf(SECRET)).filter((place) => !place.startsWith('quorum/')),
    erase: async (): Promise<boolean> => {
      const stored = await open(id);
      editMeta(stored.doc, { title: 'Board' });
      eraseDeletedText(stored.doc, clock.now());
      const isConfirmed = await stored.erased();
      origin.failing.clear();
      stored.retry();
      await stored.close();
      return isConfirmed;
    },
  };
}

test('the word is planted in every kind of place', async () => {
  const device = await plant();
  device.bringJournalBack();
  expect((await device.left()).map((place) => place.replace(/:.*|^quorum-recovered\//, ''))).toEqual(
    expect.arrayContaining([
      ...['updates', 'snapshotBytes', 'keptBytes', 'damaged', 'summaries', 'settings'],
      ...['quorum.entry', 'quorum.unsaved', 'quorum-safety-copies', `${RECOVERED}-safety-copies`],
    ]),
  );
});

test('erasing deletes the emails that the mail app got, and is not confirmed while one is held open', async () => {
  const device = await plant();
  device.locked.add('mail');
  expect(await device.erase()).toBe(false);
  device.locked.clear();
  expect(await device.erase()).toBe(true);
  expect([...device.handedOut]).toEqual(['opened']);
});

test.each(['mail', 'opened'])(
  'a purge empties %s/, and fails while a copy there is held open',
  async (folder) => {
    const device = await plant();
    const library = await device.start();
    device.locked.add(folder);
    await expect(library.purge(device.id)).rejects.toThrow('in use');
    expect(await library.isDeleted(device.id)).toBe(true);
    device.locked.clear();
    await library.purge(device.id);
    expect([...device.handedOut]).toEqual([]);
  },
);

describe.each(FAULTS)('while %s fails', (fault) => {
  async function startFailing() {
    const device = await plant();
    if (fault === 'directory') device.failing.add(fault);
    const library = await device.start();
    device.failing.add(fault);
    device.bringJournalBack();
    return { device, library };
  }

  test('an erasure is confirmed only if the word is gone, and is finished later', async () => {
    const { device } = await startFailing();
    if (await device.erase()) expect(await device.left()).toEqual([]);
    const library = await device.start();
    // The erasure could not even be noted, so only opening the meeting finds it.
    if (fault === 'settings') await (await device.open(device.id)).close();
    await expect.poll(device.left).toEqual([]);
    expect((await library.read(device.id)).meta).toMatchObject({ title: 'Board', series: KEPT });
    expect(await device.placesOf(OTHER)).toContain('quorum-safety-copies');
  });

  test('a purge ends only if the word is gone, and otherwise leaves the meeting among the deleted', async () => {
    const { device, library } = await startFailing();
    device.failing.delete('meetings');
    await library.remove(device.id);
    device.failing.add(fault);
    const isPurged = await library.purge(device.id).then(
      () => true,
      () => false,
    );
    device.failing.clear();
    if (isPurged) expect(await device.left()).toEqual([]);
    const next = await device.start();
    expect(await next.isDeleted(device.id)).toBe(!isPurged);
    await next.purge(device.id);
    expect(await device.left()).toEqual([]);
    expect(await device.placesOf(OTHER)).toContain(`${RECOVERED}/updates`);
  });
});

test('after the private files failed once at the start, that visit makes copies and erases in them', async () => {
  const device = await plant();
  device.failing.add('directory');
  await device.start();
  device.failing.clear();
  expect(await device.erase()).toBe(true);
  expect(await device.left()).toEqual([]);
  expect(await device.placesOf('Board')).toContain(`${RECOVERED}-safety-copies`);
});

test('a journal that a crash brings back after an erasure puts nothing erased into the log', async () => {
  const device = await plant();
  expect(await device.erase()).toBe(true);
  device.bringJournalBack();
  await device.start();
  expect(await device.left()).toEqual([]);
});

test('an abandoned library’s copy stays while the new library has none', async () => {
  const device = await plant();
  device.failing.add('directory');
  await device.start();
  device.failing.clear();
  device.folders.delete(`${RECOVERED}-safety-copies`);
  device.failing.add(`${RECOVERED}-safety-copies`);
  expect(await device.erase()).toBe(false);
  expect(await device.left()).toEqual(['quorum-safety-copies']);
});

test('the old database is named, and goes with its copies only when asked', async () => {
  const device = await plant();
  await device.erase();
  const { abandoned, read } = await device.start();
  expect(await abandoned.databases()).toEqual(['quorum']);
  await abandoned.deleteAll();
  expect([await abandoned.databases(), await device.placesOf(SECRET)]).toEqual([[], []]);
  expect(await device.placesOf(OTHER)).not.toContain('quorum-safety-copies');
  expect((await read(device.id)).meta.series).toBe(KEPT);
});

test('storage that a private window never offers counts as empty', async () => {
  const { place, failing, placesOf } = testOrigin();
  const { now } = testClock();
  failing.add('directory');
  const library = await openLibrary({ ...place, newId, now });
  onTestFinished(library.close);
  const id = await library.create((doc) =>
    createMeeting(doc, { title: SECRET, timeZone: null, createdAt: now() }),
  );
  const opened = await library.open(id);
  if (!opened.ok) throw new Error('The meeting does not open');
  eraseDeletedText(opened.value.doc, now());
  expect(await opened.value.erased()).toBe(true);
  await opened.value.close();
  await library.purge(id);
  expect(await placesOf(SECRET)).toEqual([]);
});
