// Decides whether a change to an action item edits its line or becomes updates, and where those are stored. Pure.

import { changesFrom, rankOf, UNREVIEWED, withChange } from '../../../../shared/domain/follow-up/history.ts';
import { type ActionUpdate, type FieldChange, keyOf } from '../../../../shared/domain/follow-up/updates.ts';
import type { MeetingId, NewId } from '../../../../shared/domain/ids.ts';
import type { MeetingRegister } from '../../../../shared/domain/registers/register-lines.ts';
import { rosterOf, type Task } from '../../../../shared/domain/registers/tasks.ts';
import { isPast } from '../../../../shared/domain/run/meeting-over.ts';
import type { CalendarDate, Instant } from '../../../../shared/domain/time.ts';
import type { ActionChange } from '../model/change-action.ts';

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
  if (change.updates || !(own || isFollowUp(entry, isProgress, writing))) return change;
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
