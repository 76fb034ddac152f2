// When an item was really discussed, for wherever its start and end are shown.

import type { AgendaItem } from '../meeting.ts';
import { MINUTE } from '../time.ts';
import type { RunState } from './run-state.ts';
import { realSittings, type Span, splitStays } from './sittings.ts';

/** A shorter pause is not worth two spans. Five minutes count to the second, because shared clocks jitter. */
const LONG_PAUSE = 5 * MINUTE - 500;

/**
 * One span for each time that the item, or a slot of it, was taken up. A visit or an absence of under a minute was a stray
 * click, and is ignored. A break includes its pauses, because some people stop the timer for it.
 */
export function itemSpans(
  { id, kind, slots }: Pick<AgendaItem, 'id' | 'kind' | 'slots'>,
  { stays, pauses }: Pick<RunState, 'stays' | 'pauses'>,
): readonly Span[] {
  const long = kind === 'break' ? [] : pauses.filter(({ start, end }) => end - start >= LONG_PAUSE);
  const parts = stays
    .filter(({ item }) => item === id || slots.some((slot) => slot.id === item))
    .flatMap(({ start, end }): readonly Span[] => {
      const inside = long.filter((pause) => pause.start >= start && (end === null || pause.end <= end));
      const starts = [start, ...inside.map((pause) => pause.end)];
      return starts.map((from, index) => ({ start: from, end: inside[index]?.start ?? end }));
    });
  return realSittings(splitStays(parts, (before, { start }) => start - (before.end ?? start) >= MINUTE));
}
