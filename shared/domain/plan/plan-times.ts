// Planned starts and ends of one day, computed from what is pinned and how long the items are. Lengths are real minutes,
// also in a night in which the clocks change; what the clocks show then is day-clock.ts's knowledge.

import { halfWidth } from '../../base/half-width.ts';
import { type DayClock, dayClock } from '../calendar/day-clock.ts';
import type { BlockId, ItemId } from '../ids.ts';
import type { AgendaItem, Day } from '../meeting.ts';
import type { Duration, TimeOfDay, TimeZone } from '../time.ts';
import { DAY_MINUTES, MINUTE } from '../time.ts';
import type { Estimate } from './estimate.ts';
import { parseEstimate, sumEstimates } from './estimate.ts';

/** A part of a day. All four are `null` while nothing says when the day begins. */
export interface PlannedStretch {
  /** What the meeting's clocks show, in minutes of the day: 1500 is 01:00 the day after. To be read and typed. */
  readonly start: number | null;
  readonly end: number | null;
  /** Real minutes since the day's midnight. To calculate with: none is skipped or comes twice. */
  readonly from: number | null;
  readonly to: number | null;
}

/** Ends where it starts when it has no length or is cancelled. */
export interface PlannedSlot extends PlannedStretch {
  readonly pinned: boolean;
  /** Minutes that what comes before runs past this pinned start. */
  readonly overlap: number;
  /** Minutes left free before this pinned start. */
  readonly gap: number;
}

export interface PlannedBlock extends PlannedStretch {
  /** Time of its items together, breaks and cancelled items left out. */
  readonly low: Duration;
  readonly high: Duration;
}

export interface DayPlan extends PlannedStretch {
  readonly slots: ReadonlyMap<ItemId, PlannedSlot>;
  readonly blocks: ReadonlyMap<BlockId, PlannedBlock>;
}

/** Items follow one another from the first pinned start; ranges flow with their low end. No zone is a day of 24 hours. */
export function planDay(day: Day, zone: TimeZone | null): DayPlan {
  const clock = dayClock(day.date, zone);
  const slots = new Map<ItemId, PlannedSlot>();
  const blocks = new Map<BlockId, PlannedBlock>();
  const planned: PlannedSlot[] = [];
  let cursor: number | null = null;
  for (const block of day.blocks) {
    const inBlock: PlannedSlot[] = [];
    const estimates: (Estimate | null)[] = [];
    for (const item of block.items) {
      const slot = planItem(item, cursor, clock);
      slots.set(item.id, slot);
      planSubSlots(item, slot.from, clock, slots);
      if (item.cancelled !== null) continue;
      cursor = slot.to ?? cursor;
      inBlock.push(slot);
      if (item.kind !== 'break') estimates.push(itemEstimate(item));
    }
    planned.push(...inBlock);
    const { low, high } = sumEstimates(estimates);
    blocks.set(block.id, { ...around(inBlock), low, high });
  }
  return { slots, ...around(planned), blocks };
}

// A day is planned anew with each change of one item: the words of the others are not read again.
const estimates = new WeakMap<AgendaItem, Estimate | null>();

/** The length of an item; a round without one of its own is as long as its sub-slots together. */
export function itemEstimate(item: AgendaItem): Estimate | null {
  let estimate = estimates.get(item);
  if (estimate === undefined) {
    estimate = readEstimate(item);
    estimates.set(item, estimate);
  }
  return estimate;
}

function readEstimate(item: AgendaItem): Estimate | null {
  const own = parseEstimate(item.duration);
  if (own || item.slots.length === 0) return own;
  const slots = item.slots.filter((slot) => slot.cancelled === null).map(itemEstimate);
  return slots.length > 0 && slots.every((slot) => slot === null) ? null : sumEstimates(slots);
}

function planItem(item: AgendaItem, cursor: number | null, clock: DayClock): PlannedSlot {
  const pinned = item.start !== null;
  const from = item.start === null ? cursor : pinnedFrom(item.start, cursor, clock);
  if (from === null) return { ...NOWHEN, pinned, overlap: 0, gap: 0 };
  const length = item.cancelled === null ? Math.round((itemEstimate(item)?.low ?? 0) / MINUTE) : 0;
  const distance = cursor === null || item.cancelled !== null ? 0 : from - cursor;
  return {
    start: clock.shown(from),
    end: clock.shown(from + length),
    from,
    to: from + length,
    pinned,
    overlap: Math.max(0, -distance),
    gap: Math.max(0, distance),
  };
}

function planSubSlots(
  round: AgendaItem,
  start: number | null,
  clock: DayClock,
  slots: Map<ItemId, PlannedSlot>,
): void {
  let cursor = start;
  for (const item of round.slots) {
    const slot = planItem(item, cursor, clock);
    slots.set(item.id, slot);
    if (item.cancelled === null) cursor = slot.to ?? cursor;
    planSubSlots(item, slot.from, clock, slots);
  }
}

/**
 * Real minutes of the day at which a start is meant: 00:30 after what ends at 23:50 is tomorrow's. `cursor` is when it would
 * begin without it; of the possible moments the nearest counts.
 */
export function pinnedFrom(start: TimeOfDay, cursor: number | null, clock: DayClock): number {
  if (cursor === null) return clock.elapsed(start, 0);
  const days = Math.max(0, Math.round((clock.shown(cursor) - start) / DAY_MINUTES));
  return clock.elapsed(start + DAY_MINUTES * days, cursor);
}

const NOWHEN: PlannedStretch = { start: null, end: null, from: null, to: null };

/** From the first beginning to the last end. */
function around(slots: readonly PlannedStretch[]): PlannedStretch {
  return slots.reduce((whole, slot) => {
    if (slot.from === null || slot.to === null) return whole;
    const { start, from } = whole.from !== null && whole.from <= slot.from ? whole : slot;
    const { end, to } = whole.to !== null && whole.to >= slot.to ? whole : slot;
    return { start, end, from, to };
  }, NOWHEN);
}

/** 550 is "09:10"; 1500 is "01:00 +1", the day after. */
export function formatClock(minutes: number): string {
  const days = Math.floor(minutes / DAY_MINUTES);
  const inDay = Math.round(minutes - days * DAY_MINUTES);
  const clock = `${pad(Math.floor(inDay / 60))}:${pad(inDay % 60)}`;
  if (days === 0) return clock;
  return `${clock} ${days > 0 ? '+' : '−'}${Math.abs(days)}`;
}

function pad(n: number): string {
  return String(n).padStart(2, '0');
}

const CLOCK = /^(\d{1,2})(?:\s*[:.h]\s*([0-5]\d)(?::[0-5]\d)?|\s*h)?\s*(?:([ap])\.?\s?m\.?)?$/;
const DIGITS = /^(\d{1,2})([0-5]\d)\s*(?:([ap])\.?\s?m\.?)?$/;

/** Reads a time of day as typed: "9:10", "09.10", "9h10", "0910", "9", "1:30 pm". */
export function parseClock(text: string): TimeOfDay | null {
  const plain = halfWidth(text).trim().toLowerCase();
  if (plain === 'noon' || plain === 'midday') return (12 * 60) as TimeOfDay;
  if (plain === 'midnight') return 0 as TimeOfDay;
  const [, hourText, minuteText, half] = CLOCK.exec(plain) ?? DIGITS.exec(plain) ?? [];
  if (hourText === undefined) return null;
  let hour = Number(hourText);
  if (half !== undefined) {
    if (hour < 1 || hour > 12) return null;
    hour = (hour % 12) + (half === 'p' ? 12 : 0);
  }
  if (hour > 23) return null;
  return (hour * 60 + Number(minuteText ?? 0)) as TimeOfDay;
}

/** Whether the item's turn would come only at or after the pinned start that follows it. */
export function isCrowdedOut(id: ItemId, day: Day, { slots }: DayPlan): boolean {
  const lines = day.blocks.flatMap(({ items }) => items).filter(({ cancelled }) => cancelled === null);
  const index = lines.findIndex((line) => line.id === id || line.slots.some((slot) => slot.id === id));
  const pinned = lines.find((line, place) => place > index && line.start !== null);
  const [own, limit] = [slots.get(id), pinned && slots.get(pinned.id)];
  if (!own || !limit || own.from === null || limit.from === null) return false;
  return !own.pinned && limit.overlap > 0 && own.from >= limit.from;
}

/** A day whose items have no lengths cannot run late. */
export function hasPlannedLength(day: Day): boolean {
  const items = day.blocks.flatMap((block) => block.items);
  return items.some((item, index) => itemEstimate(item) !== null || (index > 0 && item.start !== null));
}
