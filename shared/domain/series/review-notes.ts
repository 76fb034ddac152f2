// A progress note is stored with its action item, and printed in the minutes of the meeting in whose review it was written.

import type { ActionItemNode, ProgressNote } from '../../text/rich-text.ts';
import type { MeetingRecord } from '../meeting.ts';
import { isChangeNote, lacksFormerValue } from '../registers/change-notes.ts';
import type { ActionLine, MeetingRegister, ProgressLine } from '../registers/register-lines.ts';
import { progressNotes } from '../registers/registers.ts';
import type { Task } from '../registers/tasks.ts';
import { beforeReviews, createRewind, mapActions } from './before-review.ts';
import type { ExportedTask, NamedPerson } from './from-series.ts';
import { inOrder, type Series } from './series-registers.ts';

type Noted = Pick<ActionLine, 'id' | 'day' | 'progress'>;
type Dated = Pick<ProgressLine, 'date'>;

/** Identifies a note without its words, which may be corrected or erased: by its action item, its date and its rank on that date. */
export function noteKey(task: string, { date }: Dated, earlier: readonly Dated[]): string {
  return `${task}/${date}/${earlier.filter((each) => each.date === date).length}`;
}

export const NOTE_KEY: RegExp = /^[\w-]{1,128}\/\d{4}-\d\d-\d\d\/\d{1,6}$/;

/** The notes of an action item that were written in the review of one of `meetings`. */
function reviewNotes(
  { id, day, progress }: Noted,
  meetings: readonly MeetingRegister[],
): readonly { readonly key: string; readonly text: string; readonly of: MeetingRegister }[] {
  const byDate = new Map<string, MeetingRegister>();
  return progress.flatMap(({ date, text }, index) => {
    if (date === null || id === '') return [];
    const key = noteKey(id, { date }, progress.slice(0, index));
    // Two notes that were written apart are recorded under one key, and older releases record none: then the date decides.
    const found =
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
    if (!found) return [];
    byDate.set(date, found);
    return { key, text, of: found };
  });
}

/** Under the name that each had then, and the one they have now. */
function namedIn({ people }: MeetingRegister): readonly NamedPerson[] {
  return people.flatMap(({ id, name, currentName = name }) =>
    [name, currentName].map((name) => ({ id, name })),
  );
}

/** An action item as the review of `own` left it, with what people wrote there. `now` is how it reads today. */
export function asReviewedIn(
  own: MeetingRegister,
  task: Task,
  { all }: Series,
  now: ExportedTask,
): ExportedTask {
  if (task.progress.length === 0) return now;
  const people = namedIn(task.of);
  const names = people.map(({ name }) => name);
  const found = reviewNotes(
    task,
    [...all.filter(({ meeting }) => meeting !== own.meeting), own].sort(inOrder),
  );
  const notes = found
    .filter(({ of, text }) => of === own && text !== '' && !isChangeNote(text, names))
    .map(({ key, text }) => ({ key, text }));
  const later = found.flatMap(({ of, text }) => (of !== own && inOrder(own, of) < 0 ? text : []));
  return {
    ...now,
    ...createRewind(people, task.id.slice(0, 100))(now, later),
    ...(own.isFinal && { status: now.status }),
    ...(notes.length > 0 && { notes }),
  };
}

/** The keys of the notes on a meeting's own action items that belong to other minutes. */
export function notesWrittenLater(own: MeetingRegister, { all }: Series): readonly string[] {
  const others = all.filter(({ meeting }) => meeting !== own.meeting);
  const names = namedIn(own).map(({ name }) => name);
  return own.actions.flatMap((line) =>
    reviewNotes(line, others).flatMap(({ key, text }) => (lacksFormerValue(text, names) ? [] : key)),
  );
}

/** Minutes also leave out what a later review changed: a list of action items keeps it. */
export function withoutLaterNotes(
  { laterNotes, ...record }: MeetingRecord,
  isMinutes: boolean,
): MeetingRecord {
  if (!laterNotes) return record;
  const laterIn = (action: ActionItemNode): readonly ProgressNote[] => {
    const notes = progressNotes(action);
    const dates = notes.map(({ attrs }) => attrs);
    return notes.filter(({ attrs }, index) =>
      laterNotes.includes(noteKey(action.attrs.id, attrs, dates.slice(0, index))),
    );
  };
  return mapActions(isMinutes ? beforeReviews(record, laterIn) : record, (action) => {
    const later = laterIn(action);
    return { ...action, content: action.content.filter((part) => !later.some((note) => note === part)) };
  });
}
