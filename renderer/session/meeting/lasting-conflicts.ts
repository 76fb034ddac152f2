import { updateVotes } from '../../../shared/doc/commands/voting.ts';
import { countConflicts } from '../../../shared/doc/conflicts.ts';
import { readMeeting } from '../../../shared/doc/read-meeting.ts';
import type { ItemId } from '../../../shared/domain/ids.ts';
import { onCopy } from '../library/lock.ts';
import type { OpenMeeting } from './open-meeting.ts';

/** The items with a conflict that somebody has to resolve. A vote that was counted with two attendances is about to be recounted. */
export function lastingConflicts(doc: OpenMeeting['doc'], items: readonly ItemId[]): readonly ItemId[] {
  const disputed = items.filter((id) => countConflicts(doc, id) > 0);
  if (disputed.length === 0 || !readMeeting(doc).meta.voting) return disputed;
  const recount = (copy: OpenMeeting['doc']): boolean => {
    updateVotes(copy);
    return true;
  };
  return onCopy(doc, recount, (copy) => disputed.filter((id) => countConflicts(copy, id) > 0))[1];
}
