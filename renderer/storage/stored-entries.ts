// Keeps a meeting's entries (kept-entries.ts) in the database too. Browsers write localStorage to disk late, so a crash sets it
// back: new words would be lost, and erased ones would return. At the start, the one with the higher revision wins.

import { throttle } from '../../shared/base/debounce.ts';
import type { Dispose } from '../../shared/base/disposer.ts';
import type { MeetingId } from '../../shared/domain/ids.ts';
import { readEntries, replaceEntries, revisionOf, watchEntries } from './kept-entries.ts';
import type { LibraryDb } from './library-db.ts';
import { createSettings } from './settings.ts';

export const ENTRIES = 'entries:';

export const entriesKey = (meeting: MeetingId): `entries:${string}` => `${ENTRIES}${meeting}`;

const STORE_MS = 250;

/** `erasures` is how many of those the entries have now followed. */
export function storeEntries(db: LibraryDb, meeting: MeetingId, erasures?: number): Promise<void> {
  return db.transaction('rw', db.meetings, db.settings, async () => {
    if (!(await db.meetings.get(meeting))) return;
    await createSettings(db).update(entriesKey(meeting), (stored) => ({
      revision: revisionOf(meeting),
      fields: readEntries(meeting),
      erasures: erasures ?? stored.erasures,
    }));
  });
}

export async function restoreEntries(db: LibraryDb): Promise<void> {
  for (const [id, { revision, fields }] of await createSettings(db).getAll(ENTRIES))
    if (revision > revisionOf(id as MeetingId)) replaceEntries(id as MeetingId, fields, revision);
}

export function storeChangedEntries(db: LibraryDb): Dispose {
  const changed = new Set<MeetingId>();
  const soon = throttle(() => {
    for (const meeting of changed) storeEntries(db, meeting).catch(console.warn);
    changed.clear();
  }, STORE_MS);
  const off = watchEntries((meeting) => {
    changed.add(meeting);
    soon();
  });
  return () => {
    off();
    soon.cancel();
  };
}
