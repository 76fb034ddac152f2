// The planned times that Quorum may state. `planDay` gives an item without a duration no time, which suits a timer. Here its
// end is unknown, and so is every time up to the next fixed start.

import type { AgendaItem, Day, Meeting } from '../meeting.ts';
import { REVIEW_ID } from '../series/standing.ts';
import { type TimeZone, timeOfDay } from '../time.ts';
import { parseEstimate } from './estimate.ts';
import { agendaItems } from './find-item.ts';
import { type DayPlan, type PlannedStretch, planDay } from './plan-times.ts';
import { hasUnplannedStart } from './unplanned.ts';

/** Documents print no time for the review that a series adds, because the next item has the same. `timesReview` states it. */
export function statedPlan(day: Day, zone: TimeZone | null, timesReview = false): DayPlan {
  const plan = planDay(day, zone);
  const slots = new Map(plan.slots);
  /** Returns whether the end of the last item is known. */
  const visit = (items: readonly AgendaItem[], isStartKnown: boolean): boolean =>
    items.reduce((isKnown, item) => {
      const hasStart = isKnown || item.start !== null;
      const hasEnd = hasStart && hasLength(item);
      const slot = slots.get(item.id);
      const isShown = hasStart && (timesReview || item.start !== null || !isAddedReview(item));
      if (slot) slots.set(item.id, known(slot, isShown, isShown && hasEnd));
      visit(item.slots, hasStart);
      return item.cancelled === null ? hasEnd : isKnown;
    }, isStartKnown);
  const items = day.blocks.flatMap((block) => block.items);
  const hasEnd = visit(items, false);
  const first = items.find(({ cancelled }) => cancelled === null);
  return { ...known(plan, first?.start !== null, hasEnd), slots };
}

/** The day without the fixed start that Start now gave its item. */
export function withoutStartNow(day: Day, meeting: Pick<Meeting, 'meta' | 'run'>): Day {
  const isUnplanned = hasUnplannedStart(day, meeting);
  const blocks = day.blocks.map((block) => ({
    ...block,
    items: block.items.map((item) => (isUnplanned(item) ? { ...item, start: null } : item)),
  }));
  return { ...day, blocks };
}

/** The day without the items that nobody planned for it. */
export function withoutAddedItems(day: Day, isAdded: (item: AgendaItem) => boolean): Day {
  const all = day.blocks.flatMap(({ items }) => items);
  const first = all.find((item) => !isAdded(item));
  // An item that is moved to the top takes the day's start with it.
  const start = first?.start ?? all[0]?.start ?? null;
  const blocks = day.blocks.map((block) => ({
    ...block,
    items: block.items
      .filter((item) => !isAdded(item))
      .map((item) => ({
        ...item,
        ...(item === first && { start }),
        slots: item.slots.filter((slot) => !isAdded(slot)),
      })),
  }));
  return { ...day, blocks };
}

/** The day with all its items, where each has the start and the length that it has in `asPlanned`, or none. */
export function withPlannedTimes(day: Day, asPlanned: Day, zone: TimeZone | null): Day {
  const { slots } = statedPlan(asPlanned, zone);
  const durations = new Map(agendaItems([asPlanned]).map(({ id, duration }) => [id, duration]));
  const planned = (item: AgendaItem): AgendaItem => {
    const start = slots.get(item.id)?.start ?? null;
    return {
      ...item,
      start: start === null ? null : timeOfDay(start),
      duration: durations.get(item.id) ?? '',
      slots: item.slots.map(planned),
    };
  };
  return { ...day, blocks: day.blocks.map((block) => ({ ...block, items: block.items.map(planned) })) };
}

/** The day with all its items, where those that `plan` lacks have no length or start. */
export function withPlannedLengths(day: Day, plan: DayPlan): Day {
  const planned = (item: AgendaItem): AgendaItem => ({
    ...item,
    ...(!plan.slots.has(item.id) && { duration: '', start: null }),
    slots: item.slots.map(planned),
  });
  return { ...day, blocks: day.blocks.map((block) => ({ ...block, items: block.items.map(planned) })) };
}

/** The review that a series adds to an agenda leaves the times of the other items as their author planned them. */
const isAddedReview = ({ id, duration }: AgendaItem): boolean => id === REVIEW_ID && duration === '';

/** The close takes no time, and a round without a duration is as long as its slots together. */
export function hasLength(item: AgendaItem): boolean {
  const { kind, duration, slots } = item;
  if (kind === 'close' || isAddedReview(item) || parseEstimate(duration)) return true;
  return slots.length > 0 && slots.every((slot) => slot.cancelled !== null || hasLength(slot));
}

function known<S extends PlannedStretch>(stretch: S, hasStart: boolean, hasEnd: boolean): S {
  return {
    ...stretch,
    ...(!hasStart && { start: null, from: null }),
    ...(!hasEnd && { end: null, to: null }),
  };
}
