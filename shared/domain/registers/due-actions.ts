import { ownPersonId } from '../people/claims.ts';
import { knowPeople, type User } from '../people/known-people.ts';
import type { CalendarDate } from '../time.ts';
import type { ActionLine, MeetingRegister } from './register-lines.ts';
import { isInvented, rosterOf, type Task, tasksOf } from './tasks.ts';

/**
 * The open tasks of a user, or of the person of a name, that are due today or overdue, each once. `registers` include
 * the series documents. `said` is who they said they are in the task report.
 */
export function dueActions(
  registers: readonly MeetingRegister[],
  who: User | string,
  today: CalendarDate,
  said = '',
): readonly ActionLine[] {
  const due = tasksOf(registers.filter(({ kind }) => kind !== 'series')).filter(
    (task) => task.due !== null && task.due <= today && ['open', 'in-progress'].includes(task.status),
  );
  if (due.length === 0) return [];
  const people = knowPeople(registers);
  const me = typeof who === 'string' ? people.keyOfName(who) : people.keyOfUser(who, said);
  const own = typeof who === 'string' ? null : ownPersonId(who.user);
  const name = typeof who === 'string' ? who : who.name;
  return due.filter((task) => {
    const { of, assignees } = task;
    const isPrivate = of.kind === 'tasks' && !of.seriesId;
    const ids = [own, people.idByFirstName(of, name)];
    if (isInvented(task)) return false;
    return (
      isPrivate ||
      assignees.some((id) => ids.includes(id) || (me !== null && people.keyIn(rosterOf(task, id), id) === me))
    );
  });
}

/** Whether an action item has somebody to remind, and may be named in an email. */
export function mayRemindOf(task: Task): boolean {
  const isFromSecretMeeting = [task.of, task.origin.of].some(
    ({ kind, isClosed }) => kind === 'closed' || isClosed,
  );
  return task.assignees.length > 0 && !task.confidential && !isFromSecretMeeting && !isInvented(task);
}
