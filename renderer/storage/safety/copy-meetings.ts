// Keeps a copy of each meeting's document outside the database, where what befalls that does not reach it. Files that are
// attached and the versions of history are in none.

import { encodeAny } from 'lib0/buffer';
import * as Y from 'yjs';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import { type LibraryDb, type MeetingRow, rowsAfter, snapshotsFrom } from '../library-db.ts';
import { crc32 } from '../log/checksum.ts';
import { loadMeeting } from '../log/load-meeting.ts';
import { ROOMS, roomKey } from '../meeting-rows.ts';
import { createSettings } from '../settings.ts';
import { ENTRIES, entriesKey } from '../stored-entries.ts';
import { aloneWithCopies, type CopyFolder } from './copy-folder.ts';
import { encodeCopy } from './copy-format.ts';

/** Settings of these copies themselves: part of none. */
const OWN = 'safety.';

/** A frozen window loses the lock, and may learn that only after it has stored an outdated copy. It therefore copies again. */
export async function copyUnderLock(db: LibraryDb, folder: CopyFolder, now: number): Promise<void> {
  const wasStolen = await aloneWithCopies(db.name, async (stolen) => {
    await copyMeetings(db, folder, now, stolen);
    return stolen.aborted;
  });
  if (wasStolen) await copyUnderLock(db, folder, now);
}

/** Copies what changed since the last time, one meeting after the other. Rejects with the storage's error. */
export async function copyMeetings(
  db: LibraryDb,
  folder: CopyFolder,
  now?: number,
  stolen?: AbortSignal,
): Promise<void> {
  const there = new Set(await folder.names());
  const before = await createSettings(db).get('safety.copied');
  const entries = await createSettings(db).getAll(ENTRIES);
  const copied: Record<string, string> = {};
  for (const meeting of await db.meetings.toArray()) {
    const { id, deletedAt } = meeting;
    const { room } = Object((await db.settings.get(roomKey(id)))?.value);
    // An encrypted invite changes with every write. The desktop app's backups follow its keys instead.
    const keys = room ? ` ${crc32(encodeAny(room.invite ?? null))}` : '';
    const revision = entries.get(id)?.revision;
    const state = `${folder.tag ?? ''}${await lastChange(db, id)} ${deletedAt}${keys}${revision ? ` ${revision}` : ''}`;
    const isCopied = there.has(id) && before[id] === state;
    if (isCopied || (await copyMeeting(db, folder, meeting, now, stolen))) copied[id] = state;
  }
  await createSettings(db).put('safety.copied', copied);
}

/** False without the lock, and for a damaged meeting: its last copy may have more of it. */
async function copyMeeting(
  db: LibraryDb,
  folder: CopyFolder,
  meeting: MeetingRow,
  copiedAt?: number,
  stolen?: AbortSignal,
): Promise<boolean> {
  if (stolen?.aborted) return false;
  const database = (await db.settings.get('safety.database'))?.value;
  const loaded = await loadMeeting(db, meeting.id);
  if (!loaded || loaded.damage) return false;
  const { doc, rows, base, through } = loaded;
  const at = rows.at(-1)?.at ?? base?.at ?? meeting.createdAt;
  const own: readonly string[] = [roomKey(meeting.id), entriesKey(meeting.id)];
  const settings = await db.settings
    .filter(
      ({ key }) =>
        own.includes(key) || ![ROOMS, ENTRIES, 'checkpoints:', OWN].some((prefix) => key.startsWith(prefix)),
    )
    .toArray();
  const update = through > 0 ? new Uint8Array(Y.encodeStateAsUpdate(doc)) : null;
  doc.destroy();
  // Plain HTTP has no locks and a frozen window loses its own, so another may erase in the meeting or purge it meanwhile.
  let current = await db.meetings.get(meeting.id);
  if (current?.erasures === meeting.erasures) {
    await folder.write(
      meeting.id,
      encodeCopy({ meeting, settings, at: at as Instant, copiedAt, update }),
      stolen,
    );
    current = await db.meetings.get(meeting.id);
  }
  if (current && current.erasures !== meeting.erasures)
    return copyMeeting(db, folder, current, copiedAt, stolen);
  if (!current && (await db.settings.get('safety.database'))?.value === database)
    await folder.remove(meeting.id);
  return !stolen?.aborted;
}

/** Its last log row, or the one that its last snapshot goes to. */
async function lastChange(db: LibraryDb, id: MeetingId): Promise<number> {
  const [last] = await rowsAfter(db, id, 0).reverse().limit(1).primaryKeys();
  return last ?? (await snapshotsFrom(db, id).last())?.through ?? 0;
}
