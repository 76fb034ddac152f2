// What a day that was ended leaves for the next one. Knows no clock.

import type { AgendaItem, Day } from '../meeting.ts';
import type { CalendarDate, TimeZone } from '../time.ts';
import { ownStays } from './carried-over.ts';
import { passedOver } from './next-item.ts';
import type { RunState } from './run-state.ts';
import { runningDay } from './running-day.ts';

export interface LeftOver {
  readonly items: readonly AgendaItem[];
  readonly from: Day;
  readonly to: Day;
}

export function isTopic({ kind, cancelled }: AgendaItem): boolean {
  return (kind === 'topic' || kind === 'round') && cancelled === null;
}

/** Whether the item, or a slot of it, is or was live. */
export function hadTime(item: AgendaItem, run: Pick<RunState, 'item' | 'done'>): boolean {
  return item.id === run.item || run.done.has(item.id) || item.slots.some((slot) => hadTime(slot, run));
}

/**
 * The items that the day which was ended last did not reach, until the next day is started. An item with minutes was discussed
 * without the timer, and so may one have been that stands before the first that was timed.
 */
export function leftOver(
  days: readonly Day[],
  run: RunState,
  zone: TimeZone,
  today: CalendarDate,
  hasMinutes: (item: AgendaItem) => boolean,
): LeftOver | null {
  const from = run.phase === 'ended' ? runningDay(days, run, zone) : undefined;
  if (!from) return null;
  const linesOf = (day: Day): readonly AgendaItem[] => day.blocks.flatMap((block) => block.items);
  const later = days.slice(days.indexOf(from) + 1).filter((day) => ownStays(day, run).length === 0);
  const to = later.find(({ date }) => date === today) ?? later[0];
  const before = passedOver([from], { ...run, skipped: new Map() });
  const items = linesOf(from).filter(
    (item) =>
      isTopic(item) &&
      item.title.trim() !== '' &&
      !hadTime(item, run) &&
      (!before.has(item.id) || run.skipped.has(item.id)) &&
      ![item, ...item.slots].some(hasMinutes),
  );
  return to && items.length > 0 ? { items, from, to } : null;
}
