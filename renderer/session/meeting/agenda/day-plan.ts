import type { DayFormat, TimeFormat } from '../../../../shared/domain/calendar/time-format.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { Day, Meeting } from '../../../../shared/domain/meeting.ts';
import { type DayPlan, planDay } from '../../../../shared/domain/plan/plan-times.ts';
import { statedPlan } from '../../../../shared/domain/plan/stated-plan.ts';
import type { TimeZone } from '../../../../shared/domain/time.ts';
import { t } from '../../../../shared/i18n/translate.ts';

const plans = new WeakMap<Day, Map<TimeZone | null, DayPlan>>();

/** `planDay`, computed once for a day as it stands: the proposals and the lists of places all ask for it. */
export function dayPlan(day: Day, zone: TimeZone | null): DayPlan {
  const known = plans.get(day) ?? new Map<TimeZone | null, DayPlan>();
  plans.set(day, known);
  const plan = known.get(zone) ?? planDay(day, zone);
  known.set(zone, plan);
  return plan;
}

const stated = new WeakMap<Day, DayPlan>();

/** Whether an item's planned start, or without an item the day's end, is an estimate: an item before it has no duration. */
export function isRoughTime(day: Day, item?: ItemId): boolean {
  const plan = stated.get(day) ?? statedPlan(day, null, true);
  stated.set(day, plan);
  return (item ? plan.slots.get(item)?.from : plan.to) === null;
}

/** "about 10:30" for an estimate. */
export function roughly(time: string, isRough: boolean): string {
  return isRough && time !== '' ? t('plan.time.about', { time }) : time;
}

/** The formatter for a day as it is planned. Given the `days` to tell it from, an undated one is named by its number. */
export function plannedDay(times: TimeFormat, day: Day, days: readonly Day[] = []): DayFormat {
  const format = times.day(day.date, dayPlan(day, times.meetingZone).start);
  if (!day.undated) return format;
  const number = days.findIndex(({ id }) => id === day.id) + 1;
  return format.undated(days.length > 1 ? t('common.day', { number }) : t('plan.dates.notStated'));
}

/** "10–12 Mar 2026", or as `spell` puts it; `null` without a day. */
export function plannedDates(
  times: TimeFormat,
  days: readonly Day[],
  spell?: Parameters<TimeFormat['dates']>[2],
): string | null {
  const [first, last] = [days[0], days.at(-1)];
  if (first?.undated || last?.undated) return t('plan.dates.notStated');
  return first && last ? times.dates(plannedDay(times, first), plannedDay(times, last), spell) : null;
}

/** When an item starts by the clocks of the meeting; `null` where nothing says so yet. */
export function plannedStart({ days, meta }: Meeting, item: ItemId): number | null {
  for (const day of days) {
    const slot = dayPlan(day, meta.timeZone).slots.get(item);
    if (slot) return slot.start;
  }
  return null;
}
