// A progress note is stored with its action item, and printed in the minutes of the meeting in whose review it was written.

import { sameValue } from '../../text/flatten.ts';
import type { ItemId } from '../ids.ts';
import { isChangeNote } from '../registers/change-notes.ts';
import type { Details, LaterNote } from '../registers/later-note.ts';
import { noteKey } from '../registers/later-notes.ts';
import type { ActionLine, MeetingRegister, ProgressLine } from '../registers/register-lines.ts';
import type { Task } from '../registers/tasks.ts';
import type { ExportedTask } from './from-series.ts';
import { inOrder, type Series } from './series-registers.ts';
import { isReviewItem } from './standing.ts';

type Noted = Pick<ActionLine, 'id' | 'day' | 'carriedFrom' | 'progress'>;

interface PlacedNote extends ProgressLine {
  readonly key: string;
  /** The meeting in whose review it was written, if that is here and still has its review. */
  readonly of: MeetingRegister | undefined;
}

function placeNotes(
  { id, day, carriedFrom, progress }: Noted,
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
          (date > day || carriedFrom !== null) &&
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
function isOldChange({ text, inReview, change }: ProgressLine, { people }: MeetingRegister): boolean {
  if (inReview || change) return false;
  return isChangeNote(
    text,
    people.flatMap(({ name, currentName = name }) => [name, currentName]),
  );
}

/** What people wrote on an action item in the review of `own`, and the details that it had then. */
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
    .filter((note) => note.of === own && isTyped(note) && !isOldChange(note, task.of))
    .map(({ key, text }) => ({ key, text }));
  const details = (['status', 'due', 'assignees', 'helpers'] as const).map((name) => [
    name,
    detailIn(own, name, placed, task),
  ]);
  return { ...Object.fromEntries(details), ...(notes.length > 0 && { notes }) };
}

const isTyped = ({ text, change }: ProgressLine): boolean => text.length > (change?.length ?? 0);

/** The value that the review of `own` set, or else the one that it found. */
function detailIn(
  own: MeetingRegister,
  name: keyof Details,
  notes: readonly PlacedNote[],
  now: Details,
): unknown {
  const changes = notes.filter(({ change }) => change?.before[name] !== undefined);
  const set = changes.filter(({ of }) => of === own);
  const last =
    set.at(-1) ??
    changes.findLast(({ of, date }) =>
      of ? inOrder(of, own) < 0 : !own.lastDay || (date ?? '') <= own.lastDay,
    );
  const left = (changes[last ? changes.indexOf(last) + 1 : 0]?.change?.before ?? now)[name];
  // Of two values that were set at once, the one that was kept counts.
  const values = set.map(({ change }) => change?.after[name]).filter((value) => value !== undefined);
  return values.length === 0 || values.some((value) => sameValue(value, left)) ? left : values.at(-1);
}

/** The notes on a meeting's own action items that belong to other minutes, though they are not marked. */
export function notesWrittenLater(own: MeetingRegister, { all }: Series): readonly LaterNote[] {
  const others = all.filter(({ meeting }) => meeting !== own.meeting);
  return own.actions
    .flatMap((line) => placeNotes(line, others))
    .filter((note) => note.of && !note.inReview && !note.change && !isOldChange(note, own))
    .map(({ key }) => ({ key }));
}

export function hasSecretReview({ topics = [] }: MeetingRegister): boolean {
  return topics.some(
    ({ entity, title, confidential }) =>
      confidential && isReviewItem({ id: entity as ItemId, kind: 'topic', title }),
  );
}

/** The notes that a public list may have: none of a confidential review, or typed in one that is not among `meetings`. */
export function publicNotes(line: Noted, meetings: readonly MeetingRegister[]): readonly ProgressLine[] {
  return placeNotes(line, meetings).filter((note) =>
    note.of ? !hasSecretReview(note.of) : !((note.inReview || note.change) && isTyped(note)),
  );
}
