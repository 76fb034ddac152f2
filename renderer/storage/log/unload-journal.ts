// A page that is closed or reloaded aborts its IndexedDB transactions. Updates that are not durable by then go to
// localStorage, which is synchronous, and the next start moves them to the log. Applying an update twice is harmless.

import { fromBase64, toBase64 } from 'lib0/buffer';
import * as Y from 'yjs';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import type { LibraryDb } from '../library-db.ts';
import { crc32 } from './checksum.ts';
import type { UpdateLog } from './update-log.ts';

const prefixOf = (db: LibraryDb): string => `quorum.unsaved:${db.name}:`;

/** The log's `hurry`, with a journal entry that lasts until the log has caught up. */
export function withJournal(log: UpdateLog, db: LibraryDb, meeting: MeetingId, client: number): () => void {
  const key = `${prefixOf(db)}${meeting}:${client}`;
  let entries = 0;
  return () => {
    log.hurry();
    // Not by the status, which says "saved" while only other people's updates wait.
    const durable = log.whenDurable();
    if (!durable) return;
    try {
      if (!globalThis.window?.localStorage) return;
      const update = log.pending();
      localStorage.setItem(key, JSON.stringify([meeting, crc32(update), toBase64(update)]));
      const entry = ++entries;
      void durable.then(() => entry === entries && localStorage.removeItem(key));
    } catch (error) {
      // Too large, or blocked. Closing asks about one's own changes, and other people still have theirs.
      console.warn('Unsaved changes could not be journalled', error);
    }
  };
}

/** An entry that the database refuses stays for the next start. */
export async function replayJournals(db: LibraryDb, at: Instant): Promise<void> {
  if (!globalThis.window?.localStorage) return;
  for (const key of Object.keys(localStorage).filter((name) => name.startsWith(prefixOf(db)))) {
    const text = localStorage.getItem(key);
    const row = readEntry(text ?? '');
    if (row)
      await db.transaction('rw', db.meetings, db.updates, async () => {
        if (await db.meetings.get(row.meeting)) await db.updates.add({ ...row, at });
      });
    // Its window may still be open, and have written more meanwhile.
    if (localStorage.getItem(key) === text) localStorage.removeItem(key);
  }
}

function readEntry(text: string): { meeting: MeetingId; bytes: Uint8Array; crc: number } | null {
  try {
    const [meeting, crc, base64] = JSON.parse(text);
    const bytes = fromBase64(base64);
    Y.decodeUpdate(bytes);
    return typeof meeting === 'string' && crc === crc32(bytes)
      ? { meeting: meeting as MeetingId, bytes, crc }
      : null;
  } catch {
    return null;
  }
}
