// When a decision or a task was written. The editor puts that into the line's id, as a ULID does, so it survives every copy
// and format that keeps ids. It tells the days apart on which one item was held.

import { type Instant, MINUTE } from '../time.ts';

/** A meeting often goes on a little before somebody thinks of the timer. */
const BEFORE_THE_TIMER = 60 * MINUTE;

export function timedId(id: string, now: Instant): string {
  return `t${Math.floor(now / MINUTE)}-${id}`;
}

/** The start of the minute in a timed id; NaN for any other. */
export function timeOfId(id: string): number {
  return Number(/^t(\d{8})-/.exec(id)?.[1]) * MINUTE;
}

/** The last of `sittings` that had begun when the line was written. None for a line that was prepared, or has no time. */
export function sittingOfLine<S extends { readonly start: Instant }>(
  sittings: readonly S[],
  line: string,
): S | undefined {
  const written = timeOfId(line);
  return sittings.findLast(({ start }) => start - BEFORE_THE_TIMER <= written);
}
