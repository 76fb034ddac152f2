// Returns a line that a move has brought into a closed session to the public item under which it was written.

import { fail, ok } from '../../../shared/base/result.ts';
import { closedItems, closedNotesOf, forgetOrigin, NOTE } from '../../../shared/doc/closed/closed-items.ts';
import { copyWords, readMovedLine } from '../../../shared/doc/closed/move-words.ts';
import { PURGE } from '../../../shared/doc/origins.ts';
import { itemText } from '../../../shared/doc/texts.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { findItem } from '../../../shared/domain/plan/find-item.ts';
import { removeLines } from '../../../shared/text/crdt/write/edit-lines.ts';
import { isLocked } from '../library/lock.ts';
import type { MovedLine, Outcome } from './closed-types.ts';
import { storedHolder } from './holder.ts';
import { copyFiles } from './move.ts';
import { type ObservedState, signerFor } from './observed-state.ts';

/** The line leaves the session only once the open meeting has it on the disk. */
export async function putBack(state: ObservedState, id: MeetingId, line: MovedLine): Outcome {
  const { services, holder, meeting } = state;
  if (!state.mayEdit) return fail('read-only');
  if (await holder.read(isLocked)) return fail('locked');
  if (!state.sessions.some((each) => each.session === id && signerFor(state, each)))
    return fail('not-reader');
  const session = storedHolder(services, id);
  const words = await session.read((doc) => readMovedLine(doc, line.item, line.field, line.segment));
  const to = words?.items[0]?.id;
  if (!words || !to || !findItem(meeting.days, to) || closedItems(meeting).includes(to)) return fail('gone');
  if ((await copyFiles(services, words.attachments, id, holder.id)).length > 0) return fail('files-missing');
  await holder.edit((doc) =>
    doc.transact(() => {
      copyWords(doc, words, false);
      for (const { sha256 } of words.attachments) if (sha256) closedNotesOf(doc).delete(NOTE.file(sha256));
    }, PURGE),
  );
  await session.edit((doc) =>
    doc.transact(() => {
      const text = itemText(doc, line.item, line.field);
      if (text) removeLines(text, new Set([line.segment]));
      forgetOrigin(doc, line.segment);
    }, PURGE),
  );
  return ok(undefined);
}
