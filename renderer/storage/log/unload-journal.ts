// A page that is closed or reloaded aborts its IndexedDB transactions, and an overloaded one starts none. Its updates go to
// localStorage, which is synchronous, and the next start moves them to the log. Applying an update twice is harmless.

import { fromBase64, toBase64 } from 'lib0/buffer';
import * as Y from 'yjs';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import type { LibraryDb } from '../library-db.ts';
import { crc32 } from './checksum.ts';
import { loadMeeting } from './load-meeting.ts';
import type { UpdateLog } from './update-log.ts';

const prefixOf = (database: string, meeting?: MeetingId): string =>
  `quorum.unsaved:${database}:${meeting ? `${meeting}:` : ''}`;

/** Typing that is still not durable after this long is on a page whose keys leave it no time to save. */
const OVERDUE_MS = 1_000;
/** Encoding more would hold up the keys. */
const MOST_WHILE_TYPING = 64 * 1024;

export interface Journal {
  /** The log's `hurry`, with an entry that lasts until the log has caught up. */
  hurry(): void;
  /** To be called after each typed update. */
  typed(): void;
}

export function openJournal(log: UpdateLog, db: LibraryDb, meeting: MeetingId, client: number): Journal {
  const key = prefixOf(db.name, meeting) + client;
  let entries = 0;
  let dueAt: number | null = null;

  function write(update: Uint8Array, durable: Promise<void>): void {
    try {
      const storage = globalThis.window?.localStorage;
      if (!storage) return;
      storage.setItem(key, JSON.stringify([meeting, crc32(update), toBase64(update)]));
      const entry = ++entries;
      void durable.then(() => entry === entries && storage.removeItem(key));
    } catch (error) {
      // Too large, or blocked. Closing asks about one's own changes, and other people still have theirs.
      console.warn('Unsaved changes could not be journalled', error);
    }
  }

  return {
    hurry() {
      log.hurry();
      // Not by the status, which says "saved" while only other people's updates wait.
      const durable = log.whenDurable();
      if (durable) write(log.pending(), durable);
    },
    typed() {
      const durable = performance.now() >= (dueAt ?? 0) && log.whenDurable();
      if (!durable) return;
      const update = dueAt === null ? null : log.pending();
      const fits = update !== null && update.length <= MOST_WHILE_TYPING;
      if (fits) write(update, durable);
      if (!update)
        void durable.then(() => {
          dueAt = null;
        });
      dueAt = update && !fits ? Number.POSITIVE_INFINITY : performance.now() + OVERDUE_MS;
    },
  };
}

/** Moves the entries of one meeting, or of all, to the log. An entry that the database refuses stays for the next start. */
export async function replayJournals(db: LibraryDb, at: Instant, only?: MeetingId): Promise<void> {
  for (const key of journalKeys(db.name, only)) {
    const text = localStorage.getItem(key);
    const entry = readEntry(text ?? '');
    if (entry) {
      const { meeting } = entry;
      const bytes = (await db.meetings.get(meeting))?.erasures ? await unknownPart(db, entry) : entry.bytes;
      await db.transaction('rw', db.meetings, db.updates, async () => {
        if (await db.meetings.get(meeting)) await db.updates.add({ meeting, at, bytes, crc: crc32(bytes) });
      });
    }
    // Its window may still be open, and have written more meanwhile.
    if (localStorage.getItem(key) === text) localStorage.removeItem(key);
  }
}

export function dropJournals(database: string, only?: MeetingId): void {
  for (const key of journalKeys(database, only)) localStorage.removeItem(key);
}

/** Storage that the browser blocks has none. */
function journalKeys(database: string, meeting?: MeetingId): readonly string[] {
  try {
    return Object.keys(window.localStorage).filter((key) => key.startsWith(prefixOf(database, meeting)));
  } catch {
    return [];
  }
}

interface Entry {
  readonly meeting: MeetingId;
  readonly bytes: Uint8Array;
}

/** A crash can bring back an entry that was removed, with words that the log has had and erased since. */
async function unknownPart(db: LibraryDb, { meeting, bytes }: Entry): Promise<Uint8Array> {
  const loaded = await loadMeeting(db, meeting);
  return loaded ? Y.diffUpdate(bytes, Y.encodeStateVector(loaded.doc)) : bytes;
}

function readEntry(text: string): Entry | null {
  try {
    const [meeting, crc, base64] = JSON.parse(text);
    const bytes = fromBase64(base64);
    Y.decodeUpdate(bytes);
    return typeof meeting === 'string' && crc === crc32(bytes)
      ? { meeting: meeting as MeetingId, bytes }
      : null;
  } catch {
    return null;
  }
}
