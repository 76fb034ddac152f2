// Bytes of attachments: kept once, by content, and no longer than a meeting or a version lists them.

import { IDBObjectStore } from 'fake-indexeddb';
import { expect, onTestFinished, test, vi } from 'vitest';
import { DELETED_KEPT } from '../../../../renderer/storage/clean-up.ts';
import { MOST_PIECES } from '../../../../renderer/storage/files/file-pieces.ts';
import { sweepBlobs } from '../../../../renderer/storage/files/unused-blobs.ts';
import { type Library, openLibrary } from '../../../../renderer/storage/library.ts';
import { LibraryDb } from '../../../../renderer/storage/library-db.ts';
import { refreshIndex } from '../../../../renderer/storage/lists/meeting-index.ts';
import { compact } from '../../../../renderer/storage/log/compaction.ts';
import { addAttachment, removeAttachment } from '../../../../shared/doc/commands/attachments.ts';
import { createMeeting } from '../../../../shared/doc/commands/meeting.ts';
import type { AttachmentId, MeetingId } from '../../../../shared/domain/ids.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import { MEETING, newPlace, refuseWrites, testClock } from '../test-db.ts';

const ABC = 'ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad';
const DAY = 24 * 60 * 60_000;
const bytes = (text: string) => new TextEncoder().encode(text);

let ids = 0;
const newId = () => {
  ids += 1;
  return `id-${ids}`;
};

/** A library, and what each start of the app does about bytes that are not needed any more. */
async function startLibrary() {
  const place = newPlace();
  const clock = testClock();
  const library = await openLibrary({ ...place, newId, now: clock.now });
  const db = new LibraryDb(place);
  onTestFinished(() => {
    library.close();
    db.close();
  });
  const startAgain = async (daysLater: number) => {
    clock.advance(daysLater * DAY);
    await refreshIndex(db);
    await sweepBlobs(db, clock.now(), DELETED_KEPT);
  };
  return { db, library, files: library.shelf(MEETING), startAgain };
}

async function createWithFile(
  library: Library,
  sha256: string,
): Promise<{ id: MeetingId; file: AttachmentId }> {
  let file = '' as AttachmentId;
  const id = await library.create((doc) => {
    createMeeting(doc, { title: 'Planning', timeZone: null, createdAt: 1 as Instant });
    file = addAttachment(doc, newId, { name: 'slides.pdf', sha256, size: 3 });
  });
  return { id, file };
}

async function removeFile(library: Library, id: MeetingId, file: AttachmentId): Promise<void> {
  const opened = await library.open(id);
  if (!opened.ok) throw new Error(opened.error.message);
  removeAttachment(opened.value.doc, file);
  await opened.value.close();
}

test('come back by their hash, with their type', async () => {
  const { files } = await startLibrary();
  expect(await files.put(new Blob(['abc']), 'text/plain')).toEqual({ sha256: ABC, size: 3 });
  const blob = await files.get(ABC);
  expect(blob?.type).toBe('text/plain');
  expect(await blob?.text()).toBe('abc');
  expect(await files.get('0'.repeat(64))).toBeNull();
});

test('of any length have the hash of all of their bytes', async () => {
  const { files } = await startLibrary();
  const large = new Uint8Array(2 * 1024 * 1024 + 17).fill(7);
  const digest = new Uint8Array(await crypto.subtle.digest('SHA-256', large));
  const expected = [...digest].map((byte) => byte.toString(16).padStart(2, '0')).join('');
  expect((await files.put(large, '')).sha256).toBe(expected);
  // As on the page of a guest that came without TLS.
  vi.stubGlobal('crypto', {});
  onTestFinished(() => void vi.unstubAllGlobals());
  expect((await files.put(large, '')).sha256).toBe(expected);
});

test('that an older Quorum kept are read as before', async () => {
  const { files, db } = await startLibrary();
  await db.brought.put({ meeting: MEETING, sha256: ABC });
  await db.blobs.put({ sha256: ABC, size: 3, type: 'text/plain', bytes: bytes('abc') });
  expect(await (await files.get(ABC))?.text()).toBe('abc');
});

test('that are no longer what their name says are not handed out, until they are put again', async () => {
  const { files, db } = await startLibrary();
  await files.put(bytes('abc'), '');
  await db.blobs.put({ sha256: ABC, size: 3, type: '', bytes: new Blob(['abd']) });
  expect(await files.get(ABC)).toBeNull();
  await files.put(bytes('abc'), '');
  expect(await files.get(ABC)).not.toBeNull();
});

test('belong to the meeting that they came with, and to those that are made of it', async () => {
  const { library, files } = await startLibrary();
  await files.put(bytes('abc'), '');
  // Anybody who knows a hash can list it.
  const { id } = await createWithFile(library, ABC);
  expect(await library.shelf(id).get(ABC)).toBeNull();
  await library.shelf(id).put(bytes('abc'), '');
  expect(await library.shelf(id).get(ABC)).not.toBeNull();
  expect(await library.shelf(await library.duplicate(id)).get(ABC)).not.toBeNull();
});

test('are not said to be kept when the disk has no room', async () => {
  const { files } = await startLibrary();
  const free = refuseWrites('QuotaExceededError');
  await expect(files.put(bytes('abc'), '')).rejects.toThrow();
  free();
  expect(await files.get(ABC)).toBeNull();
});

test('stay while any meeting lists them, and as long after that as a deleted meeting can be restored', async () => {
  const { library, files, startAgain } = await startLibrary();
  await files.put(bytes('abc'), '');
  const [one, two] = [await createWithFile(library, ABC), await createWithFile(library, ABC)];
  await removeFile(library, one.id, one.file);
  await startAgain(100);
  await removeFile(library, two.id, two.file);
  await startAgain(1);
  await startAgain(29);
  expect(await files.get(ABC)).not.toBeNull();
  await startAgain(2);
  expect(await files.get(ABC)).toBeNull();
});

test('stay as long as a version of history lists them, which brings them back', async () => {
  const { library, files, db, startAgain } = await startLibrary();
  await files.put(bytes('abc'), '');
  const { id, file } = await createWithFile(library, ABC);
  const version = { why: 'named', name: 'With slides', by: '' } as const;
  await compact(db, id, { minRows: 1, keep: version });
  await removeFile(library, id, file);
  await startAgain(1);
  await startAgain(100);
  expect(await files.get(ABC)).not.toBeNull();
  await library.purge(id);
  await startAgain(1);
  expect(await files.get(ABC)).toBeNull();
});

test('keep nobody from saving while it is found out which are not needed', async () => {
  const { library, files, db } = await startLibrary();
  await files.put(bytes('abc'), '');
  const meetings = await Promise.all(Array.from({ length: 20 }, () => createWithFile(library, ABC)));
  const order: string[] = [];
  const sweeping = sweepBlobs(db, testClock().now(), DELETED_KEPT).then(() => order.push('looked'));
  // It has begun by then.
  await db.pieces.count();
  const row = { meeting: meetings[0]?.id ?? MEETING, at: 1 as Instant, bytes: bytes(''), crc: 0 };
  await db.updates.add(row).then(() => order.push('saved'));
  await sweeping;
  expect(order).toEqual(['saved', 'looked']);
});

test('of a deleted meeting stay as long as it is here, whenever it was deleted first', async () => {
  const { library, files, startAgain } = await startLibrary();
  await files.put(bytes('abc'), '');
  const { id } = await createWithFile(library, ABC);
  await library.remove(id);
  await startAgain(1);
  await startAgain(100);
  expect(await files.get(ABC)).not.toBeNull();
  await library.purge(id);
  await startAgain(1);
  expect(await files.get(ABC)).toBeNull();
});

test('that are put again while they were about to go stay for whoever is attaching them', async () => {
  const { library, files, startAgain } = await startLibrary();
  await files.put(bytes('abc'), '');
  await startAgain(1);
  await startAgain(29);
  await files.put(bytes('abc'), '');
  // Another window starts between the bytes and the meeting that lists them.
  await startAgain(2);
  await createWithFile(library, ABC);
  await startAgain(100);
  expect(await files.get(ABC)).not.toBeNull();
});

test('that never become whole do not fill the disk: the oldest pieces give way', async () => {
  const { files, db } = await startLibrary();
  const at = (testClock().now() - DAY) as Instant;
  const piece = { file: 'made up', sha256: ABC, at, bytes: new Blob() };
  await db.pieces.bulkPut(Array.from({ length: MOST_PIECES }, (_, index) => ({ ...piece, index })));
  await files.pieces.keep({ file: ABC, index: 0, sha256: ABC }, bytes('abc'));
  expect(await db.pieces.count()).toBe(MOST_PIECES);
  expect(await files.pieces.begun(ABC)).toHaveLength(1);
});

test('are not touched while a meeting cannot be read completely', async () => {
  const { files, db, startAgain } = await startLibrary();
  await files.put(bytes('abc'), '');
  const at = 1 as Instant;
  const meeting = 'meeting-1' as MeetingId;
  await db.damaged.add({ meeting, source: 'update', key: 1, at, foundAt: at, bytes: bytes('?') });
  await startAgain(1);
  await startAgain(100);
  expect(await files.get(ABC)).not.toBeNull();
});

test.each(['DataCloneError', 'UnknownError'])(
  'are attached and received where the database refuses a Blob with %s, as in Safari’s private windows',
  async (name) => {
    const { files } = await startLibrary();
    const { put } = IDBObjectStore.prototype;
    const spy = vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(function (
      this: IDBObjectStore,
      row,
    ) {
      if (row.bytes instanceof Blob) throw new DOMException('refused by the test', name);
      return put.call(this, row);
    });
    onTestFinished(() => spy.mockRestore());
    const attached = await files.get((await files.put(bytes('mine'), 'text/plain')).sha256);
    expect([attached?.type, await attached?.text()]).toEqual(['text/plain', 'mine']);

    await files.pieces.keep({ file: ABC, index: 0, sha256: ABC }, bytes('abc'));
    expect(await files.pieces.join(ABC, { size: 4, pieces: [ABC] }, '')).toBe('other');
    expect(await files.pieces.join(ABC, { size: 3, pieces: [ABC] }, '')).toBe('whole');
    expect(await (await files.get(ABC))?.text()).toBe('abc');
  },
);
