// The times of somebody's attendance as one line that can be typed: "10:40–12:00, 12:30–, by phone". What is no time is a
// remark, and stays as written.

import { parseTypedClock } from '../calendar/display.ts';
import { instantOf, wallTime } from '../calendar/zones.ts';
import { DAY_MINUTES, type Instant, MINUTE, type TimeZone } from '../time.ts';
import type { Stretch } from './attendance.ts';
import type { ClockOf } from './attendance-words.ts';

/** "09:00–11:52, 12:30–": an open end is a time that goes on. */
export function formatTimes(times: readonly Stretch[], clock: ClockOf): string {
  return times.map(({ from, to }) => `${clock(from)}–${to === null ? '' : clock(to)}`).join(', ');
}

export interface TypedTimes {
  readonly times: readonly Stretch[];
  readonly note: string;
}

/** How long before the start somebody may have come. */
const EARLY_MINUTES = 180;

const RANGE = /^(?:from\s|since\s)?\s*(.*?)\s*(?:(?:[–—-]|\b(?:to|until|till)\b)\s*(.*))?$/iu;

/**
 * Reads "10:40–12:00", "from 10:40", "until noon", "9-10, 11-", by the clocks of `zone` on the day of `sitting`. `null` when a
 * time ends before it begins.
 */
export function readTimes(text: string, sitting: Stretch, zone: TimeZone): TypedTimes | null {
  const times: Stretch[] = [];
  const notes: string[] = [];
  for (const part of text.split(/[,;]|\sand\s(?=\d|from\s|since\s|until\s)/iu).map((each) => each.trim())) {
    const [, first = '', last = ''] = RANGE.exec(part) ?? [];
    const [from, to] = [first, last].map((clock) => parseTypedClock(clock));
    if ((from ?? to ?? null) === null || (first !== '' && from === null) || (last !== '' && to === null)) {
      if (part !== '') notes.push(part);
      continue;
    }
    const start = typeof from === 'number' ? atClock(from, sitting, zone) : sitting.from;
    const end = typeof to === 'number' ? atClock(to, sitting, zone) : null;
    if (end !== null && end <= start) return null;
    times.push({ from: start, to: end });
  }
  return { times: times.sort((a, b) => a.from - b.from), note: notes.join(', ') };
}

/**
 * After midnight it is the day after: nobody came half a day before the start. Shortly before a start after midnight
 * it is the day before.
 */
function atClock(minutes: number, sitting: Stretch, zone: TimeZone): Instant {
  const { date } = wallTime(sitting.from, zone);
  const at = instantOf(date, minutes, zone);
  const isAfterEnd = sitting.to === null || at > sitting.to;
  if (isAfterEnd && at - sitting.from > (DAY_MINUTES - EARLY_MINUTES) * MINUTE)
    return instantOf(date, minutes - DAY_MINUTES, zone);
  const isNextDay = sitting.from - at > (DAY_MINUTES / 2) * MINUTE;
  return isNextDay ? instantOf(date, minutes + DAY_MINUTES, zone) : at;
}
