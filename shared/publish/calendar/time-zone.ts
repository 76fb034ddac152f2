// A VTIMEZONE component, from the time zone data that the app itself calculates with.

import { Temporal } from 'temporal-polyfill';
import type { CalendarDate, TimeZone } from '../../domain/time.ts';

/** "20261221T100000" of an ISO date or date-time. */
export const compact = (iso: string): string => iso.slice(0, 19).replace(/[-:]/g, '');

/** Lists every clock change from a year before `from` until `until`. */
export function timeZoneLines(zone: TimeZone, from: CalendarDate, until: CalendarDate): readonly string[] {
  const start = Temporal.PlainDate.from(from).subtract({ years: 1 }).toZonedDateTime(zone);
  const end = Temporal.PlainDate.from(until).toZonedDateTime(zone).epochMilliseconds;
  const lines: string[] = [];
  let before = start;
  let at: Temporal.ZonedDateTime | null = start;
  while (at !== null && at.epochMilliseconds < end) {
    const next: Temporal.ZonedDateTime | null = at.getTimeZoneTransition('next');
    const kind = next !== null && next.offsetNanoseconds < at.offsetNanoseconds ? 'DAYLIGHT' : 'STANDARD';
    // The onset is given by the clock that was valid before it.
    const onset = new Date(at.epochMilliseconds + before.offsetNanoseconds / 1e6).toISOString();
    lines.push(
      `BEGIN:${kind}`,
      `DTSTART:${compact(onset)}`,
      `TZOFFSETFROM:${before.offset.replaceAll(':', '')}`,
      `TZOFFSETTO:${at.offset.replaceAll(':', '')}`,
      `END:${kind}`,
    );
    [before, at] = [at, next];
  }
  return ['BEGIN:VTIMEZONE', `TZID:${zone}`, ...lines, 'END:VTIMEZONE'];
}
