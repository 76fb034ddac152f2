// A day's plan as the timer's log stores it: ids, starts and lengths, and no words. `null` is a time that nobody stated.

import * as v from 'valibot';
import type { DayId, ItemId } from '../ids.ts';

export interface StoredSlot {
  readonly item: ItemId;
  /** What the meeting's clocks show, in minutes of the day: 1500 is 01:00 the day after. */
  readonly start: number | null;
  readonly minutes: number | null;
}

export interface StoredItem extends StoredSlot {
  readonly slots?: readonly StoredSlot[];
}

export interface StoredPlan {
  readonly day: DayId;
  readonly end: number | null;
  readonly items: readonly StoredItem[];
}

/** A stored plan lists at most as many items as a meeting can have. */
const MOST_ITEMS = 20_000;
const MOST_MINUTES = 1_000_000;

/** Checks a plan that comes from a peer or a file, where `id` checks an id. */
export function storedPlanSchema(id: v.GenericSchema<string>): v.GenericSchema<unknown, StoredPlan> {
  const minutes = v.nullable(v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(MOST_MINUTES)));
  const slot = { item: id, start: minutes, minutes };
  const slots = v.exactOptional(v.pipe(v.array(v.object(slot)), v.maxLength(MOST_ITEMS)));
  const items = v.pipe(v.array(v.object({ ...slot, slots })), v.maxLength(MOST_ITEMS));
  // Brands exist for the compiler only.
  return v.object({ day: id, end: minutes, items }) as unknown as v.GenericSchema<unknown, StoredPlan>;
}
