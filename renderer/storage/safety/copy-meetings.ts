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
import { aloneWithCopies, type CopyFolder } from './copy-folder.ts';
import { encodeCopy } from './copy-format.ts';

/** Settings of these copies themselves: part of none. */
const OWN = 'safety.';

type Target = Pick<CopyFolder, 'write' | 'remove'>;

/** Copies that a worker has made for a folder that only the page can reach. */
export interface MadeCopies {
  readonly files: ReadonlyMap<string, Uint8Array<ArrayBuffer>>;
  readonly copied: Record<string, string>;
}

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
  const there = folder.isLocal ? null : new Set(await folder.names());
  await createSettings(db).put('safety.copied', await copyChanged(db, folder, there, now, stolen));
}

export async function makeCopies(db: LibraryDb, now: number): Promise<MadeCopies> {
  const files = new Map<string, Uint8Array<ArrayBuffer>>();
  const target: Target = {
    write: async (name, bytes) => void files.set(name, bytes),
    remove: async (name) => void files.delete(name),
  };
  return { files, copied: await copyChanged(db, target, null, now) };
}

export async function storeCopies(db: LibraryDb, folder: CopyFolder, made: MadeCopies): Promise<void> {
  for (const [id, bytes] of made.files)
    if (await db.meetings.get(id as MeetingId)) await folder.write(id, bytes);
  await createSettings(db).put('safety.copied', made.copied);
}

/** Returns the state of each copy. Without `there`, a copy that has given way is made again only after a change. */
async function copyChanged(
  db: LibraryDb,
  folder: Target,
  there: ReadonlySet<string> | null,
  now?: number,
  stolen?: AbortSignal,
): Promise<MadeCopies['copied']> {
  const before = await createSettings(db).get('safety.copied');
  const copied: Record<string, string> = {};
  for (const meeting of await db.meetings.toArray()) {
    const { id, deletedAt } = meeting;
    const { room } = Object((await db.settings.get(roomKey(id)))?.value);
    // An encrypted invite changes with every write. The desktop app's backups follow its keys instead.
    const keys = room ? ` ${crc32(encodeAny(room.invite ?? null))}` : '';
    const state = `${await lastChange(db, id)} ${deletedAt}${keys}`;
    const isCopied = (there?.has(id) ?? true) && before[id] === state;
    if (isCopied || (await copyMeeting(db, folder, meeting, now, stolen))) copied[id] = state;
  }
  return copied;
}

/** False without the lock, and for a damaged meeting: its last copy may have more of it. */
async function copyMeeting(
  db: LibraryDb,
  folder: Target,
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
  const room = roomKey(meeting.id);
  const settings = await db.settings
    .filter(
      ({ key }) => key === room || ![ROOMS, 'checkpoints:', OWN].some((prefix) => key.startsWith(prefix)),
    )
    .toArray();
  const update = through > 0 ? new Uint8Array(Y.encodeStateAsUpdate(doc)) : null;
  doc.destroy();
  await folder.write(
    meeting.id,
    encodeCopy({ meeting, settings, at: at as Instant, copiedAt, update }),
    stolen,
  );
  // If this window was frozen, another may have taken the lock and purged the meeting.
  if (!(await db.meetings.get(meeting.id)) && (await db.settings.get('safety.database'))?.value === database)
    await folder.remove(meeting.id);
  return !stolen?.aborted;
}

/** Its last log row, or the one that its last snapshot goes to. */
async function lastChange(db: LibraryDb, id: MeetingId): Promise<number> {
  const [last] = await rowsAfter(db, id, 0).reverse().limit(1).primaryKeys();
  return last ?? (await snapshotsFrom(db, id).last())?.through ?? 0;
}
