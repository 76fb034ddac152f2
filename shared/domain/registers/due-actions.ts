import { foldName } from '../people/person-search.ts';
import type { CalendarDate } from '../time.ts';
import type { ActionLine, MeetingRegister } from './register-lines.ts';
import { tasksOf } from './tasks.ts';

/** The open actions of the person called `name` that are due today or overdue, each once. */
export function dueActions(
  registers: readonly MeetingRegister[],
  name: string,
  today: CalendarDate,
): readonly ActionLine[] {
  const full = foldName(name);
  if (full === '') return [];
  return tasksOf(registers).filter(({ of, due, status, assignees }) => {
    if (due === null || due > today || (status !== 'open' && status !== 'in-progress')) return false;
    // Small teams assign by first name.
    const [me] = [full, full.split(' ')[0]].flatMap((key) =>
      of.people.filter((person) => foldName(person.name) === key),
    );
    return me !== undefined && assignees.includes(me.id);
  });
}
