import type { DayFormat } from '../../../../shared/domain/calendar/time-format.ts';
import type { Day } from '../../../../shared/domain/meeting.ts';
import { latestSitting, sittingDate } from '../../../../shared/domain/run/held-times.ts';
import { plannedDay } from '../agenda/day-plan.ts';
import type { RunFacts } from './use-run-facts.ts';

/** The formatter for a day as it is held: on the date of its latest sitting, or as planned before it has one. */
export function runDay(
  { times, state, zone }: Pick<RunFacts, 'times' | 'state' | 'zone'>,
  day: Day,
): DayFormat {
  const start = latestSitting(day, state)?.start;
  return start === undefined ? plannedDay(times, day) : times.heldDay(sittingDate(day, start, zone), start);
}
