import type { Meeting } from '../meeting.ts';
import { agendaItems } from '../plan/find-item.ts';
import type { CalendarDate } from '../time.ts';
import { carriedItems } from './carried-over.ts';
import type { RunState } from './run-state.ts';

/** Whether its last day was run and ended: what is left is minutes and follow-up, whatever the date. */
export function isMeetingOver(days: Meeting['days'], state: RunState): boolean {
  const last = days.at(-1);
  if (state.phase !== 'ended' || !last) return false;
  // A meeting of one day has nothing to carry over from.
  const carried = days.length > 1 ? carriedItems([last], state) : new Set();
  return agendaItems([last]).some(({ id }) => state.done.has(id) && !carried.has(id));
}

/** Whether a listed meeting has ended, or its last day lies before `today`. Publishing does not count. */
export function isPast(
  { isOver, lastDay }: { readonly isOver?: boolean; readonly lastDay?: CalendarDate | null },
  today: CalendarDate,
): boolean {
  return isOver === true || (lastDay ?? today) < today;
}
