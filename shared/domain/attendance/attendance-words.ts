// Attendance in words: "from 10:40", "until 12:00", "off and on". Times of day are the caller's, who knows the zone.

import type { Instant } from '../time.ts';
import type { Stretch } from './attendance.ts';
import { type AttendancePhrases, ENGLISH_PHRASES, OFF_AND_ON } from './attendance-phrases.ts';
import { type Attended, isEarly, isLate } from './attended.ts';

export type ClockOf = (at: Instant) => string;

/** "from 10:40", "10:40–12:00", "until 10:50 and from 11:10", "off and on"; '' for all of `within`, or none of it. */
export function timesWords(
  { part, times, note: stored }: Omit<Attended, 'person'>,
  within: readonly Stretch[],
  clock: ClockOf,
  phrases: AttendancePhrases = ENGLISH_PHRASES,
): string {
  const note = stored === OFF_AND_ON ? phrases.offAndOn : stored;
  const words = part === 'part' ? partWords(times, within, clock, phrases) : '';
  return words === '' || note === '' || words === note ? words || note : `${words}, ${note}`;
}

function partWords(
  times: readonly Stretch[],
  within: readonly Stretch[],
  clock: ClockOf,
  phrases: AttendancePhrases,
): string {
  const window: Stretch = { from: within[0]?.from ?? (0 as Instant), to: within.at(-1)?.to ?? null };
  // Each coming and going is worth its time once; more of them are a habit.
  if (times.length > 2) return phrases.offAndOn;
  return times.map((time) => stretchWords(time, window, clock, phrases)).join(` ${phrases.and} `);
}

function stretchWords(time: Stretch, window: Stretch, clock: ClockOf, phrases: AttendancePhrases): string {
  const from = clock(time.from);
  if (time.to === null || !isEarly(time, window)) return phrases.from(from);
  return isLate(time, window) ? `${from}–${clock(time.to)}` : phrases.until(clock(time.to));
}
