import type * as Y from 'yjs';
import { createDisposer, type Dispose } from '../../../shared/base/disposer.ts';
import { erasuresOf } from '../../../shared/doc/schema.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { LibraryDb } from '../library-db.ts';

export interface Erasing {
  /** Whether the disk is rid of all that was erased so far. */
  done(): Promise<boolean>;
  readonly stop: Dispose;
}

/** Calls `erase` for each erasure that arrives, and for one that the stored meeting has yet to follow. */
export function followErasures(
  db: LibraryDb,
  id: MeetingId,
  doc: Y.Doc,
  erase: () => Promise<boolean>,
): Erasing {
  const erasures = erasuresOf(doc);
  let last = Promise.resolve(true);
  let isQueued = false;
  const queue = (work: () => Promise<boolean>): void => {
    last = last.then(work).catch((error: unknown) => {
      console.warn('Erased text is still on the disk', error);
      return false;
    });
  };
  const onErasure = (): void => {
    if (isQueued) return;
    isQueued = true;
    queue(() => {
      isQueued = false;
      return erase();
    });
  };
  const off = createDisposer();
  erasures.observe(onErasure);
  off.add(() => erasures.unobserve(onErasure));
  if (erasures.length > 0)
    queue(async () => (await db.meetings.get(id))?.erasures === erasures.length || erase());
  return { done: () => last, stop: off.dispose };
}
