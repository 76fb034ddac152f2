// How long items last in a run: as planned, with the minutes that were added or taken on the way. Knows no clock.

import type { AgendaItem } from '../meeting.ts';
import { itemEstimate } from '../plan/plan-times.ts';
import { type Duration, type Instant, minutes } from '../time.ts';
import { elapsedAt, isOpen, type RunState } from './run-state.ts';

/** What an item is to last, with the minutes that were added or taken while it ran; none without a length. A range counts with its low end. */
export function lengthInRun(item: AgendaItem, run: Pick<RunState, 'extended'>): Duration {
  return Math.max(0, (itemEstimate(item)?.low ?? 0) + minutes(run.extended.get(item.id) ?? 0)) as Duration;
}

/**
 * What is left of the live item when it gets `more` minutes. In a round that got sub-slots while it was live, their time is
 * still to come. A break that has a fixed `end` lasts until then.
 */
export function restOfLive(
  live: AgendaItem,
  run: RunState,
  now: Instant,
  more = 0,
  end: Instant | null = null,
): Duration {
  if (end !== null) return Math.max(0, end - now) as Duration;
  const slots = live.slots.filter(({ id, cancelled }) => cancelled === null && isOpen(run, id));
  const toCome = slots.reduce((sum, slot) => sum + lengthInRun(slot, run), 0);
  return Math.max(0, lengthInRun(live, run) + minutes(more) - elapsedAt(run, now) - toCome) as Duration;
}
