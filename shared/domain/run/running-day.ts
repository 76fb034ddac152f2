// Which day of the meeting is being held, also while an item of another day is live. Knows no clock.

import type { ItemId } from '../ids.ts';
import type { AgendaItem, Day } from '../meeting.ts';
import { findItem } from '../plan/find-item.ts';
import type { Instant, TimeZone } from '../time.ts';
import { carriedItems } from './carried-over.ts';
import { laterDayAt, sittingDate } from './held-times.ts';
import type { RunState, Stay } from './run-state.ts';

type Run = Pick<RunState, 'item' | 'stays'>;

/** The stays since the last Start. Until a day is ended, one stay, or its wait, begins when the one before it ends. */
export function sinceStart({ stays }: Pick<Run, 'stays'>): readonly Stay[] {
  return stays.slice(stays.findLastIndex((stay, i) => (stay.wait ?? stay).begunBy !== stays[i - 1]?.endedBy));
}

/** The day that is running, or was ended last: the latest one with an item since the last Start. */
export function runningDay(days: readonly Day[], run: Run, zone: TimeZone): Day | undefined {
  const stays = sinceStart(run);
  const carried = carriedItems(days.slice(1), run);
  const own = new Set(stays.map(({ item }) => (carried.has(item) ? undefined : findItem(days, item)?.day)));
  const day = days.findLast((each) => own.has(each));
  return day && stays[0] && (laterDayAt(days, day, run, zone, stays[0].start) ?? day);
}

/** The day on which `item` is held if it becomes live now. `goesOn`: it follows the live item without a gap. */
export function dayOfTurn(
  days: readonly Day[],
  run: Run,
  zone: TimeZone,
  { item, now, goesOn }: { readonly item: ItemId; readonly now: Instant; readonly goesOn: boolean },
): Day | undefined {
  const own = findItem(days, item)?.day;
  const running = goesOn ? runningDay(days, run, zone) : undefined;
  if (!own || !running) return own && (laterDayAt(days, own, run, zone, now) ?? own);
  const isDue = days.indexOf(own) > days.indexOf(running) && sittingDate(own, now, zone) === own.date;
  return isDue ? own : running;
}

/**
 * The days as the timer goes through them: an item that was resumed from an earlier day stands in the running one, after the
 * item that it followed. The stored agenda keeps it where it began.
 */
export function daysAsRun(days: readonly Day[], run: Run, zone: TimeZone): readonly Day[] {
  const day = days.length > 1 && run.item !== null ? runningDay(days, run, zone) : undefined;
  if (!day) return days;
  const current = new Set(sinceStart(run));
  let result = days;
  let after: ItemId | null = null;
  for (const stay of run.stays) {
    const found = lineOf(days, stay.item);
    if (!found || found.line.id === after) continue;
    if (found.day !== day) {
      // A day that was left running overnight has its own stays before those of the next.
      const isTakenUp = after !== null || laterDayAt(days, found.day, run, zone, stay.start) === day;
      if (!current.has(stay) || !isTakenUp) continue;
      result = withLineAfter(result, { ...found.line, start: null }, day, after);
    }
    after = found.line.id;
  }
  return result;
}

/** The line of the agenda that `item` belongs to, with its day: the item itself, or the round whose slot it is. */
export function lineOf(days: readonly Day[], item: ItemId): { line: AgendaItem; day: Day } | null {
  const found = findItem(days, item);
  const line = found?.block.items.find(({ id, slots }) => id === item || slots.includes(found.item));
  return found && line ? { line, day: found.day } : null;
}

function withLineAfter(
  days: readonly Day[],
  line: AgendaItem,
  to: Day,
  after: ItemId | null,
): readonly Day[] {
  return days.map((day) => ({
    ...day,
    blocks: day.blocks.map((block, index) => {
      const items = block.items.filter(({ id }) => id !== line.id);
      const place = items.findIndex(({ id }) => id === after) + 1;
      const isHere = day.id === to.id && (after === null ? index === 0 : place > 0);
      return { ...block, items: isHere ? items.toSpliced(place, 0, line) : items };
    }),
  }));
}
