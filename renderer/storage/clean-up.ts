// The housekeeping at each start: whatever has been kept for its stated time goes.

import type { MeetingId } from '../../shared/domain/ids.ts';
import type { Instant } from '../../shared/domain/time.ts';
import { doubtedTime } from './doubted-time.ts';
import { dropOldPieces } from './files/file-pieces.ts';
import { sweepBlobs } from './files/unused-blobs.ts';
import type { LibraryDb } from './library-db.ts';
import { updateIndex } from './lists/indexer.ts';
import { createSettings } from './settings.ts';
import { thinVersions } from './versions/versions.ts';

/** How long a deleted meeting can be restored. */
export const DELETED_KEPT = 30 * 24 * 60 * 60_000;

export async function cleanUp(
  db: LibraryDb,
  now: Instant,
  purge: (id: MeetingId) => Promise<void>,
): Promise<void> {
  const doubted = await doubtedTime(createSettings(db), now);
  const trusted = (now - doubted) as Instant;
  const expired = await db.meetings
    .filter(({ deletedAt }) => deletedAt !== null && deletedAt < trusted - DELETED_KEPT)
    .toArray();
  for (const { id } of expired)
    await purge(id).catch((error: unknown) => console.warn('A deleted meeting was not purged', error));
  // An empty library need not download the worker.
  if ((await db.meetings.count()) > 0) await updateIndex(db);
  for (const id of await db.meetings.toCollection().primaryKeys()) await thinVersions(db, id, trusted);
  await dropOldPieces(db, trusted);
  await sweepBlobs(db, now, DELETED_KEPT + doubted);
}
