// An action item as a row of a register, with the meeting it is of. Pure.

import type { PersonId } from '../../../shared/domain/ids.ts';
import type { ActionLine, MeetingRegister } from '../../../shared/domain/registers/register-lines.ts';
import { type ActionPlace, copiedTasks, type Task, tasksOf } from '../../../shared/domain/registers/tasks.ts';
import type { CalendarDate } from '../../../shared/domain/time.ts';
import { t } from '../../../shared/i18n/translate.ts';

export interface ActionEntry extends Task {
  /** Of all rows of all meetings. */
  readonly key: string;
  /** Where the task is tracked, if this line is only its history. */
  readonly later?: ActionPlace;
}

const known = new WeakMap<Task, ActionEntry>();

/** A task that is still the same gives the same entry: rows and searches keep what they made of it. */
export function entryOf(task: Task): ActionEntry {
  const entry = known.get(task) ?? { ...task, key: `${task.of.meeting}/${task.id}` };
  known.set(task, entry);
  return entry;
}

/** Each task of `registers` once. One that is tracked in a meeting of `others` says so. */
export function actionEntries(
  registers: readonly MeetingRegister[],
  others: readonly MeetingRegister[] = [],
): readonly ActionEntry[] {
  const copied = others.length === 0 ? null : copiedTasks([...registers, ...others]);
  return tasksOf(registers).map((own) => {
    const task = copied?.get(own.id) ?? own;
    return registers.includes(task.of)
      ? entryOf(task)
      : { ...entryOf(own), later: { of: task.of, line: task } };
  });
}

export function isOpen({ status }: Pick<ActionLine, 'status'>): boolean {
  return status === 'open' || status === 'in-progress';
}

export function isOverdue(entry: Pick<ActionLine, 'status' | 'due'>, today: CalendarDate): boolean {
  return isOpen(entry) && entry.due !== null && entry.due < today;
}

/** In the order given; who is no longer listed in the meeting is said to be so. */
export function namesOf({ of }: Pick<ActionEntry, 'of'>, ids: readonly PersonId[]): readonly string[] {
  return ids.map(
    (id) => of.people.find((person) => person.id === id)?.name ?? t('actions.formerParticipant'),
  );
}

/** "2.3 Search index trial" */
export function itemWords({ itemNumber, itemTitle }: Pick<ActionLine, 'itemNumber' | 'itemTitle'>): string {
  return `${itemNumber} ${itemTitle || t('common.untitledItem')}`.trim();
}

export function meetingTitle({ title }: Pick<MeetingRegister, 'title'>): string {
  return title || t('common.untitledMeeting');
}
