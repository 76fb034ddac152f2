import fc from 'fast-check';
import { expect, test } from 'vitest';
import { roomKey } from '../../../../renderer/storage/meeting-rows.ts';
import { bringBack } from '../../../../renderer/storage/safety/bring-back.ts';
import type { CopyFolder } from '../../../../renderer/storage/safety/copy-folder.ts';
import { decodeCopy, encodeCopy } from '../../../../renderer/storage/safety/copy-format.ts';
import { copyMeetings } from '../../../../renderer/storage/safety/copy-meetings.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import { flipBit, MEETING, openTestDb, openTestMeeting, storedText, writeRows } from '../test-db.ts';

interface MemoryFolder extends CopyFolder {
  readonly files: Map<string, Uint8Array<ArrayBuffer>>;
  /** Names in the order in which they were written. */
  readonly written: string[];
}

function memoryFolder(): MemoryFolder {
  const files: MemoryFolder['files'] = new Map();
  const written: string[] = [];
  return {
    files,
    written,
    names: async () => [...files.keys()],
    read: async (name) => files.get(name) ?? null,
    write: async (name, bytes) => {
      written.push(name);
      files.set(name, bytes);
    },
    touch: async (name) => void files.set(name, files.get(name) ?? new Uint8Array()),
    remove: async (name) => void files.delete(name),
  };
}

const at = (index: number) => (1_000 + index) as Instant;

/** A database with one meeting that says "one two". */
async function openWritten() {
  const db = await openTestDb();
  await openTestMeeting(db);
  await writeRows(db, ['one', ' two'], at);
  return db;
}

test('a meeting whose database is gone is back with its words, its room and the name of its writer', async () => {
  const [db, folder] = [await openWritten(), memoryFolder()];
  const settings = [
    { key: `entries:${MEETING}`, value: { revision: 1, fields: { topic: ['Half'] } } },
    { key: 'preferences', value: { name: 'Ines Maur' } },
    { key: roomKey(MEETING), value: { room: 'secret' } },
  ];
  await db.settings.bulkPut([
    ...settings,
    { key: roomKey('other' as MeetingId), value: 'secret' },
    { key: 'entries:other', value: 'secret' },
  ]);
  await copyMeetings(db, folder);
  const next = await openTestDb();
  await bringBack(next, folder);
  expect(await storedText(next)).toBe('one two');
  expect(await next.meetings.toArray()).toEqual(await db.meetings.toArray());
  expect((await next.updates.toArray()).map((row) => row.at)).toEqual([at(1)]);
  expect(await next.settings.toArray()).toEqual([...settings, { key: 'safety.brought-back', value: 1 }]);
});

test('a joined meeting of which nothing had come yet still waits for it', async () => {
  const [db, folder] = [await openTestDb(), memoryFolder()];
  await db.meetings.add({ id: MEETING, createdAt: at(0), deletedAt: null, invitedAs: 'Spring review' });
  await copyMeetings(db, folder);
  const next = await openTestDb();
  await bringBack(next, folder);
  expect(await next.meetings.get(MEETING)).toMatchObject({ invitedAs: 'Spring review' });
  expect(await next.updates.count()).toBe(0);
});

test('what is there is not touched, and nobody is told of it', async () => {
  const [db, folder] = [await openWritten(), memoryFolder()];
  await copyMeetings(db, folder);
  await writeRows(db, [' three'], at);
  const rows = await db.updates.count();
  await bringBack(db, folder);
  expect(await db.updates.count()).toBe(rows);
  expect(await db.settings.get('safety.brought-back')).toBeUndefined();
});

test('only what changed is copied again, and what lost its copy', async () => {
  const [db, folder] = [await openWritten(), memoryFolder()];
  await db.meetings.add({ id: 'other' as MeetingId, createdAt: at(0), deletedAt: null, invitedAs: 'Other' });
  await copyMeetings(db, folder);
  await copyMeetings(db, folder);
  expect(folder.written.toSorted()).toEqual([MEETING, 'other']);
  await db.meetings.update('other' as MeetingId, { deletedAt: at(5) });
  await copyMeetings(db, folder);
  expect(folder.written.slice(2)).toEqual(['other']);
  folder.files.delete(MEETING);
  await copyMeetings(db, folder);
  expect(folder.written.slice(3)).toEqual([MEETING]);
});

test('a damaged meeting leaves the copy that was made before', async () => {
  const [db, folder] = [await openWritten(), memoryFolder()];
  await copyMeetings(db, folder);
  const whole = folder.files.get(MEETING);
  await writeRows(db, [' three'], at);
  const last = (await db.updates.toArray()).at(-1);
  await db.updates.update(last?.seq ?? 0, { bytes: flipBit(last?.bytes ?? new Uint8Array()) });
  await copyMeetings(db, folder);
  expect(folder.files.get(MEETING)).toBe(whole);
});

test('a copy that is cut off or altered anywhere is none', () => {
  const copy = encodeCopy({
    meeting: { id: MEETING, createdAt: at(0), deletedAt: null },
    settings: [],
    at: at(1),
    update: new Uint8Array([1, 2, 3]),
  });
  expect(decodeCopy(copy)?.update).toEqual(new Uint8Array([1, 2, 3]));
  fc.assert(
    fc.property(fc.nat(copy.length - 1), (place) => {
      expect(decodeCopy(copy.slice(0, place))).toBeNull();
      expect(decodeCopy(new Uint8Array(flipBit(copy, place)))).toBeNull();
    }),
  );
});

test('a copy that lands after another window’s erasure is replaced at once', async () => {
  const [db, folder] = [await openWritten(), memoryFolder()];
  const write: CopyFolder['write'] = async (name, bytes) => {
    await db.meetings.update(MEETING, { erasures: 1 });
    await folder.write(name, bytes);
  };
  await copyMeetings(db, { ...folder, write });
  expect(decodeCopy(folder.files.get(MEETING) ?? new Uint8Array())?.meeting.erasures).toBe(1);
});
