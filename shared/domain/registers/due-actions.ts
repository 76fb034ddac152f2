import { foldName } from '../people/person-search.ts';
import type { CalendarDate } from '../time.ts';
import { laterPlaces } from './later-places.ts';
import type { ActionLine, MeetingRegister } from './register-lines.ts';

/** The open actions of the person called `name` that are due today or overdue, each once. */
export function dueActions(
  registers: readonly MeetingRegister[],
  name: string,
  today: CalendarDate,
): readonly ActionLine[] {
  const full = foldName(name);
  if (full === '') return [];
  const laterOf = laterPlaces(registers);
  return registers.flatMap((of) => {
    const due = of.actions.filter(
      (line) =>
        line.due !== null &&
        line.due <= today &&
        (line.status === 'open' || line.status === 'in-progress') &&
        !laterOf({ of, line }),
    );
    if (due.length === 0) return [];
    // Small teams assign by first name.
    const [me] = [full, full.split(' ')[0]].flatMap((key) =>
      of.people.filter((person) => foldName(person.name) === key),
    );
    return due.filter(({ assignees }) => me && assignees.includes(me.id));
  });
}
