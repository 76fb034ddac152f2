import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { Day, Meeting } from '../../../../shared/domain/meeting.ts';
import { type DayPlan, planDay } from '../../../../shared/domain/plan/plan-times.ts';
import type { TimeZone } from '../../../../shared/domain/time.ts';

const plans = new WeakMap<Day, Map<TimeZone | null, DayPlan>>();

/** `planDay`, computed once for a day as it stands: the proposals and the lists of places all ask for it. */
export function dayPlan(day: Day, zone: TimeZone | null): DayPlan {
  const known = plans.get(day) ?? new Map<TimeZone | null, DayPlan>();
  plans.set(day, known);
  const plan = known.get(zone) ?? planDay(day, zone);
  known.set(zone, plan);
  return plan;
}

/** When an item starts by the clocks of the meeting; `null` where nothing says so yet. */
export function plannedStart({ days, meta }: Meeting, item: ItemId): number | null {
  for (const day of days) {
    const slot = dayPlan(day, meta.timeZone).slots.get(item);
    if (slot) return slot.start;
  }
  return null;
}
