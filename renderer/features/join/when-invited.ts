import {
  formatDate,
  formatDateRange,
  instantOf,
  wallTime,
  zoneCity,
} from '../../../shared/domain/calendar/zones.ts';
import type { Day } from '../../../shared/domain/meeting.ts';
import { formatClock, planDay } from '../../../shared/domain/plan/plan-times.ts';
import type { TimeZone } from '../../../shared/domain/time.ts';

/** "10–12 Mar 2026, from 09:00 in Phoenix (17:00 your time)"; as much of it as the meeting says, '' without a day. */
export function whenInvited(days: readonly Day[], zone: TimeZone | null, ownZone: TimeZone): string {
  const [first, ...later] = days.toSorted((a, b) => (a.date < b.date ? -1 : 1));
  if (!first) return '';
  const { date } = first;
  const last = later.at(-1)?.date ?? date;
  const dates = last === date ? formatDate(date, 'weekday') : formatDateRange(date, last);
  const { start } = planDay(first, zone);
  if (start === null) return dates;
  const from = `${dates}, from ${formatClock(start)}`;
  if (zone === null) return `${from}, no time zone yet`;
  const own = wallTime(instantOf(date, start, zone), ownZone);
  if (own.date === date && own.minutes === start) return from;
  const day = own.date === date ? '' : `${formatDate(own.date, 'day')} `;
  return `${from} in ${zoneCity(zone)} (${day}${formatClock(own.minutes)} your time)`;
}
