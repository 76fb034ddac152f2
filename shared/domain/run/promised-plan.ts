// The plan that the clock measures against. As in the minutes, items that were added once the day had begun have no time in
// it, so they count as overrun.

import type { AgendaItem, Day } from '../meeting.ts';
import { agendaItems } from '../plan/find-item.ts';
import { type DayPlan, hasPlannedLength } from '../plan/plan-times.ts';
import { wasAddedDuring } from '../plan/unplanned.ts';
import type { TimeZone } from '../time.ts';
import { announcedPlan } from './announced-plan.ts';
import { ownStays } from './carried-over.ts';
import type { RunEvent } from './run-event.ts';
import type { RunState } from './run-state.ts';

/** Whether the day's start is only the time at which Start now was pressed. */
export function isStartedNow(day: Day): boolean {
  return (
    day.unplannedStart !== undefined && agendaItems([day]).some(({ start }) => start === day.unplannedStart)
  );
}

/** The day with no duration or pinned start for its added items. A day that promised no times is returned as it is. */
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

export function promisedPlan(day: Day, run: RunState, events: readonly RunEvent[], zone: TimeZone): DayPlan {
  const promised = promisedDay(day, run, events, zone);
  const plan = announcedPlan(promised, run, zone);
  if (promised === day) return plan;
  const isAdded = wasAddedDuring(day, run.stays, { meta: { timeZone: zone }, run: events });
  const added = new Set(agendaItems([day]).flatMap((item) => (isAdded(item) ? item.id : [])));
  return { ...plan, slots: new Map([...plan.slots].filter(([id]) => !added.has(id))) };
}
