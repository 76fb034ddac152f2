// Several items begin earlier or later by the same time. What flows behind them follows by itself; what is pinned behind
// them holds.

import { dayClock } from '../../../../shared/domain/calendar/day-clock.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { Day, Meeting } from '../../../../shared/domain/meeting.ts';
import { parseEstimate } from '../../../../shared/domain/plan/estimate.ts';
import type { DayPlan } from '../../../../shared/domain/plan/plan-times.ts';
import { MINUTE, type TimeZone, timeOfDay } from '../../../../shared/domain/time.ts';
import { plannedStart } from '../../../session/meeting/agenda/day-plan.ts';
import { findPlace } from '../../../session/meeting/agenda/move-target.ts';
import type { PinChange } from '../../../session/meeting/agenda/pins-after-move.ts';

/** The slots of a round follow one another, and what has no start has none to move. */
export function canShift(meeting: Meeting, items: readonly ItemId[]): boolean {
  return items.every((item) => !findPlace(meeting.days, item)?.round && plannedStart(meeting, item) !== null);
}

/** Pinned starts move by `by` minutes; of items that flow, the first of each group gets a pin to hold it there. */
export function shiftStarts(
  day: Day,
  plan: DayPlan,
  zone: TimeZone | null,
  items: readonly ItemId[],
  by: number,
): readonly PinChange[] {
  const clock = dayClock(day.date, zone);
  const lines = day.blocks.flatMap((block) => block.items).filter(({ cancelled }) => cancelled === null);
  return lines.flatMap((item, i) => {
    const from = plan.slots.get(item.id)?.from ?? null;
    const before = lines[i - 1];
    const isHead = !before || !items.includes(before.id);
    if (!items.includes(item.id) || from === null || (item.start === null && !isHead)) return [];
    return { item: item.id, start: timeOfDay(clock.shown(from + by)) };
  });
}

/** "15", "+15 min", "-1 h", "10 earlier": minutes, negative is earlier; `null` where it is no time. */
export function parseShift(text: string): number | null {
  const [, sign = '', length = '', word = ''] =
    /^\s*([+\-−–]?)\s*(.*?)\s*(earlier|later)?\s*$/i.exec(text) ?? [];
  const estimate = parseEstimate(length);
  if (!estimate || estimate.low !== estimate.high || estimate.low === 0) return null;
  const isBack = (sign !== '' && sign !== '+') !== (word.toLowerCase() === 'earlier');
  return Math.round(estimate.low / MINUTE) * (isBack ? -1 : 1);
}
