import type { PersonId } from '../ids.ts';
import type { MeetingRegister } from '../registers/register-lines.ts';
import { isFinished, tasksOf } from '../registers/tasks.ts';
import type { Roster } from './claims.ts';

/** The people who have an open action item now, in those of `rosters` that are whole registers. */
export function openAssignees(rosters: readonly Roster[]): ReadonlySet<PersonId> {
  const registers = rosters.filter((of): of is MeetingRegister => of.actions !== undefined);
  return new Set(tasksOf(registers).flatMap((task) => (isFinished(task) ? [] : task.assignees)));
}
