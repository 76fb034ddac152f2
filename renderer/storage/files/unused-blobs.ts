// When bytes go that no meeting lists any more: as long after that as a deleted meeting can be restored. So a file that
// was removed by mistake comes back whole, and one that is being attached right now is never taken for a remainder. What a
// version in history lists stays as long as the version: restoring it brings the file back.

import type { Instant } from '../../../shared/domain/time.ts';
import { type LibraryDb, rowsAfter } from '../library-db.ts';
import { DERIVED_FORM } from '../lists/derived.ts';
import { createSettings } from '../settings.ts';
import { isShown } from '../versions/version-policy.ts';

const UNUSED = 'blobs.unused-since';

/** For whoever puts bytes, in the same transaction: they are wanted again. */
export async function forgetUnused(db: LibraryDb, sha256: string): Promise<void> {
  const { [sha256]: since, ...others } = await createSettings(db).get(UNUSED);
  if (since !== undefined) await createSettings(db).put(UNUSED, others);
}

/**
 * Marks what no meeting lists, and deletes what has been marked for `keptFor` (ms) and is not even listed by a version or a
 * deleted meeting that is still here. Where not everything about the meetings is known, or something is written meanwhile, it
 * waits for another time: it may read hundreds of meetings, and saving must not wait for that.
 */
export async function sweepBlobs(db: LibraryDb, now: Instant, keptFor: number): Promise<void> {
  const { blobs, brought, settings, updates } = db;
  const end = await lastWrite(db);
  const [lists, marked] = [await readLists(db), await createSettings(db).get(UNUSED)];
  if (!lists) return;
  const unlisted = (await blobs.toCollection().primaryKeys()).filter(
    (sha256) => !lists.ofMeetings.has(sha256),
  );
  const old = unlisted.filter(
    (sha256) => now - (marked[sha256] ?? now) >= keptFor && !lists.ofDeleted.has(sha256),
  );
  const ofVersions = old.length === 0 ? new Set() : await filesOfVersions(db);
  await db.transaction('rw', blobs, brought, settings, updates, async () => {
    if ((await lastWrite(db)) !== end) return;
    // What was put again meanwhile is not marked any more.
    const still = await createSettings(db).get(UNUSED);
    const gone = new Set(old.filter((sha256) => still[sha256] !== undefined && !ofVersions.has(sha256)));
    await blobs.bulkDelete([...gone]);
    await brought
      .where('sha256')
      .anyOf([...gone])
      .delete();
    const left = unlisted.filter((sha256) => !gone.has(sha256));
    const value = Object.fromEntries(left.map((sha256) => [sha256, still[sha256] ?? now]));
    await createSettings(db).put(UNUSED, value);
  });
}

async function lastWrite({ updates }: LibraryDb): Promise<unknown> {
  return await updates.toCollection().lastKey();
}

/** Of all versions that history shows. */
async function filesOfVersions({ snapshots, kept }: LibraryDb): Promise<ReadonlySet<string>> {
  const shown = (await snapshots.toArray()).filter(isShown);
  return new Set([...shown, ...(await kept.toArray())].flatMap(({ files = [] }) => files));
}

interface Lists {
  readonly ofMeetings: ReadonlySet<string>;
  readonly ofDeleted: ReadonlySet<string>;
}

/** The files that meetings list; `null` when that is not known of every one of them. */
async function readLists(db: LibraryDb): Promise<Lists | null> {
  if ((await db.damaged.count()) > 0) return null;
  const [ofMeetings, ofDeleted] = [new Set<string>(), new Set<string>()];
  for (const { id, deletedAt } of await db.meetings.toArray()) {
    const row = await db.summaries.get(id);
    if (row?.form !== DERIVED_FORM || (await rowsAfter(db, id, row.through).first())) return null;
    for (const sha256 of row.files ?? []) (deletedAt === null ? ofMeetings : ofDeleted).add(sha256);
  }
  return { ofMeetings, ofDeleted };
}
