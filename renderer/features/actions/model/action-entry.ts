// An action item as a row of a register, with the meeting it is of. Pure.

import { dateLocale } from '../../../../shared/domain/calendar/display.ts';
import type { TaskRow } from '../../../../shared/domain/follow-up/route-change.ts';
import type { PersonId } from '../../../../shared/domain/ids.ts';
import { foldName } from '../../../../shared/domain/people/person-search.ts';
import { numberText } from '../../../../shared/domain/registers/line-numbers.ts';
import { referenceOf } from '../../../../shared/domain/registers/references.ts';
import type { ActionLine, MeetingRegister } from '../../../../shared/domain/registers/register-lines.ts';
import {
  type ActionPlace,
  copiedTasks,
  rosterOf,
  type Task,
  tasksOf,
  trackedAs,
  withHistory,
} from '../../../../shared/domain/registers/tasks.ts';
import type { ReviewedTask } from '../../../../shared/domain/series/review.ts';
import type { CalendarDate } from '../../../../shared/domain/time.ts';
import { shownName } from '../../../../shared/i18n/display-names.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import type { ActionStatus } from '../../../../shared/text/rich-text.ts';

export interface ActionEntry extends TaskRow {
  /** Where the task is tracked, if this line is only its history. */
  readonly later?: ActionPlace;
  readonly statusNow?: ActionStatus;
  /** In a past review's minutes: the action item as it is now. A tick goes to this entry; other edits correct those minutes. */
  readonly current?: ActionEntry;
  /** In the minutes of a past review: its date, which says what was overdue. */
  readonly asOf?: CalendarDate | null;
  /** A later review has built on the row's values, so they are no longer corrected. */
  readonly isFixed?: boolean;
}

const known = new WeakMap<Task, ActionEntry>();

/** A task that is still the same gives the same entry: rows and searches keep what they made of it. */
export function entryOf(task: Task): ActionEntry {
  const entry = known.get(task) ?? { ...task, key: `${task.of.meeting}/${task.id}` };
  known.set(task, entry);
  return entry;
}

export function reviewEntry(task: ReviewedTask): ActionEntry {
  return { ...entryOf(task), ...task.reviewed.left, statusNow: task.status };
}

/** Each task of `registers` once. One that is tracked in a meeting of `others` says so. */
export function actionEntries(
  registers: readonly MeetingRegister[],
  others: readonly MeetingRegister[] = [],
): readonly ActionEntry[] {
  const copied = others.length === 0 ? null : copiedTasks([...registers, ...others]);
  return tasksOf(registers, others).map((own) => {
    const copy = copied && trackedAs(copied, own.of, own.id);
    const task = copy ? withHistory(copy, own.history ?? []) : own;
    return registers.includes(task.of) ? entryOf(task) : historyEntry(own, task);
  });
}

/** Stands where the line does, and says what the task does. */
function historyEntry(own: Task, task: Task): ActionEntry {
  const { text, status, due, deferredTo, progress, origin } = task;
  const here = (id: PersonId): PersonId => {
    const name = foldName(task.of.people.find((person) => person.id === id)?.name ?? '');
    const { people } = own.of;
    return (
      (people.find((one) => one.id === id) ?? people.find((one) => name && foldName(one.name) === name))
        ?.id ?? id
    );
  };
  return {
    ...entryOf(own),
    ...{ text, status, due, deferredTo, progress, origin },
    ...{ assignees: task.assignees.map(here), helpers: task.helpers.map(here) },
    ...(task.confidential && { confidential: true }),
    later: { of: task.of, line: task },
  };
}

/** A task list has no minutes to open. */
export function isTaskList({ kind }: Pick<MeetingRegister, 'kind'>): boolean {
  return kind === 'tasks';
}

/** Where an action item is said to be from. One that moved to its series' list is from its meeting, while that is here. */
export function sourceOf(task: Task): ActionLine & Pick<Task, 'of'> {
  return isTaskList(task.of) ? { ...task.origin.line, of: task.origin.of } : task;
}

/** "2 Feb A6" in a series, whose meetings all have an A6, and for a closed session, which does not know its series; else "A6". */
export function taskReference(task: Task, today?: CalendarDate): string {
  const { seriesId, series, kind } = task.of;
  return seriesId || series || kind === 'closed'
    ? referenceOf(task, dateLocale(), today)
    : `A${numberText(task)}`;
}

export function isOpen({ status }: Pick<ActionLine, 'status'>): boolean {
  return status === 'open' || status === 'in-progress';
}

export function isOverdue(
  entry: Pick<ActionEntry, 'status' | 'statusNow' | 'due' | 'asOf'>,
  today: CalendarDate,
): boolean {
  return (
    isOpen(entry) && entry.statusNow !== 'done' && entry.due !== null && entry.due < (entry.asOf ?? today)
  );
}

/** In the order given; who is no longer listed in the meeting is said to be so. */
export function namesOf(
  entry: Pick<ActionEntry, 'of' | 'later' | 'history' | 'reviewed'>,
  ids: readonly PersonId[],
): readonly string[] {
  return ids.map((id) => {
    const people = [...rosterOf(entry, id).people, ...(entry.later?.of.people ?? [])];
    const person = people.find((one) => one.id === id);
    const name = entry.reviewed?.names.get(id) ?? person?.currentName ?? person?.name;
    return name !== undefined ? shownName(name) : t('actions.formerParticipant');
  });
}

/** "2.3 Search index trial" */
export function itemWords({ itemNumber, itemTitle }: Pick<ActionLine, 'itemNumber' | 'itemTitle'>): string {
  return `${itemNumber} ${itemTitle || t('common.untitledItem')}`.trim();
}

export function meetingTitle(of: Pick<MeetingRegister, 'title' | 'kind' | 'series' | 'seriesId'>): string {
  if (isTaskList(of)) return of.seriesId ? of.series || t('common.series') : t('actions.mine.title');
  return of.title || t('common.untitledMeeting');
}
