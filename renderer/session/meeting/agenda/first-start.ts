import type { Day } from '../../../../shared/domain/meeting.ts';
import { type TimeOfDay, type TimeZone, timeOfDay } from '../../../../shared/domain/time.ts';
import { dayPlan } from './day-plan.ts';

/**
 * When the first item of an empty day begins if nobody says: when the day before does, or else any other. `null` where
 * there is no such day, or the day is not empty.
 */
export function firstStart(days: readonly Day[], day: Day, zone: TimeZone | null): TimeOfDay | null {
  if (day.blocks.some(({ items }) => items.length > 0)) return null;
  const at = days.findIndex(({ id }) => id === day.id);
  const others = [...days.slice(0, at).reverse(), ...days.slice(at + 1)];
  const start = others.map((other) => dayPlan(other, zone).start).find((each) => each !== null);
  return start === undefined || start === null ? null : timeOfDay(start);
}
