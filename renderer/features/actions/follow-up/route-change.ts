// Decides whether a change to an action item edits its line or becomes updates, and where those are stored. Pure.

import { changesFrom, rankOf, UNREVIEWED, withChange } from '../../../../shared/domain/follow-up/history.ts';
import { type ActionUpdate, type FieldChange, keyOf } from '../../../../shared/domain/follow-up/updates.ts';
import type { MeetingId, NewId } from '../../../../shared/domain/ids.ts';
import type { MeetingRegister } from '../../../../shared/domain/registers/register-lines.ts';
import { rosterOf, type Task } from '../../../../shared/domain/registers/tasks.ts';
import { isPast } from '../../../../shared/domain/series/series-registers.ts';
import type { CalendarDate, Instant } from '../../../../shared/domain/time.ts';
import type { ActionChange } from '../model/change-action.ts';

export interface Writing {
  readonly by: string;
  readonly today: CalendarDate;
  readonly at: Instant;
  readonly newId: NewId;
  /** The meeting that is open. */
  readonly open: MeetingId | undefined;
  /** The open meeting's register, if the change is made in its review. */
  readonly reviewing?: MeetingRegister | undefined;
  readonly registers: readonly MeetingRegister[];
}

/** An update names at most so many that it replaces. Those name the older ones in turn. */
const MOST_REPLACED = 12;

/** A guest of one meeting may know only the name of its series. */
const isInSeries = ({ of }: Task): boolean => of.seriesId !== undefined || of.series !== '';

/**
 * Whether a change in an action item's own meeting leaves the line as it is. Progress does once the meeting is past. A date
 * or an assignee still completes the minutes until they are published or reviewed.
 */
export function isFollowUp(
  task: Task,
  isProgress: boolean,
  { today, registers }: Pick<Writing, 'today' | 'registers'>,
): boolean {
  const { id, of, history } = task;
  if (history) return true;
  if (!isInSeries(task)) return false;
  const isReviewedIn = ({ review }: MeetingRegister): boolean => review?.[id]?.meeting === of.meeting;
  return of.isPublished === true || (isProgress && isPast(of, today)) || registers.some(isReviewedIn);
}

export function routeChange(change: ActionChange, writing: Writing): ActionChange {
  const { entry, patch: { text, ...patch } = {}, note, newcomer, choice } = change;
  const { by, today, at, newId, open, reviewing } = writing;
  const isProgress = note !== undefined || 'status' in patch || 'deferredTo' in patch;
  const isOwn = entry.of.meeting === open;
  const isUpdate =
    reviewing || (isOwn ? isFollowUp(entry, isProgress, writing) : entry.history || isInSeries(entry));
  if (change.updates || !isUpdate) return change;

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
    return isOwn ? change : { ...change, updates: { add: [toUpdate({ field: 'wording', to: null })] } };
  if (note)
    return { entry, storedIn: 'series', updates: { add: [toUpdate({ field: 'note', to: note.text })] } };

  const fields = choice ? [choice] : changesFrom(entry, { ...entry, ...patch });
  const people = fields.flatMap((field) => {
    if (field.field !== 'person' || !field.to) return [];
    return (
      [...(newcomer ? [newcomer] : []), ...rosterOf(entry, field.person).people].find(
        ({ id }) => id === field.person,
      ) ?? []
    );
  });
  if (!reviewing) return { ...change, storedIn: 'series', updates: { add: fields.map(toUpdate), people } };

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
