// When an item was really discussed, for wherever its start and end are shown.

import type { AgendaItem } from '../meeting.ts';
import { type Instant, MINUTE } from '../time.ts';
import type { RunState } from './run-state.ts';
import { realSittings, type Span, splitStays } from './sittings.ts';

/** A shorter pause is not worth two spans. Five minutes count to the second, because shared clocks jitter. */
const LONG_PAUSE = 5 * MINUTE - 500;

/** Skip for now pauses the following item within this many milliseconds of its start, which no person can. */
const AT_ONCE = 100;

/** When a stay from `start` really began: an item that took a skipped one's place holds the wait as its first pause. */
export function startAfterWait({ start, end }: Span, pauses: RunState['pauses']): Instant {
  const latest = Math.min(start + AT_ONCE, (end ?? Number.POSITIVE_INFINITY) - 1);
  return pauses.find((pause) => pause.start > start && pause.start <= latest)?.end ?? start;
}

/**
 * One span for each time that the item, or a slot of it, was taken up. A visit or an absence of under a minute was a stray
 * click, and is ignored. A break includes its pauses, because some people stop the timer for it.
 */
export function itemSpans(
  { id, kind, slots }: Pick<AgendaItem, 'id' | 'kind' | 'slots'>,
  { stays, pauses }: Pick<RunState, 'stays' | 'pauses'>,
  includesWait = false,
): readonly Span[] {
  const long = kind === 'break' ? [] : pauses.filter(({ start, end }) => end - start >= LONG_PAUSE);
  const parts = stays
    .filter(({ item }) => item === id || slots.some((slot) => slot.id === item))
    .flatMap((stay): readonly Span[] => {
      const [start, end] = [includesWait ? stay.start : startAfterWait(stay, pauses), stay.end];
      const inside = long.filter((pause) => pause.start >= start && (end === null || pause.end <= end));
      const starts = [start, ...inside.map((pause) => pause.end)];
      return starts.map((from, index) => ({ start: from, end: inside[index]?.start ?? end }));
    });
  return realSittings(splitStays(parts, (before, { start }) => start - (before.end ?? start) >= MINUTE));
}
