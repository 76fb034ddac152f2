// Presses at a time that nobody planned: a day is started on another date, or was left running and is ended long after.
// Whoever makes one may not mean it, so the screens ask. Knows no clock.

import { momentOf } from '../calendar/day-clock.ts';
import { instantOf, wallTime } from '../calendar/zones.ts';
import type { EventId, ItemId } from '../ids.ts';
import type { Day } from '../meeting.ts';
import { agendaItems } from '../plan/find-item.ts';
import type { DayPlan } from '../plan/plan-times.ts';
import { DAY_MINUTES, type Instant, MINUTE, type TimeOfDay, type TimeZone } from '../time.ts';
import { heldOn } from './project-day.ts';
import type { RunEvent } from './run-event.ts';
import { lengthInRun } from './run-length.ts';
import type { RunItem } from './run-order.ts';
import type { RunState } from './run-state.ts';

/** How long after its end by the plan a day may well be going on. */
const OVERTIME = 60 * MINUTE;

/** Whether `item`, live now, would be held on another date than the rest of its day was, or is to be. */
export function isOtherDate(day: Day, item: ItemId, run: RunState, zone: TimeZone, now: Instant): boolean {
  return heldOn(day, { ...run, item, startedAt: now }, zone) !== heldOn(day, run, zone);
}

/** When the day was to end, or the live item if that is later; `null` where neither was planned. */
export function dueEnd({ day, item }: RunItem, plan: DayPlan, run: RunState, zone: TimeZone): Instant | null {
  const start = run.startedAt;
  if (start === null) return null;
  const dayEnd = plan.to === null ? start : momentOf(heldOn(day, run, zone), plan.to, zone);
  const end = Math.max(dayEnd, start + lengthInRun(item, run).low);
  return end > start ? (end as Instant) : null;
}

/** No item overruns by this much: its timer was forgotten. */
const LEFT_RUNNING = 4 * 60 * MINUTE;

export function isLeftRunning({ item }: RunItem, run: RunState, now: Instant): boolean {
  if (run.phase !== 'running' || run.startedAt === null) return false;
  return now - run.startedAt - run.pausedFor > lengthInRun(item, run).low + LEFT_RUNNING;
}

/** Whether the day ended some time ago, and nobody said so. */
export function isForgotten(
  live: RunItem,
  plan: DayPlan,
  run: RunState,
  zone: TimeZone,
  now: Instant,
): boolean {
  const end = dueEnd(live, plan, run, zone);
  return (
    (end !== null && now > end + OVERTIME) ||
    isLeftRunning(live, run, now) ||
    isOtherDate(live.day, live.item.id, run, zone, now)
  );
}

/** A press that began or ended a turn, and the moments between which it can be dated back (R13). */
export interface Turn {
  readonly press: EventId;
  readonly item: ItemId;
  readonly isEnd: boolean;
  readonly at: Instant;
  readonly from: Instant;
  readonly until: Instant;
}

/** The starts of a day's items and the ends of the day, in their order. */
export function turnsOf(day: Day, { stays }: RunState, events: readonly RunEvent[]): readonly Turn[] {
  const items = new Set(agendaItems([day]).map(({ id }) => id));
  const pressedAt = new Map(events.map(({ id, at }) => [id, at]));
  return stays.flatMap((stay, i): readonly Turn[] => {
    const { item, start, end, begunBy, endedBy } = stay;
    if (!items.has(item)) return [];
    const [before, after] = [stays[i - 1], stays[i + 1]];
    const until = pressedAt.get(begunBy) ?? start;
    // Who starts a day late is late by hours; what came before may be days ago.
    const morning = Math.max(before?.end ?? 0, until - DAY_MINUTES * MINUTE) as Instant;
    const from = before?.endedBy === begunBy ? before.start : morning;
    const begun = { press: begunBy, item, isEnd: false, at: start, from, until };
    if (end === null || endedBy === null || after?.begunBy === endedBy) return [begun];
    return [
      begun,
      { press: endedBy, item, isEnd: true, at: end, from: start, until: pressedAt.get(endedBy) ?? end },
    ];
  });
}

/** The first moment, from the minute of `from` on, at which clocks show `time`. */
export function momentAfter(from: Instant, time: TimeOfDay, zone: TimeZone): Instant {
  const { date, minutes } = wallTime(from, zone);
  return instantOf(date, time < minutes ? time + DAY_MINUTES : time, zone);
}
