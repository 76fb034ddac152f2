// A day's agenda as somebody would work it out on paper, in minutes since midnight. Uses none of the code under test.

import type { ItemId } from '../../../shared/domain/ids.ts';

export interface Line {
  readonly id: ItemId;
  readonly kind: 'topic' | 'break' | 'close';
  readonly length: number;
  pin: number | null;
  /** Minutes that it has had. */
  had: number | null;
}

/** When each line is planned to start. */
export function startsOf(lines: readonly Line[]): readonly number[] {
  let cursor = Number.NaN;
  return lines.map(({ pin, length }) => {
    const start = pin ?? cursor;
    cursor = start + length;
    return start;
  });
}

/** Where a new topic goes: into free time before a pinned break after line `reached`, or else before Close. */
export function placeFor(lines: readonly Line[], length: number, reached = -1, now = 0): number {
  const starts = startsOf(lines);
  const free = lines.findIndex(({ kind, pin }, index) => {
    const since = (starts[index - 1] ?? Number.NaN) + (lines[index - 1]?.length ?? 0);
    return kind === 'break' && index > reached && pin !== null && pin - Math.max(since, now) >= length;
  });
  return free < 0 ? lines.length - 1 : free;
}

/**
 * The minute at which the live line ends. A break lasts until the fixed start after it, unless that had passed. Without one, a
 * pinned break that began early ends as planned.
 */
export function endOf(live: Line, since: number, added: number, next: Line | undefined): number {
  const pin = live.kind === 'break' ? (next?.pin ?? 0) : 0;
  if (pin > since) return added + pin;
  const early = live.kind === 'break' ? (live.pin ?? 0) : 0;
  return added + live.length + (early > since ? early : since - (live.had ?? 0));
}

/** Minutes by which the next fixed start is missed; negative where time is free. `null` without one. */
export function missedBy(ahead: readonly Line[], liveEnd: number): number | null {
  let arrival = liveEnd;
  for (const { pin, length } of ahead) {
    if (pin !== null) return arrival - pin;
    arrival += length;
  }
  return null;
}
