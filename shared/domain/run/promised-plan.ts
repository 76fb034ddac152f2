// What was planned for a day, for everything that says "planned": its stored plan. A day that has none is rebuilt from its
// present agenda, without the items that were added once it had begun.

import { momentOf } from '../calendar/day-clock.ts';
import type { DayId } from '../ids.ts';
import type { AgendaItem, Day, Meeting } from '../meeting.ts';
import { agendaItems } from '../plan/find-item.ts';
import type { StoredPlan } from '../plan/plan-schema.ts';
import { type DayPlan, hasPlannedLength, planDay } from '../plan/plan-times.ts';
import { withoutAddedItems, withoutStartNow } from '../plan/stated-plan.ts';
import { storedDay, storePlan } from '../plan/stored-plan.ts';
import { isStartedNow, wasAddedDuring } from '../plan/unplanned.ts';
import { DAY_MINUTES, type TimeZone } from '../time.ts';
import { announcedPlan, shifted } from './announced-plan.ts';
import { ownStays } from './carried-over.ts';
import { countingPlan, isRealStart, presentPlan } from './counting-plan.ts';
import type { RunEvent } from './run-event.ts';
import { deriveRun, type RunState } from './run-state.ts';

/** The agenda as it was planned. Only its ids and times are meant to be read. */
export function dayAsPlanned(
  day: Day,
  run: RunState,
  meeting: Pick<Meeting, 'meta' | 'run'>,
  zone: TimeZone | null,
): Day {
  const stored = countingPlan(day, run, zone);
  if (stored) return storedDay(stored, day, zone);
  return withoutAddedItems(withoutStartNow(day, meeting), wasAddedDuring(day, run.stays, meeting));
}

/** The present agenda as a plan to store, or `null` if the day was planned just so. */
export function replacementPlan(meeting: Meeting, id: DayId, zone: TimeZone): StoredPlan | null {
  const day = meeting.days.find((each) => each.id === id);
  if (!day) return null;
  const plan = presentPlan(day, meeting, zone);
  const planned = storePlan(dayAsPlanned(day, deriveRun(meeting.run), meeting, zone), zone);
  return JSON.stringify(plan) === JSON.stringify(planned) ? null : plan;
}

/** For a day without a stored plan: its added items have no duration or pinned start, unless it promised no times at all. */
export function promisedDay(day: Day, run: RunState, events: readonly RunEvent[], zone: TimeZone): Day {
  const isAdded = wasAddedDuring(day, run.stays, { meta: { timeZone: zone }, run: events });
  const lines = agendaItems([day]);
  if (!lines.some(isAdded) || isStartedNow(day) || ownStays(day, run).length === 0) return day;
  const promise = (item: AgendaItem): AgendaItem => {
    // An item that is moved to the top takes the day's start with it.
    if (isAdded(item))
      return {
        ...item,
        duration: '',
        start: item === lines[0] ? item.start : null,
        slots: item.slots.map(promise),
      };
    // New slots share the time of a round that has a duration of its own.
    return item.duration === '' && item.slots.some(isAdded)
      ? { ...item, slots: item.slots.map(promise) }
      : item;
  };
  const promised = {
    ...day,
    blocks: day.blocks.map((block) => ({ ...block, items: block.items.map(promise) })),
  };
  return hasPlannedLength(promised) ? promised : day;
}

/**
 * The plan that the timer measures against, shifted by Move agenda to now. The present agenda stands in for a plan that has no
 * times, and for a rehearsal's plan once the rehearsal is over.
 */
export function promisedPlan(day: Day, run: RunState, events: readonly RunEvent[], zone: TimeZone): DayPlan {
  const stored = countingPlan(day, run, zone);
  if (stored) {
    const due = momentOf(day.date, planDay(day, zone).from ?? DAY_MINUTES / 2, zone);
    const asPlanned = storedDay(stored, day, zone);
    const plan = planDay(asPlanned, zone);
    const holds =
      plan.from !== null && hasPlannedLength(asPlanned) && !isRealStart(day, run.stays, stored, due, zone);
    return holds ? shifted(plan, day, run, zone) : announcedPlan(day, run, zone);
  }
  const promised = promisedDay(day, run, events, zone);
  const plan = announcedPlan(promised, run, zone);
  if (promised === day) return plan;
  const isAdded = wasAddedDuring(day, run.stays, { meta: { timeZone: zone }, run: events });
  const added = new Set(agendaItems([day]).flatMap((item) => (isAdded(item) ? item.id : [])));
  return { ...plan, slots: new Map([...plan.slots].filter(([id]) => !added.has(id))) };
}
