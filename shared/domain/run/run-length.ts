// How long items last in a run: as planned, with the minutes that were added or taken on the way. Knows no clock.

import type { AgendaItem } from '../meeting.ts';
import type { Estimate } from '../plan/estimate.ts';
import { itemEstimate } from '../plan/plan-times.ts';
import { type Duration, type Instant, minutes } from '../time.ts';
import { elapsedAt, isOpen, type RunState } from './run-state.ts';

type Length = Pick<Estimate, 'low' | 'high'>;

/** What an item is to last, with the minutes that were added or taken while it ran; none without a length. */
export function lengthInRun(item: AgendaItem, run: Pick<RunState, 'extended'>): Length {
  const estimate = itemEstimate(item);
  const extra = minutes(run.extended.get(item.id) ?? 0);
  const length = (planned: number) => Math.max(0, planned + extra) as Duration;
  return { low: length(estimate?.low ?? 0), high: length(estimate?.high ?? 0) };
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
): Length {
  if (end !== null) {
    const left = Math.max(0, end - now) as Duration;
    return { low: left, high: left };
  }
  const { low, high } = lengthInRun(live, run);
  const slots = live.slots.filter(({ id, cancelled }) => cancelled === null && isOpen(run, id));
  const toCome = slots.reduce((sum, slot) => sum + lengthInRun(slot, run).low, 0);
  const rest = (length: number) =>
    Math.max(0, length + minutes(more) - elapsedAt(run, now) - toCome) as Duration;
  return { low: rest(low), high: rest(Math.max(low, high)) };
}
