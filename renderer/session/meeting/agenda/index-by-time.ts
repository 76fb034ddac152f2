import type { TimeFormat } from '../../../../shared/domain/calendar/time-format.ts';
import type { BlockId } from '../../../../shared/domain/ids.ts';
import type { Day } from '../../../../shared/domain/meeting.ts';
import type { TimeOfDay } from '../../../../shared/domain/time.ts';
import { beforeClose } from './before-close.ts';
import { dayPlan, plannedDay } from './day-plan.ts';

/**
 * Where something new goes in a block: a start that is typed, in the zone that is shown, says it; without one it comes last, before the close.
 * `undefined` is the end.
 */
export function indexByTime(
  day: Day,
  times: TimeFormat,
  block: BlockId,
  start: TimeOfDay | null,
): number | undefined {
  const items = day.blocks.find(({ id }) => id === block)?.items ?? [];
  if (start === null) return beforeClose(items);
  const { slots } = dayPlan(day, times.meetingZone);
  const format = plannedDay(times, day);
  const later = items.findIndex(({ id }) => {
    const from = slots.get(id)?.from ?? null;
    return from !== null && from > (format.typed(start, from)[0] ?? from);
  });
  return later < 0 ? undefined : later;
}
