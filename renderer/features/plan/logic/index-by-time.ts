import { dayClock } from '../../../../shared/domain/calendar/day-clock.ts';
import type { BlockId } from '../../../../shared/domain/ids.ts';
import type { Day } from '../../../../shared/domain/meeting.ts';
import { pinnedFrom } from '../../../../shared/domain/plan/plan-times.ts';
import type { TimeOfDay, TimeZone } from '../../../../shared/domain/time.ts';
import { beforeClose } from '../../../session/meeting/agenda/before-close.ts';
import { dayPlan } from '../../../session/meeting/agenda/day-plan.ts';

/**
 * Where something new goes in a block: a start that is typed says it; without one it comes last, before the close.
 * `undefined` is the end.
 */
export function indexByTime(
  day: Day,
  zone: TimeZone | null,
  block: BlockId,
  start: TimeOfDay | null,
): number | undefined {
  const items = day.blocks.find(({ id }) => id === block)?.items ?? [];
  if (start === null) return beforeClose(items);
  const { slots } = dayPlan(day, zone);
  const clock = dayClock(day.date, zone);
  const later = items.findIndex(({ id }) => {
    const from = slots.get(id)?.from ?? null;
    return from !== null && from > pinnedFrom(start, from, clock);
  });
  return later < 0 ? undefined : later;
}
