// A change to an action item as a value, and its routing: whether it edits the line in the minutes or becomes dated updates, and
// which document stores those.

import type { ActionStatus, RichInline } from '../../text/rich-text.ts';
import type { MeetingId, NewId } from '../ids.ts';
import type { MeetingRegister, PersonLine, ProgressLine } from '../registers/register-lines.ts';
import { rosterOf, type Task, withHistory } from '../registers/tasks.ts';
import { isPast } from '../run/meeting-over.ts';
import type { Reviewed } from '../series/review.ts';
import type { CalendarDate, Instant } from '../time.ts';
import { changesFrom, rankOf, UNREVIEWED, withChange } from './history.ts';
import { type ActionUpdate, type Details, type FieldChange, keyOf, type UpdateWrite } from './updates.ts';

/** An action item as a list shows it. */
export interface TaskRow extends Task {
  /** Unique among the rows of all meetings. */
  readonly key: string;
  /** In a review, whose rows have the values that it left. */
  readonly reviewed?: Reviewed;
  /** In a past review's minutes: the action item as it is now. */
  readonly current?: TaskRow;
}

export interface ActionChange {
  /** The row before the change. */
  readonly entry: TaskRow;
  readonly patch?: Partial<Details> & { readonly text?: string };
  /** The patch's text with its formatting. */
  readonly formatted?: readonly RichInline[];
  /** For undo and redo: the text that the patch may replace. Other words were written since, and stay. */
  readonly over?: string;
  /** Somebody whom the patch names and the task's meeting does not list. */
  readonly newcomer?: PersonLine;
  /** A progress note to add. */
  readonly note?: ProgressLine;
  /** A progress note to take back. */
  readonly unnote?: ProgressLine;
  /** True deletes the line from its task list, and false puts it back. */
  readonly isDeleted?: boolean;
  /** The side of a conflict that is chosen. It is written even if it is the one that is shown. */
  readonly choice?: FieldChange;
  readonly updates?: UpdateWrite;
  /** Where `updates` are written in place of the line: in that document, or where the series keeps those from between meetings. */
  readonly storedIn?: MeetingId | 'series';
}

export interface Writing {
  readonly by: string;
  readonly today: CalendarDate;
  readonly at: Instant;
  readonly newId: NewId;
  /** The meeting that is open. */
  readonly open: MeetingId | undefined;
  /** Whether its minutes are on record, which its register cannot always tell: it may run past midnight, or in another zone. */
  readonly isOver?: boolean | undefined;
  /** The open meeting's register, if the change is made in its review. */
  readonly reviewing?: MeetingRegister | undefined;
  readonly registers: readonly MeetingRegister[];
}

type Moment = Pick<Writing, 'today' | 'open' | 'isOver' | 'registers'>;

/** An update names at most so many that it replaces. Those name the older ones in turn. */
const MOST_REPLACED = 12;

/** A guest of one meeting may know only the name of its series. A closed session keeps its updates from the series' members. */
const isInSeries = ({ of }: Task): boolean =>
  of.kind !== 'closed' && (of.seriesId !== undefined || of.series !== '');

/** Whether a meeting after `meeting` has listed the action item, or was held with a review that would. */
export function isReviewedAfter(
  meeting: MeetingRegister,
  { id }: Task,
  { today, registers }: Pick<Writing, 'today' | 'registers'>,
): boolean {
  const lists = (later: MeetingRegister): boolean =>
    later.review?.[id] !== undefined || Boolean(later.reviewItem && later.isHeld && isPast(later, today));
  const isLater = (other: MeetingRegister): boolean =>
    other.seriesId === meeting.seriesId &&
    other.meeting !== meeting.meeting &&
    rankOf(other) > rankOf(meeting);
  return meeting.seriesId !== undefined && registers.some((other) => lists(other) && isLater(other));
}

/**
 * Whether a change in the page of `meeting` leaves its minutes as they are. A tick or a note does once the meeting is over. A
 * date or an assignee still completes them until they are published or reviewed.
 */
function isAfter(meeting: MeetingRegister, task: Task, isProgress: boolean, moment: Moment): boolean {
  const { today, isOver = isPast(meeting, today) } = moment;
  return meeting.isPublished === true || (isProgress && isOver) || isReviewedAfter(meeting, task, moment);
}

/** Whether a change outside a review becomes a dated update, and leaves the action item's line as it is. */
export function isFollowUp(task: Task, isProgress: boolean, moment: Moment): boolean {
  const { history, of: own } = task;
  if (history || (own.kind === 'closed' && own.isPublished)) return true;
  // No review prints the private list.
  if (own.kind && own.kind !== 'closed') return isInSeries(task);
  // A closed session is over when the meeting around it is, and counts as published with it too.
  const of = moment.registers.find(({ meeting }) => meeting === own.closedIn) ?? own;
  if (of.meeting === moment.open) return isAfter(of, task, isProgress, moment);
  if (own.meeting === moment.open) return isAfter(of, task, isProgress, { ...moment, isOver: undefined });
  // A meeting that may have begun may also have ended, without this device having heard of it.
  return Boolean(of.isHeld || of.isFinal) || (of.firstDay ?? moment.today) <= moment.today;
}

/** Whether a change in the review of the open meeting belongs to its minutes. */
function isReviewWork(
  own: MeetingRegister,
  { entry, choice }: ActionChange,
  isProgress: boolean,
  moment: Moment,
): boolean {
  if (choice || entry.current) return true;
  const isUpdatedSince =
    (moment.isOver ?? isPast(own, moment.today)) && entry.history?.some(({ rank }) => rank > rankOf(own));
  return !isUpdatedSince && !isAfter(own, entry, isProgress, moment);
}

export function routeChange(change: ActionChange, writing: Writing): ActionChange {
  const { entry, patch: { text, ...patch } = {}, note, newcomer, choice } = change;
  const { by, today, at, newId, open, reviewing: own } = writing;
  const isProgress = note !== undefined || 'status' in patch || 'deferredTo' in patch;
  const isOwn = entry.of.meeting === open;
  if (change.updates || change.isDeleted || !(own || isFollowUp(entry, isProgress, writing))) return change;
  const reviewing = own && isReviewWork(own, change, isProgress, writing) ? own : undefined;
  const home = isInSeries(entry) ? 'series' : entry.of.meeting;

  // A review that is still going on also overrides what was set between meetings, whatever that writer's clock said.
  const seen = (entry.history ?? []).filter(
    ({ rank }) => !reviewing || rank <= rankOf(reviewing) || (rank === UNREVIEWED && !reviewing.isFinal),
  );
  const seenOf = (field: FieldChange) =>
    seen.filter(({ update }) => keyOf(field) && keyOf(update) === keyOf(field));
  const toUpdate = (field: FieldChange): ActionUpdate => ({
    ...{ id: newId(), task: entry.id, meeting: entry.of.meeting, by, date: today, at, ...field },
    replaces: seenOf(field)
      .map(({ update }) => update.id)
      .slice(-MOST_REPLACED),
  });
  if (text !== undefined)
    return isOwn || !isInSeries(entry)
      ? change
      : { ...change, updates: { add: [toUpdate({ field: 'wording', to: null })] } };
  const forReview = (field: FieldChange): ActionUpdate => ({
    ...toUpdate(field),
    ...(own && !own.isPublished && entry.confidential && { forReview: own.meeting }),
  });
  if (note) return { entry, storedIn: home, updates: { add: [forReview({ field: 'note', to: note.text })] } };

  const fields = choice ? [choice] : changesFrom(entry, { ...entry, ...patch });
  const people = fields.flatMap((field) => {
    if (field.field !== 'person' || !field.to) return [];
    return (
      [...(newcomer ? [newcomer] : []), ...rosterOf(entry, field.person).people].find(
        ({ id }) => id === field.person,
      ) ?? []
    );
  });
  if (!reviewing) return { ...change, storedIn: home, updates: { add: fields.map(toUpdate), people } };
  // A guest of the reviewing meeting gets no word or name that belongs to a confidential action item.
  const hasWords =
    people.some(({ id }) => !reviewing.people.some((listed) => listed.id === id)) ||
    fields.some(({ field, to }) => field === 'deferredTo' && to);
  if (entry.confidential && hasWords)
    return { ...change, storedIn: home, updates: { add: fields.map(forReview), people } };

  // A review keeps only its last word on a field, so a tick that is taken back leaves nothing behind.
  const remove = fields
    .flatMap(seenOf)
    .flatMap(({ update, of }) => (update.inReview && of.meeting === reviewing.meeting ? update : []));
  const found = entry.reviewed?.found ?? entry;
  const add = fields
    .filter((field) => choice || changesFrom(found, withChange(found, field)).length > 0)
    .map((field): ActionUpdate => ({ ...toUpdate(field), inReview: true }));
  return { ...change, storedIn: reviewing.meeting, updates: { add, remove, people } };
}

/** Any status other than deferred also clears what the action item was deferred to. */
export function toStatus(entry: TaskRow, status: ActionStatus): ActionChange {
  return { entry, patch: { status, deferredTo: status === 'deferred' ? entry.deferredTo : null } };
}

/** The values that a row has once the change is written. */
export function changedLine({ entry, patch, newcomer, note, unnote, updates }: ActionChange): Partial<Task> {
  const { add = [], remove = [] } = updates ?? {};
  const placed = new Map(entry.history?.map((each) => [each.update.id, each]));
  for (const { id } of remove) if (!add.some((update) => update.id === id)) placed.delete(id);
  for (const update of add)
    placed.set(update.id, { of: entry.of, rank: UNREVIEWED, ...placed.get(update.id), update });
  const [agreed, history] = [entry.agreed ?? entry, [...placed.values()]];
  return {
    ...(updates && { agreed, history, progress: withHistory(agreed, history).progress }),
    ...patch,
    ...(newcomer && { of: { ...entry.of, people: [...entry.of.people, newcomer] } }),
    ...((note || unnote) && { progress: note ? [...entry.progress, note] : entry.progress }),
  };
}
