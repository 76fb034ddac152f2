// Which meetings are kept here, apart from what they say: joining one that comes from others, and letting one go with
// everything that belongs to it.

import type { Table } from 'dexie';
import * as Y from 'yjs';
import type { MeetingId } from '../../shared/domain/ids.ts';
import type { Instant } from '../../shared/domain/time.ts';
import { readSetting } from '../../shared/settings/settings.ts';
import type { RoomMemory } from '../../shared/settings/sharing.ts';
import { forgetEntries } from './kept-entries.ts';
import { type LibraryDb, rowsAfter, snapshotsFrom } from './library-db.ts';
import { deleteDerived, derive, derivedTables, putDerived } from './lists/derived.ts';
import { purgeSettings } from './settings.ts';

/** How the settings about rooms begin. */
export const ROOMS = 'room:';

/** The setting that says which room this computer's copy of a meeting is in. */
export function roomKey(id: MeetingId): `room:${string}` {
  return `${ROOMS}${id}`;
}

export interface Joining {
  readonly title: string;
  /** Gives what is to be kept of its room, from what is kept now; `had`: something of the meeting is here. */
  readonly room: (kept: RoomMemory, had: boolean) => RoomMemory;
  readonly now: Instant;
}

export function joinTables(db: LibraryDb): readonly Table[] {
  return [db.meetings, db.settings, db.updates, db.snapshots, ...derivedTables(db)];
}

/** One wait for the disk, and never a meeting without its room. Resolves with whether something of it was here. */
export function joinMeeting(db: LibraryDb, id: MeetingId, { title, room, now }: Joining): Promise<boolean> {
  const derived = derive(id, new Y.Doc(), now);
  const key = roomKey(id);
  return db.transaction('rw', joinTables(db), async () => {
    const [known, listed, kept, ...written] = await Promise.all([
      db.meetings.get(id),
      db.summaries.get(id),
      db.settings.get(key),
      rowsAfter(db, id, 0).first(),
      snapshotsFrom(db, id).first(),
    ]);
    const had = written.some((row) => row !== undefined);
    // First, as it may throw: what is written beside it would be left without anybody waiting for it.
    const value = room(readSetting(key, db.vault.open(key, kept?.value)), had);
    const fresh = { id, createdAt: now, invitedAs: title };
    await Promise.all([
      db.meetings.put({ ...fresh, ...known, deletedAt: null }),
      listed ? undefined : putDerived(db, id, 0, derived),
      db.settings.put({ key, value: db.vault.encrypt(key, value) }),
    ]);
    return had;
  });
}

export async function purgeMeeting(db: LibraryDb, id: MeetingId): Promise<void> {
  const { meetings, updates, snapshots, snapshotBytes, kept, keptBytes, damaged, settings, brought } = db;
  const documents = [updates, snapshots, snapshotBytes, kept, keptBytes, damaged];
  const tables = [meetings, settings, brought, ...documents, ...derivedTables(db)];
  await db.transaction('rw', tables, async () => {
    const copies = snapshotsFrom(db, id, -1);
    await snapshotBytes.bulkDelete(await copies.primaryKeys());
    await copies.delete();
    await rowsAfter(db, id, 0).delete();
    const versions = kept.where('meeting').equals(id);
    await keptBytes.bulkDelete(await versions.primaryKeys());
    await versions.delete();
    await damaged.where('meeting').equals(id).delete();
    await brought.where('[meeting+sha256]').between([id, ''], [id, '\uffff']).delete();
    await purgeSettings(db, id);
    await Promise.all([deleteDerived(db, id), meetings.delete(id)]);
  });
  forgetEntries(id);
}
