// What an export of one meeting takes from the updates of its series.

import { hasDoubtedTitle } from '../doubts/titles.ts';
import type { PersonId } from '../ids.ts';
import { originOf } from '../registers/references.ts';
import type { MeetingRegister } from '../registers/register-lines.ts';
import { noteKey } from '../registers/registers.ts';
import { isFinished, rosterOf, type Task, tasksOf } from '../registers/tasks.ts';
import type {
  ExportedFollowUp,
  ExportedNote,
  ExportedReview,
  ExportedTask,
  NamedPerson,
} from '../series/from-series.ts';
import { type Review, type ReviewedTask, registersWith } from '../series/review.ts';
import { quotable, type Series } from '../series/series-registers.ts';
import { type PlacedUpdate, rankOf, UNREVIEWED } from './history.ts';
import { type ActionUpdate, detailsOf } from './updates.ts';

function named(task: Task & Partial<ReviewedTask>, ids: readonly PersonId[]): readonly NamedPerson[] {
  return ids.flatMap((id) =>
    rosterOf(task, id).people.flatMap(({ id: listed, name, currentName = name }) =>
      listed === id ? { id, name: task.reviewed ? (task.reviewed.names.get(id) ?? name) : currentName } : [],
    ),
  );
}

/** An action item as the minutes of `own` print it. */
export function exportedTask(task: ReviewedTask, own: MeetingRegister): ExportedTask {
  const { id, of, text, history = [], confidential = false } = task;
  const { found, left, updates, conflicts, old } = task.reviewed;
  const rank = rankOf(own);
  const reworded =
    history.findLast((each) => each.update.field === 'wording' && each.rank > rank)?.update.date ??
    old.reworded;
  const finishing = updates.findLast(
    ({ update }) => !update.inReview && update.field === 'status' && update.to === left.status,
  );
  const closedOn = isFinished(left) && found.status === left.status && finishing?.update.date;
  const notes = [...(old.notes ?? []), ...printedNotes(task, own)];
  return {
    ...{ id, meeting: of.meeting, ...originOf(task), text },
    ...{ assignees: named(task, left.assignees), helpers: named(task, left.helpers) },
    ...{ due: left.due, status: left.status, confidential: confidential || hasDoubtedTitle(task) },
    ...(reworded && { reworded }),
    ...(closedOn && { closedOn }),
    ...(conflicts.length > 0 && { disputed: true }),
    ...(notes.length > 0 && { notes }),
  };
}

function printedNotes(
  { id, agreed, history = [], reviewed }: ReviewedTask,
  own: MeetingRegister,
): readonly ExportedNote[] {
  const earlier = agreed?.progress.map(({ date }) => ({ date })) ?? [];
  return history.flatMap((placed) => {
    const { field, to, date, by, inReview, confidential } = placed.update;
    // A public item may have taken the place of the confidential one under which the note was written.
    const isPrinted = reviewed.updates.includes(placed) && (!confidential || own.hasSecretReview);
    return (field === 'note' ? to.split('\n') : []).flatMap((text): readonly ExportedNote[] => {
      const key = noteKey(id, { date }, earlier);
      earlier.push({ date });
      return isPrinted
        ? [{ key, text, ...(inReview ? { from: 'review' } : { from: 'list', date, by }) }]
        : [];
    });
  });
}

/** The action items on which the review of `own` has a note, and which were public when they were deleted. */
export function deletedTasks(own: MeetingRegister, series: Series): readonly ExportedTask[] {
  const all = quotable(series);
  return (own.updates ?? []).flatMap(({ field, to, task: id, item, date }): ExportedTask | [] => {
    if (field !== 'note' || !item || item !== own.reviewItem || own.withheldTasks?.includes(id)) return [];
    const home = all.find(({ deletedActions }) => deletedActions?.includes(id));
    if (!home || all.some(({ actions }) => actions.some((each) => each.id === id))) return [];
    const notes = to.split('\n').map((text, at): ExportedNote => {
      return { key: noteKey(id, { date }, Array(at).fill({ date })), text, from: 'review' };
    });
    return {
      ...{
        id,
        meeting: home.meeting,
        day: null,
        number: '',
        text: '',
        assignees: [],
        helpers: [],
        due: null,
      },
      ...{ status: own.review?.[id]?.status ?? 'open', confidential: false, isDeleted: true, notes },
    };
  });
}

/** A review as the minutes of `own` print it. */
export function exportedReview(
  { tasks, missing }: Pick<Review, 'tasks' | 'missing'>,
  own: MeetingRegister,
  series: Series,
): Omit<ExportedReview, 'item'> {
  const deleted = deletedTasks(own, series);
  const counted = own.isFinal ? deleted.filter(({ id }) => own.review?.[id]).length : 0;
  return { tasks: [...tasks.map((task) => exportedTask(task, own)), ...deleted], missing: missing - counted };
}

/** An update in the form in which another document can store it. A review's note is never copied. */
export function copyOfUpdate({ update, of }: Pick<PlacedUpdate, 'update' | 'of'>): readonly ActionUpdate[] {
  const { inReview, confidential: _, ...copy } = update;
  if (!inReview) return [copy];
  return update.field === 'note' ? [] : [{ ...copy, copyOf: of.meeting }];
}

/** A note from between meetings goes with the review that prints it, and until then with its action item. */
export function exportedFollowUp(
  register: MeetingRegister,
  series: Series,
  reviewed: readonly ReviewedTask[],
): ExportedFollowUp | null {
  const { own, all } = registersWith(register, series);
  const followed = tasksOf(
    [own],
    all.filter((of) => of !== own),
  ).filter(({ history }) => history);
  const carried = [
    ...followed.flatMap(({ history = [] }) =>
      history.filter(({ update, rank }) => update.field !== 'note' || rank === UNREVIEWED),
    ),
    ...(own.reviewItem ? reviewed : []).flatMap((task) =>
      task.reviewed.updates.filter(({ update }) => update.field === 'note'),
    ),
  ];
  const stored = new Set(own.updates?.map(({ id }) => id));
  const updates = carried.filter(({ update }) => !stored.has(update.id)).flatMap(copyOfUpdate);
  if (followed.length + updates.length === 0) return null;
  const people = followed
    .flatMap((task) => {
      const ever =
        task.history?.flatMap(({ update }) => (update.field === 'person' ? update.person : [])) ?? [];
      return named(task, [...task.assignees, ...task.helpers, ...ever]);
    })
    .filter(({ id }) => !own.people.some((each) => each.id === id));
  const tasks = followed.map((task) => ({
    ...{ id: task.id, agreed: detailsOf(task.agreed ?? task), current: detailsOf(task) },
    notes: (task.history ?? []).flatMap(({ update: { field, to, date, confidential } }) =>
      field === 'note' && !confidential ? to.split('\n').map((text) => ({ date, text })) : [],
    ),
  }));
  return { tasks, updates, people: [...new Map(people.map((each) => [each.id, each])).values()] };
}
