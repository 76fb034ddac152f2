import type { DayFormat } from '../../../../shared/domain/calendar/time-format.ts';
import type { Day } from '../../../../shared/domain/meeting.ts';
import { sittingDate, sittingsOf } from '../../../../shared/domain/run/held-times.ts';
import { runningDay } from '../../../../shared/domain/run/running-day.ts';
import { realSittings } from '../../../../shared/domain/run/sittings.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import { plannedDay } from '../agenda/day-plan.ts';
import type { RunFacts } from './use-run-facts.ts';

/**
 * The formatter for a day as it is held: on the date of its sitting at `at`. Without that, of the one that runs, and afterwards
 * of the one that gives the day its date. As planned before it has one.
 */
export function runDay(
  { days, times, state, zone }: Pick<RunFacts, 'days' | 'times' | 'state' | 'zone'>,
  day: Day,
  at: Instant | null = null,
): DayFormat {
  const sittings = sittingsOf(day, state);
  const real = realSittings(sittings);
  // An item that is resumed on a later day does not make its own day run again.
  const isRunning = (): boolean => runningDay(days, state, zone)?.id === day.id;
  const sitting =
    sittings.findLast(({ start, end }) => (at === null ? end === null && isRunning() : start <= at)) ??
    real.find(({ start }) => sittingDate(day, start, zone) === day.date) ??
    real[0];
  const start = sitting?.start;
  return start === undefined ? plannedDay(times, day) : times.heldDay(sittingDate(day, start, zone), start);
}
