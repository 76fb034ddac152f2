// After an erasure, rewrites all that this device has stored of a meeting's past. Each step leaves the meeting whole, and
// the last one notes that the work is done, so an interrupted run is repeated when the meeting is next opened.

import * as Y from 'yjs';
import { eraseFromVersion } from '../../../shared/doc/erase-version.ts';
import { readMeeting } from '../../../shared/doc/read-meeting.ts';
import { erasuresOf } from '../../../shared/doc/schema.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { type LibraryDb, snapshotsFrom } from '../library-db.ts';
import { filesOf } from '../lists/derived.ts';
import { crc32 } from './checksum.ts';
import { loadMeeting } from './load-meeting.ts';

/** False for a damaged meeting, which is left as it is. */
export async function eraseStored(db: LibraryDb, meeting: MeetingId): Promise<boolean> {
  const loaded = await loadMeeting(db, meeting);
  if (!loaded || loaded.damage) return !loaded;
  const { doc, rows, base, through } = loaded;
  const versions = [
    [db.snapshots, db.snapshotBytes, await snapshotsFrom(db, meeting).toArray()],
    [db.kept, db.keptBytes, await db.kept.where('meeting').equals(meeting).toArray()],
  ] as const;
  for (const [table, contents, all] of versions)
    for (const { id = 0, crc } of all) {
      const old = (await contents.get(id))?.bytes;
      const next = old && crc32(old) === crc ? rewritten(old, doc) : null;
      await db.transaction('rw', table, contents, async () => {
        if (!next) return Promise.all([table.delete(id), contents.delete(id)]);
        const { bytes, files } = next;
        const isThere = await table.update(id, { size: bytes.length, crc: crc32(bytes), files });
        return isThere && contents.put({ id, bytes });
      });
    }
  const bytes = Y.encodeStateAsUpdate(doc);
  const at = rows.at(-1)?.at ?? base?.at;
  await db.transaction('rw', db.meetings, db.updates, db.damaged, async () => {
    const isThere = await db.meetings.update(meeting, { erasures: erasuresOf(doc).length });
    if (!isThere || at === undefined) return;
    // Under a new number, so that other windows read it.
    await db.updates.add({ meeting, at, bytes, crc: crc32(bytes) });
    await db.updates.where('[meeting+seq]').between([meeting, 0], [meeting, through], true, true).delete();
    await db.damaged.where('meeting').equals(meeting).delete();
  });
  return true;
}

function rewritten(stored: Uint8Array, meeting: Y.Doc): { bytes: Uint8Array; files: readonly string[] } {
  const version = new Y.Doc();
  Y.applyUpdateV2(version, stored);
  eraseFromVersion(version, meeting);
  return { bytes: Y.encodeStateAsUpdateV2(version), files: filesOf(readMeeting(version)) };
}
