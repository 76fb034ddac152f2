import type * as Y from 'yjs';
import { createDisposer, type Dispose } from '../../../shared/base/disposer.ts';
import { erasuresOf, metaOf } from '../../../shared/doc/schema.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { LibraryDb } from '../library-db.ts';
import { roomKey } from '../meeting-rows.ts';
import { createSettings } from '../settings.ts';
import { entriesKey, storeEntries } from '../stored-entries.ts';
import { eraseFromDrafts } from './erase-drafts.ts';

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
  mayWrite: boolean,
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
  const eraseDrafts = async (): Promise<void> => {
    if (!mayWrite) return;
    eraseFromDrafts(id, doc);
    await storeEntries(db, id, erasures.length);
  };
  const eraseAll = async (): Promise<boolean> => {
    await forgetOldTitle(db, id, doc);
    return mayWrite && erase();
  };
  const onErasure = (): void => {
    if (isQueued) return;
    isQueued = true;
    queue(() => {
      isQueued = false;
      return eraseDrafts().then(eraseAll);
    });
  };
  const off = createDisposer();
  erasures.observe(onErasure);
  off.add(() => erasures.unobserve(onErasure));
  if (erasures.length > 0)
    queue(async () => {
      if ((await createSettings(db).get(entriesKey(id))).erasures < erasures.length) await eraseDrafts();
      return (await db.meetings.get(id))?.erasures === erasures.length || eraseAll();
    });
  return { done: () => last, stop: off.dispose };
}

/** An invite holds the title that the meeting had when it was made, and new links are made from it. */
function forgetOldTitle(db: LibraryDb, id: MeetingId, doc: Y.Doc): Promise<void> {
  const [key, current] = [roomKey(id), metaOf(doc).get('title')];
  const title = typeof current === 'string' ? current : '';
  return db.transaction('rw', db.meetings, db.settings, async () => {
    if ((await db.meetings.get(id))?.invitedAs) await db.meetings.update(id, { invitedAs: title });
    const memory = Object(db.vault.open(key, (await db.settings.get(key))?.value));
    if (!memory.room?.invite || memory.room.invite.title === title) return;
    const room = { ...memory.room, invite: { ...memory.room.invite, title } };
    await db.settings.put({ key, value: db.vault.encrypt(key, { ...memory, room }) });
  });
}
