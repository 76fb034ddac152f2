// A progress note is stored with its action item, and printed in the minutes of the meeting in whose review it was written.

import type { ItemId } from '../ids.ts';
import { isChangeNote } from '../registers/change-notes.ts';
import type { Details, LaterNote } from '../registers/later-note.ts';
import { detailsBefore, noteKey } from '../registers/later-notes.ts';
import type { ActionLine, MeetingRegister, ProgressLine } from '../registers/register-lines.ts';
import type { Task } from '../registers/tasks.ts';
import type { ExportedTask } from './from-series.ts';
import { inOrder, type Series } from './series-registers.ts';
import { isReviewItem } from './standing.ts';

type Noted = Pick<ActionLine, 'id' | 'day' | 'progress'>;

interface PlacedNote extends ProgressLine {
  readonly key: string;
  /** The meeting in whose review it was written, if that is here and still has its review. */
  readonly of: MeetingRegister | undefined;
}

function placeNotes(
  { id, day, progress }: Noted,
  meetings: readonly MeetingRegister[],
): readonly PlacedNote[] {
  const byDate = new Map<string, MeetingRegister | undefined>();
  return progress.map((note, index) => {
    const [{ date }, key] = [note, noteKey(id, note, progress.slice(0, index))];
    if (date === null || id === '') return { ...note, key, of: undefined };
    // Two notes that were written apart are recorded under one key, and older releases record none: then the date decides.
    const of =
      meetings.findLast(({ notes }) => notes?.includes(key)) ??
      byDate.get(date) ??
      meetings.find(
        ({ review, notes, firstDay, lastDay }) =>
          notes &&
          date > day &&
          firstDay &&
          firstDay <= date &&
          date <= (lastDay ?? firstDay) &&
          review?.[id],
      );
    byDate.set(date, of);
    return { ...note, key, of };
  });
}

/** An older release wrote it for a change, and did not record what that replaced. */
function isOldChange({ text, inReview, before }: ProgressLine, { people }: MeetingRegister): boolean {
  if (inReview || before) return false;
  return isChangeNote(
    text,
    people.flatMap(({ name, currentName = name }) => [name, currentName]),
  );
}

/** What people wrote on an action item in the review of `own`, and the details that it had then, where they changed since. */
export function asReviewedIn(
  own: MeetingRegister,
  task: Task,
  { all }: Series,
): Partial<Details> & Pick<ExportedTask, 'notes'> {
  if (task.progress.length === 0) return {};
  const placed = placeNotes(
    task,
    [...all.filter(({ meeting }) => meeting !== own.meeting), own].sort(inOrder),
  );
  const notes = placed
    .filter((note) => note.of === own && note.text !== '' && !note.before && !isOldChange(note, task.of))
    .map(({ key, text }) => ({ key, text }));
  // Minutes may be written up days later, so nothing counts as later until their own last change.
  const later = placed
    .slice(placed.findLastIndex(({ of }) => of === own) + 1)
    .filter(({ of, date }) => !of && date && own.lastDay && date > own.lastDay);
  const since = placed.filter((note) => (note.of ? inOrder(own, note.of) < 0 : later.includes(note)));
  return { ...detailsBefore(since), ...(notes.length > 0 && { notes }) };
}

/** The notes on a meeting's own action items that belong to other minutes, though they are not marked. */
export function notesWrittenLater(own: MeetingRegister, { all }: Series): readonly LaterNote[] {
  const others = all.filter(({ meeting }) => meeting !== own.meeting);
  return own.actions
    .flatMap((line) => placeNotes(line, others))
    .filter((note) => note.of && !note.inReview && !note.before && !isOldChange(note, own))
    .map(({ key }) => ({ key }));
}

/** The notes that a public list may have: none that was typed in a confidential review, or in one that is not among `meetings`. */
export function publicNotes(line: Noted, meetings: readonly MeetingRegister[]): readonly ProgressLine[] {
  const isSecret = ({ topics = [] }: MeetingRegister): boolean =>
    topics.some(
      ({ entity, title, confidential }) =>
        confidential && isReviewItem({ id: entity as ItemId, kind: 'topic', title }),
    );
  return placeNotes(line, meetings).filter(
    ({ of, inReview, before }) => before || (of ? !isSecret(of) : !inReview),
  );
}
