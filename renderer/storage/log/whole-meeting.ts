import type * as Y from 'yjs';
import { checkVersion } from '../../../shared/doc/upgrade.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { message, UserError } from '../../../shared/i18n/message.ts';
import type { LibraryDb } from '../library-db.ts';
import { loadMeeting } from './load-meeting.ts';

/** Uses the document of a meeting that is whole. */
export async function withWhole<T>(
  db: LibraryDb,
  id: MeetingId,
  use: (doc: Y.Doc) => T | Promise<T>,
): Promise<T> {
  const loaded = await loadMeeting(db, id);
  if (!loaded) throw new UserError(message('app.open.error.not-found'));
  try {
    if (loaded.damage?.lost) throw new UserError(message('app.open.recoverFirst'));
    const version = checkVersion(loaded.doc);
    if (version === 'newer') throw new UserError(message('app.open.updateToCopy'));
    if (version === 'empty') throw new UserError(message('app.open.notSynced'));
    return await use(loaded.doc);
  } finally {
    loaded.doc.destroy();
  }
}
