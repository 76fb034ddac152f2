// What a change in a review leaves behind: a progress note with the task, and its status with the meeting. Pure.

import type { MeetingId, PersonId } from '../../../../shared/domain/ids.ts';
import { detailsIn, noteKey } from '../../../../shared/domain/registers/later-notes.ts';
import type { Task } from '../../../../shared/domain/registers/tasks.ts';
import type { CalendarDate } from '../../../../shared/domain/time.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { isTaskList, namesOf } from './action-entry.ts';
import { type ActionChange, changedLine, inverseOf } from './change-action.ts';

export interface Author {
  /** In the task's meeting; `null` where it does not list them, and then the note has their name. */
  readonly id: PersonId | null;
  readonly name: string;
}

export function withChangeNote(
  change: ActionChange,
  { id, name }: Author,
  today: CalendarDate,
  review: MeetingId | null = null,
): ActionChange {
  const words = change.note?.text ?? changeWords(change);
  if (words === '') return change;
  const text = id || !name ? words : `${words} (${name})`;
  const [before, after] = [detailsIn(inverseOf(change).patch), detailsIn(change.patch)];
  const marks = {
    ...(review && { inReview: true as const, review }),
    ...(!change.note && { change: { before, after, length: text.length } }),
  };
  return { ...change, note: { date: today, by: id, text, ...marks } };
}

/** A list changes the words, date or people of a past meeting's action item. Without a note, that would rewrite its minutes. */
export function isFollowUp({ entry, patch = {}, note }: ActionChange, today: CalendarDate): boolean {
  const isPast = isTaskList(entry.of) ? entry.of.seriesId !== undefined : entry.day < today;
  return isPast && !note && ['text', 'due', 'assignees', 'helpers'].some((name) => name in patch);
}

/** A meeting that is over keeps the status that it recorded, unless that is what was changed. */
export function reviewedStatuses(
  changes: readonly ActionChange[],
  { isFinal, isUndo }: { readonly isFinal: boolean; readonly isUndo: boolean },
): readonly Pick<Task, 'id' | 'of' | 'status'>[] {
  return changes.flatMap(({ entry: { id, of, status, statusThen = status }, patch }) => {
    if (!patch?.status) return isFinal ? [] : { id, of, status };
    return { id, of, status: isFinal && isUndo ? statusThen : patch.status };
  });
}

/** The keys of the notes that these changes add or take back. */
export function noteKeys(changes: readonly ActionChange[]): readonly string[] {
  return changes.flatMap(({ entry, unnote, note = unnote }) =>
    note ? noteKey(entry.id, note, entry.progress) : [],
  );
}

/** It leaves out the former wording, which may have been corrected because it must not be read. */
function changeWords(change: ActionChange): string {
  const { entry } = change;
  const now = { ...entry, ...changedLine(change) };
  const labelled = (label: string, value: string): string => t('history.labelled', { label, value });
  const names = (role: 'assignees' | 'helpers'): string =>
    namesOf(now, now[role]).join(', ') || t('actions.nobody');
  const differs = (role: 'assignees' | 'helpers'): boolean => now[role].join() !== entry[role].join();
  return [
    now.status !== entry.status && labelled(t('actions.status'), t(`common.status.${now.status}`)),
    now.due !== entry.due && labelled(t('actions.dueDate'), now.due ?? t('actions.noDate')),
    differs('assignees') && labelled(t('actions.assignedTo'), names('assignees')),
    differs('helpers') && labelled(t('actions.with'), names('helpers')),
    now.text !== entry.text && t('actions.reworded'),
  ]
    .filter(Boolean)
    .join('; ');
}
