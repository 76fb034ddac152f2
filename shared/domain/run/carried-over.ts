// An item that was half discussed may be moved to a later day by hand. Its earlier time does not begin that day.

import type { ItemId } from '../ids.ts';
import type { Day } from '../meeting.ts';
import { agendaItems } from '../plan/find-item.ts';
import { MINUTE } from '../time.ts';
import type { RunState, Stay } from './run-state.ts';
import { splitStays } from './sittings.ts';

type Run = Pick<RunState, 'stays'>;

/** The evening before a date lasts this far into it in UTC, for a meeting in the Americas. */
const EVENING = 2 * 60 * MINUTE;

/**
 * The stays that the day's items had in a finished sitting of an earlier day. Such a sitting began before the day's date, was
 * mostly about other items, and left most of this day untouched.
 */
export function carriedStays(day: Day, { stays }: Run): readonly Stay[] {
  const eve = Date.parse(day.date) + EVENING;
  if (!stays[0] || stays[0].start >= eve) return [];
  const own = new Set(agendaItems([day]).map(({ id }) => id));
  return splitStays(stays).flatMap((sitting) => {
    const items = [...new Set(sitting.stays.map(({ item }) => item))];
    const count = items.filter((id) => own.has(id)).length;
    const isEarlier = sitting.end !== null && sitting.start < eve && items[0] && !own.has(items[0]);
    const isMinor = count * 2 <= Math.min(items.length, own.size);
    return isEarlier && isMinor ? sitting.stays.filter(({ item }) => own.has(item)) : [];
  });
}

/** The stays of the day's items that belong to this day. */
export function ownStays(day: Day, run: Run): readonly Stay[] {
  const own = new Set(agendaItems([day]).map(({ id }) => id));
  const carried = carriedStays(day, run);
  return run.stays.filter((stay) => own.has(stay.item) && !carried.includes(stay));
}

/** The items that were carried over to one of these days, and have had no time since. They are to come again. */
export function carriedItems(days: readonly Day[], run: Run): ReadonlySet<ItemId> {
  const isLast = (stay: Stay): boolean => run.stays.findLast(({ item }) => item === stay.item) === stay;
  return new Set(days.flatMap((day) => carriedStays(day, run).filter(isLast)).map(({ item }) => item));
}
