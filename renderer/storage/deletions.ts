// Deleted meetings. They stay whole until they are purged (holders.ts).

import type { Dispose } from '../../shared/base/disposer.ts';
import type { MeetingId } from '../../shared/domain/ids.ts';
import type { Instant } from '../../shared/domain/time.ts';
import type { LibraryDb } from './library-db.ts';
import { watchRows } from './watch-rows.ts';

export interface Deletions {
  /** Can be taken back by `restore`, for DELETED_KEPT. What is removed together has the same `deletedAt`. */
  remove(...ids: readonly MeetingId[]): Promise<void>;
  restore(...ids: readonly MeetingId[]): Promise<void>;
  isDeleted(id: MeetingId): Promise<boolean>;
  /** Calls now and after each change, in every window. */
  watchDeleted(id: MeetingId, onChange: (isDeleted: boolean) => void): Dispose;
}

export function deletionsIn(db: LibraryDb, now: () => Instant): Deletions {
  const isDeleted = async (id: MeetingId): Promise<boolean> =>
    typeof (await db.meetings.get(id))?.deletedAt === 'number';
  return {
    remove: async (...ids) => removeMeetings(db, await withClosed(db, ids), now()),
    restore: async (...ids) =>
      void (await db.meetings
        .where('id')
        .anyOf(await withClosed(db, ids))
        .modify({ deletedAt: null })),
    isDeleted,
    watchDeleted: (id, onChange) =>
      watchRows(db, { tables: [db.meetings], key: id, read: () => isDeleted(id) }, onChange, console.error),
  };
}

const CLOSED = 'closed-';

export const isClosedId = (id: string): boolean => id.startsWith(CLOSED);

/** A meeting's closed sessions are deleted, restored and purged with it. They come first. */
export async function withClosed(db: LibraryDb, ids: readonly MeetingId[]): Promise<readonly MeetingId[]> {
  const closed = await db.summaries.where('id').startsWith(CLOSED).toArray();
  return [
    ...closed.flatMap(({ id, summary }) => (ids.some((open) => open === summary.closedIn) ? id : [])),
    ...ids,
  ];
}

/** They get a time that no earlier deletion has, so that it tells what was deleted together. */
function removeMeetings(db: LibraryDb, ids: readonly MeetingId[], now: Instant): Promise<void> {
  return db.transaction('rw', db.meetings, async () => {
    const used = new Set<number | null>((await db.meetings.toArray()).map(({ deletedAt }) => deletedAt));
    let at: number = now;
    while (used.has(at)) at += 1;
    await db.meetings
      .where('id')
      .anyOf(ids)
      .modify({ deletedAt: at as Instant });
  });
}
