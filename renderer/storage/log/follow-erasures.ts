// Removes erased text from this device's disk. An *erasure* is a mark in a meeting's document that asks every device to forget
// its deleted text for good. The *holders* are the places on this device that may still have that text (storage/holders.ts). A
// setting records an unfinished erasure, so that it is repeated after a crash.

import type * as Y from 'yjs';
import type { Dispose } from '../../../shared/base/disposer.ts';
import { erasuresOf } from '../../../shared/doc/schema.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { LibraryDb } from '../library-db.ts';
import { createSettings } from '../settings.ts';
import { entriesKey } from '../stored-entries.ts';

export interface Erasing {
  /** Whether every holder is rid of all that was erased so far. */
  done(): Promise<boolean>;
  readonly stop: Dispose;
}

/** A meeting has this setting from the start of an erasure until every holder has confirmed it. */
const UNFINISHED = 'safety.erasing.';

export const erasingKey = (id: MeetingId): `${typeof UNFINISHED}${string}` => `${UNFINISHED}${id}`;

export async function unfinishedErasures(db: LibraryDb): Promise<readonly MeetingId[]> {
  return [...(await createSettings(db).getAll(UNFINISHED)).keys()] as MeetingId[];
}

/** Calls `erase` for each erasure that arrives, and for one that this device has yet to finish. */
export function followErasures(
  db: LibraryDb,
  id: MeetingId,
  doc: Y.Doc,
  erase: (isNew: boolean) => Promise<void>,
): Erasing {
  const [erasures, settings, key] = [erasuresOf(doc), createSettings(db), erasingKey(id)];
  let last = Promise.resolve(true);
  let isQueued = false;
  const queue = (work: () => Promise<unknown>): void => {
    last = last.then(work).then(
      () => true,
      (error: unknown) => {
        console.warn('Erased text is still on the disk', error);
        return false;
      },
    );
  };
  const eraseAll = async (isNew: boolean): Promise<void> => {
    const count = erasures.length;
    await settings.put(key, count);
    await erase(isNew);
    await db.transaction('rw', db.settings, async () => {
      // Another window may have begun a later one.
      if ((await settings.get(key)) <= count) await db.settings.delete(key);
    });
  };
  const onErasure = (): void => {
    if (isQueued) return;
    isQueued = true;
    queue(() => {
      isQueued = false;
      return eraseAll(true);
    });
  };
  erasures.observe(onErasure);
  if (erasures.length > 0)
    queue(async () => {
      const [begun, entries, row] = await Promise.all([
        settings.get(key),
        settings.get(entriesKey(id)),
        db.meetings.get(id),
      ]);
      // The saved field entries and the meeting's row each count the erasures that they have followed.
      if (begun > 0 || entries.erasures < erasures.length || row?.erasures !== erasures.length)
        await eraseAll(false);
    });
  return { done: () => last, stop: () => erasures.unobserve(onErasure) };
}
