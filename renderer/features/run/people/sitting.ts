// The stretch whose attendance is looked at: the one that runs, today's that is over, an earlier one, or one that is yet
// to begin, when the first are already there. Pure.

import type { Attendance, Presence, Stretch } from '../../../../shared/domain/attendance/attendance.ts';
import { wallTime } from '../../../../shared/domain/calendar/zones.ts';
import type { PersonId } from '../../../../shared/domain/ids.ts';
import type { Instant, TimeZone } from '../../../../shared/domain/time.ts';

export interface Sitting extends Stretch {
  readonly state: 'before' | 'live' | 'over';
}

/** The sitting that holds `asked`; without one the latest, unless that is of another day. */
export function findSitting(
  { sittings }: Attendance,
  asked: Instant | null,
  now: Instant,
  zone: TimeZone,
): Sitting {
  const latest = sittings.at(-1);
  const found =
    asked === null ? latest : sittings.find(({ from, to }) => from <= asked && (to === null || to >= asked));
  if (found?.to === null) return { ...found, state: 'live' };
  const isToday = found && wallTime(found.from, zone).date === wallTime(now, zone).date;
  return found && (asked !== null || isToday)
    ? { ...found, state: 'over' }
    : { from: now, to: null, state: 'before' };
}

export function presencesIn(
  { presences }: Attendance,
  person: PersonId,
  sitting: Sitting,
): readonly Presence[] {
  const all = presences.get(person) ?? [];
  if (sitting.state === 'before') return all.filter(({ to }) => to === null);
  return all.filter(
    ({ from, to }) => (to === null || to > sitting.from) && (sitting.to === null || from < sitting.to),
  );
}

/** In a sitting that is over: whether they were there at all. */
export function isHere(presences: readonly Presence[], sitting: Sitting): boolean {
  return presences.some(({ to }) => to === null || sitting.state === 'over');
}
