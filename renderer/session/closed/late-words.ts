// Late words: what a reader wrote in a session before their device learned that it was reopened. They were written as
// confidential, so they stay in the session until a reader adds them to the item.

import { fail, ok } from '../../../shared/base/result.ts';
import { digestOf, wasReopened } from '../../../shared/doc/closed/closed-items.ts';
import { readWords } from '../../../shared/doc/closed/move-words.ts';
import { readMeeting } from '../../../shared/doc/read-meeting.ts';
import { hasWords } from '../../../shared/domain/closed/words.ts';
import { agendaItems, findItem } from '../../../shared/domain/plan/find-item.ts';
import { isLocked } from '../library/lock.ts';
import { listMeetings } from '../library/read-library.ts';
import type { LateWords, Outcome } from './closed-types.ts';
import { storedHolder } from './holder.ts';
import { copyFiles, moveOut } from './move.ts';
import { isReader, type ObservedState, signerFor } from './observed-state.ts';

export async function findLateWords(state: ObservedState): Promise<readonly LateWords[]> {
  const { services, meeting } = state;
  const reopened = state.sessions.filter((each) => each.isReopened && isReader(state, each));
  const here = reopened.length > 0 ? await listMeetings(services.library) : [];
  const found = reopened
    .filter(({ session }) => here.some(({ id }) => id === session))
    .map(({ session, item }) =>
      storedHolder(services, session).read((doc): LateWords | [] => {
        const covered = agendaItems(readMeeting(doc).days).flatMap(({ id }) =>
          findItem(meeting.days, id) ? id : [],
        );
        const words = readWords(doc, covered);
        return wasReopened(doc) && hasWords(words) ? { session, item, covered, words } : [];
      }),
    );
  return (await Promise.all(found)).flat();
}

/** Nothing moves if more has arrived than the user was `shown`. If the item has been closed again, they go to that session. */
export async function addLateWords(state: ObservedState, shown: LateWords): Outcome {
  const { services, holder, closings } = state;
  const late = (await findLateWords(state)).find(({ session }) => session === shown.session);
  if (!late || digestOf(late) !== digestOf(shown)) return ok(undefined);
  if (!state.mayEdit) return fail('read-only');
  if (await holder.read(isLocked)) return fail('locked');
  const closing = closings.find(({ covered }) => covered.some((each) => late.covered.includes(each)));
  const next = closing?.sessions.find((each) => signerFor(state, each));
  if (closing && !next) return fail('not-reader');
  if ((await copyFiles(services, late.words.attachments, late.session, null)).length > 0)
    return fail('files-missing');
  const to = next ? storedHolder(services, next.session) : holder;
  await moveOut(services, to, late, late.covered, late.words);
  return ok(undefined);
}
