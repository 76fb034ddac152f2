// A progress note is stored with its action item, and printed in the minutes of the meeting in whose review it was written.

import { sameValue } from '../../text/flatten.ts';
import { isChangeNote } from '../registers/change-notes.ts';
import type { Details, LaterNote } from '../registers/later-note.ts';
import { isRewording, noteKey } from '../registers/later-notes.ts';
import type { ActionLine, MeetingRegister, ProgressLine } from '../registers/register-lines.ts';
import type { Task } from '../registers/tasks.ts';
import type { ExportedTask } from './from-series.ts';
import { inOrder, type Series } from './series-registers.ts';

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
    const named = meetings.find(({ meeting }) => meeting === note.review);
    // An imported meeting has a new id, but knows the keys of its notes. Older releases record neither: then the date decides.
    const byKey = (): MeetingRegister | undefined => meetings.findLast(({ notes }) => notes?.includes(key));
    const guess = (): MeetingRegister | undefined =>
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
    const found = named ?? byKey() ?? (note.review && !note.change ? undefined : guess());
    // A public item that replaces a confidential review does not get its notes.
    const of =
      found?.notes && (!note.confidential || found.hasSecretReview || found.isReviewUnmarked)
        ? found
        : undefined;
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
): Partial<Details> & Pick<ExportedTask, 'notes' | 'reworded'> {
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
  const reworded = placed.findLast((note) => isRewording(note) && isAfter(note, own))?.date;
  return {
    ...Object.fromEntries(details),
    ...(notes.length > 0 && { notes }),
    ...(reworded && { reworded }),
  };
}

const isAfter = ({ of, date }: PlacedNote, own: MeetingRegister): boolean =>
  of ? inOrder(of, own) > 0 : Boolean(date && own.lastDay && date > own.lastDay);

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

/** The notes on a meeting's own action items that belong to other minutes. A review that is here says whether they are confidential. */
export function notesWrittenLater(own: MeetingRegister, { all }: Pick<Series, 'all'>): readonly LaterNote[] {
  const others = all.filter(({ meeting }) => meeting !== own.meeting);
  return own.actions
    .flatMap((line) => placeNotes(line, others))
    .flatMap((note): LaterNote[] => {
      const { key, of, change } = note;
      if (!of || isOldChange(note, own)) return [];
      const isSecret = of.hasSecretReview && isTyped(note);
      return [
        { key, ...(change && { change }), review: of.meeting, ...(isSecret && { confidential: true }) },
      ];
    });
}

/** The notes that a public list may have: none of a confidential review, or typed in one that is not among `meetings`. */
export function publicNotes(line: Noted, meetings: readonly MeetingRegister[]): readonly ProgressLine[] {
  return placeNotes(line, meetings).filter((note) =>
    note.of ? !note.of.hasSecretReview : !((note.inReview || note.change) && isTyped(note)),
  );
}
