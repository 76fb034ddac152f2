// When a day was really held, from its first start to its last end, and how much of that was no item's time.

import { momentOf } from '../calendar/day-clock.ts';
import type { Day } from '../meeting.ts';
import { type Duration, type Instant, MINUTE, type TimeZone } from '../time.ts';
import { EARLY, heldOn } from './project-day.ts';
import { placeOf, runOrder } from './run-order.ts';
import type { RunState } from './run-state.ts';

export interface HeldTimes {
  /** Both as clocks show them, without seconds: they are read beside planned times. */
  readonly start: Instant;
  /** `null` while an item of the day is live. */
  readonly end: Instant | null;
  /** Pauses and time between items, up to the last item that is over. */
  readonly paused: Duration;
}

/** `null` for a day that has had no time. */
export function heldTimes(
  day: Day,
  run: Pick<RunState, 'item' | 'startedAt' | 'done' | 'stays'>,
  zone: TimeZone,
): HeldTimes | null {
  const order = runOrder([day]);
  // What was left of a day can be taken up on a later one: the nights between them are no pause.
  const from = momentOf(heldOn(day, run, zone), -EARLY, zone);
  const stays = run.stays.filter(({ item, start }) => start >= from && placeOf(order, item) !== null);
  const [first, last] = [stays[0], stays.at(-1)];
  if (!first || !last) return null;
  let paused = 0;
  let until = first.start;
  for (const stay of stays) {
    paused += stay.start - until + (stay.end === null ? 0 : stay.paused);
    until = stay.end ?? stay.start;
  }
  return { start: minuteOf(first.start), end: last.end && minuteOf(last.end), paused: paused as Duration };
}

function minuteOf(at: Instant): Instant {
  return (Math.floor(at / MINUTE) * MINUTE) as Instant;
}
