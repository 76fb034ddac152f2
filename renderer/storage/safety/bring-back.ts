import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { LibraryDb } from '../library-db.ts';
import { crc32 } from '../log/checksum.ts';
import { createSettings } from '../settings.ts';
import { aloneWithCopies, type CopyFolder } from './copy-folder.ts';
import { decodeCopy, type SafetyCopy } from './copy-format.ts';

/**
 * Puts meetings into the database that only their copies know: it was lost. A browser that finds it damaged deletes it
 * and begins a new one without a word.
 */
export async function bringBack(db: LibraryDb, folder: CopyFolder): Promise<void> {
  // Looked at first without waiting for others: this is on the way to the first screen.
  if ((await findMissing(db, folder)).length === 0) return;
  await aloneWithCopies(db.name, async () => {
    let count = 0;
    for (const name of await findMissing(db, folder)) {
      const bytes = await folder.read(name);
      const copy = bytes && decodeCopy(bytes);
      if (!copy) continue;
      await putBack(db, copy);
      count += 1;
    }
    if (count > 0) await createSettings(db).put('safety.brought-back', count);
  });
}

async function findMissing(db: LibraryDb, folder: CopyFolder): Promise<readonly string[]> {
  const known = new Set<string>(await db.meetings.toCollection().primaryKeys());
  return (await folder.names()).filter((name) => !known.has(name));
}

function putBack(db: LibraryDb, { meeting, settings, at, update }: SafetyCopy): Promise<void> {
  const id: MeetingId = meeting.id;
  return db.transaction('rw', db.meetings, db.updates, db.settings, async () => {
    await db.meetings.add(meeting);
    if (update) await db.updates.add({ meeting: id, at, bytes: update, crc: crc32(update) });
    const kept = new Set(await db.settings.toCollection().primaryKeys());
    await db.settings.bulkAdd(settings.filter(({ key }) => !kept.has(key)));
  });
}
