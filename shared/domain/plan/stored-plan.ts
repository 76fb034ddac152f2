// Converts an agenda to the plan that the timer's log stores, and back.

import { type DayClock, dayClock } from '../calendar/day-clock.ts';
import { BLANK_BLOCK, BLANK_ITEM } from '../fields/tables.ts';
import type { BlockId, ItemId } from '../ids.ts';
import type { AgendaItem, Day } from '../meeting.ts';
import { REVIEW_ID } from '../series/standing.ts';
import { MINUTE, type TimeZone, timeOfDay } from '../time.ts';
import type { StoredItem, StoredPlan, StoredSlot } from './plan-schema.ts';
import { itemEstimate, pinnedFrom } from './plan-times.ts';
import { hasLength, statedPlan } from './stated-plan.ts';

/** The plan of an agenda as it stands. Cancelled items have no place in it. */
export function storePlan(day: Day, zone: TimeZone | null): StoredPlan {
  const { slots, end } = statedPlan(day, zone);
  const held = (items: readonly AgendaItem[]) => items.filter(({ cancelled }) => cancelled === null);
  const slotOf = (item: AgendaItem): StoredSlot => ({
    item: item.id,
    start: slots.get(item.id)?.start ?? null,
    minutes: hasLength(item) ? lengthOf(item) : null,
  });
  const items = held(day.blocks.flatMap((block) => block.items)).map(
    (item): StoredItem => ({
      ...slotOf(item),
      ...(held(item.slots).length > 0 && { slots: held(item.slots).map(slotOf) }),
    }),
  );
  return { day: day.id, end, items };
}

/** Stands for a planned end that the stored items do not reach. It is no valid id, so no item has it. */
const END = '(end)' as ItemId;

/** An agenda without words that has the stored times, so that they can be read like those of any other day. */
export function storedDay(plan: StoredPlan, day: Day, zone: TimeZone | null): Day {
  const withItems = (items: readonly AgendaItem[]): Day => ({
    ...day,
    blocks: [{ ...BLANK_BLOCK, id: 'planned' as BlockId, items }],
  });
  const items = itemsOf(plan.items, { at: null, isKnown: false }, dayClock(day.date, zone));
  if (plan.end === null || statedPlan(withItems(items), zone).end === plan.end) return withItems(items);
  return withItems([...items, { ...BLANK_ITEM, id: END, kind: 'close', start: timeOfDay(plan.end) }]);
}

/** Where the next item would start, in real minutes of the day. That is an estimate after an item without a length. */
interface Cursor {
  readonly at: number | null;
  readonly isKnown: boolean;
}

/** An item is pinned unless its start follows from the item before it. */
function itemsOf(stored: readonly StoredItem[], first: Cursor, clock: DayClock): readonly AgendaItem[] {
  let cursor = first;
  return stored.map(({ item: id, start, minutes, slots: parts = [] }) => {
    const at = start === null ? cursor.at : pinnedFrom(timeOfDay(start), cursor.at, clock);
    const isKnown = cursor.isKnown || start !== null;
    const follows = start === null || (cursor.isKnown && at === cursor.at);
    const bare: AgendaItem = {
      ...BLANK_ITEM,
      id,
      kind: minutes === 0 && id !== REVIEW_ID ? 'close' : 'topic',
      start: follows ? null : timeOfDay(start),
      slots: itemsOf(parts, { at, isKnown }, clock),
    };
    const isImplied = minutes === null || (hasLength(bare) && lengthOf(bare) === minutes);
    const item = isImplied ? bare : { ...bare, duration: `${minutes} min` };
    cursor = { at: at === null ? null : at + lengthOf(item), isKnown: isKnown && minutes !== null };
    return item;
  });
}

function lengthOf(item: AgendaItem): number {
  return Math.round((itemEstimate(item)?.low ?? 0) / MINUTE);
}
