// A sitting is a stretch of a meeting without a long gap in it. Times that are reported never span two of them.

import { type Instant, MINUTE } from '../time.ts';
import type { Stay } from './run-state.ts';

/** No item overruns by this much, and no break lasts this long. */
export const LONG_GAP = 4 * 60 * MINUTE;

export type Span = Pick<Stay, 'start' | 'end' | 'wait'>;

/** Where a stay's part of the sitting begins: with the wait for a skipped item, if one came before it. */
export function sittingFrom({ start, wait }: Span): Instant {
  return wait?.start ?? start;
}

export interface Sitting<S extends Span = Stay> {
  readonly start: Instant;
  /** `null` while an item is live. */
  readonly end: Instant | null;
  readonly stays: readonly S[];
}

/** Cuts stays into sittings at long gaps, and wherever `isApart` says so. */
export function splitStays<S extends Span>(
  stays: readonly S[],
  isApart: (before: S, stay: S) => boolean = () => false,
): readonly Sitting<S>[] {
  const sittings: { start: Instant; end: Instant | null; stays: S[] }[] = [];
  for (const stay of stays) {
    const last = sittings.at(-1);
    const before = last?.stays.at(-1);
    const start = sittingFrom(stay);
    if (last && before && start - (before.end ?? before.start) <= LONG_GAP && !isApart(before, stay)) {
      last.stays.push(stay);
      last.end = stay.end;
    } else sittings.push({ start, end: stay.end, stays: [stay] });
  }
  return sittings;
}

/** Without those of under a minute, where there are others: somebody only clicked through the agenda. */
export function realSittings<S extends Span>(sittings: readonly S[]): readonly S[] {
  const real = sittings.filter(({ start, end }) => end === null || end - start >= MINUTE);
  return real.length > 0 ? real : sittings.slice(0, 1);
}

export function reportedSittings<S extends Span>(stays: readonly S[]): readonly Sitting<S>[] {
  return realSittings(splitStays(stays));
}
