// Finds the lines of published minutes that have since moved into a closed session, so that exports can ask about them. Only a
// device that reads the session can tell, so it stores which lines those are.

import type * as Y from 'yjs';
import { debounce } from '../../../shared/base/debounce.ts';
import type { Dispose } from '../../../shared/base/disposer.ts';
import { withholdClosedLines } from '../../../shared/doc/versions/withheld.ts';
import { isOwnEdit } from '../library/rooms/unsent.ts';

const PAUSE_MS = 800;

/** Looks after each pause in the user's edits of the meeting or the session, and when it is ended. */
export function watchMovedLines(meeting: Y.Doc, session: Y.Doc): Dispose {
  const look = debounce(() => withholdClosedLines(meeting, session), PAUSE_MS);
  const onTransaction = ({ origin, local }: Y.Transaction): void => {
    if (isOwnEdit(origin, local)) look();
  };
  for (const doc of [meeting, session]) doc.on('afterTransaction', onTransaction);
  return () => {
    for (const doc of [meeting, session]) doc.off('afterTransaction', onTransaction);
    if (look.isPending()) withholdClosedLines(meeting, session);
    look.cancel();
  };
}
