// Which day the agenda rail shows, and which days it marks as done. Pure.

import type { DayId, EventId, ItemId } from '../../../../shared/domain/ids.ts';
import type { Day } from '../../../../shared/domain/meeting.ts';
import { ownStays } from '../../../../shared/domain/run/carried-over.ts';
import type { RunState } from '../../../../shared/domain/run/run-state.ts';
import { runningDay } from '../../../../shared/domain/run/running-day.ts';
import type { TimeZone } from '../../../../shared/domain/time.ts';

/** A day's tab that was chosen, with the item on screen and the timer's turn at that moment. */
export interface PickedDay {
  readonly day: DayId;
  readonly shown: ItemId | null;
  readonly turn: EventId | null;
}

/** A chosen day stays until another item is on screen, or the one on screen is made live. */
export function isStillPicked(
  picked: PickedDay,
  shown: ItemId | null,
  { item, startEvent }: Pick<RunState, 'item' | 'startEvent'>,
): boolean {
  return picked.shown === shown && (picked.turn === startEvent || item !== shown);
}

/** Whether the day has had time and is not the one that is running. Resuming one of its items later does not reopen it. */
export function isDayDone(days: readonly Day[], day: Day, run: RunState, zone: TimeZone): boolean {
  const isRunning = run.item !== null && runningDay(days, run, zone)?.id === day.id;
  return !isRunning && ownStays(day, run).some(({ end }) => end !== null);
}
