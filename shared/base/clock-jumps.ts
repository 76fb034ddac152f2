// A clock that is set far ahead looks like a long absence. So clean-ups do not count a jump until as much time again has
// been seen to pass, or 30 days. Correcting the clock before then costs nothing.

import * as v from 'valibot';

const DAY = 24 * 60 * 60_000;
const LONGEST_DOUBT = 30 * DAY;
/** One jump confirms at most this much of another, so that clean-ups also run on a device that is seldom used. */
const LONGEST_STEP = 7 * DAY;

export const CLOCK_LOG = v.object({
  seen: v.number(),
  /** `left` is the time that must still pass before the jump counts. */
  jumps: v.array(v.object({ from: v.number(), to: v.number(), left: v.number() })),
});

export type ClockLog = v.InferOutput<typeof CLOCK_LOG>;

/** Adds a reading to the log. `doubted` is the time to take off every age; nothing vouches for the first reading. */
export function observeClock(before: ClockLog | null, now: number): { log: ClockLog; doubted: number } {
  if (!before) return { log: { seen: now, jumps: [] }, doubted: now };
  const step = Math.max(0, now - before.seen);
  const jumps = before.jumps
    .map(({ from, to, left }) => ({
      from,
      to: Math.min(to, now),
      left: Math.min(left, now - from) - Math.min(step, LONGEST_STEP),
    }))
    .filter(({ from, to, left }) => from < to && left > 0);
  if (step > DAY) jumps.push({ from: before.seen, to: now, left: Math.min(step, LONGEST_DOUBT) });
  return { log: { seen: now, jumps }, doubted: jumps.reduce((sum, { from, to }) => sum + to - from, 0) };
}
