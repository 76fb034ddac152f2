import type { Instant } from '../../shared/domain/time.ts';

/** The computer's time now. The only reader of the clock on the page; everything else gets it passed in. */
export function now(): Instant {
  // Temporal and the document take whole milliseconds only, and a simulated clock (Playwright's) gives fractions.
  return Math.floor(Date.now()) as Instant;
}
