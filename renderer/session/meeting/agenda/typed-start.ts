// From a start as it was typed to what is stored. A pin is only a time of day by the meeting's clocks, so the moment that
// was meant may need another date for its day. What would come out as any other moment is refused.

import type * as Y from 'yjs';
import { fail, ok, type Result } from '../../../../shared/base/result.ts';
import { editDay } from '../../../../shared/doc/commands/days.ts';
import { dayClock, momentOf } from '../../../../shared/domain/calendar/day-clock.ts';
import type { TimeFormat } from '../../../../shared/domain/calendar/time-format.ts';
import { addDays, zoneCity } from '../../../../shared/domain/calendar/zones.ts';
import { BLANK_BLOCK, BLANK_ITEM } from '../../../../shared/domain/fields/tables.ts';
import type { BlockId, ItemId } from '../../../../shared/domain/ids.ts';
import type { AgendaItem, Day, Meeting } from '../../../../shared/domain/meeting.ts';
import { agendaItems } from '../../../../shared/domain/plan/find-item.ts';
import { planDay } from '../../../../shared/domain/plan/plan-times.ts';
import {
  type CalendarDate,
  DAY_MINUTES,
  MINUTE,
  type TimeOfDay,
  timeOfDay,
} from '../../../../shared/domain/time.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { dayPlan, plannedDay } from './day-plan.ts';

type Planned = Pick<Meeting, 'days' | 'meta'>;

/** An item that is about to be added. Without a block or an index it comes last. */
export interface NewItem {
  readonly block: BlockId | undefined;
  readonly index: number | undefined;
  readonly duration: string;
}

export interface TypedStart {
  readonly start: TimeOfDay;
  /** The date that its day must have: store it with `moveDay`. */
  readonly date: CalendarDate;
  /** Real minutes since the midnight of the date that the day has now. */
  readonly from: number;
}

// i18n-ignore: an id that is never stored
const NEW = 'new item' as ItemId;

/** What to store for a time that was typed in the zone that is shown, or why it cannot be stored. */
export function typedStart(
  meeting: Planned,
  times: TimeFormat,
  day: Day,
  target: ItemId | NewItem,
  typed: TimeOfDay,
): Result<TypedStart, string> {
  const zone = meeting.meta.timeZone;
  const [item, whole] = typeof target === 'string' ? [target, day] : [NEW, withNewItem(day, target)];
  const format = plannedDay(times, day);
  const cursor = planDay(withStarts(whole, new Map([[item, null]])), zone).slots.get(item)?.from ?? null;
  const [from] = format.typed(typed, cursor);
  if (from === undefined) return fail(t('plan.time.skipped', { zone: zoneCity(times.zone) }));
  const start = timeOfDay(dayClock(day.date, zone).shown(from));
  // By the meeting's own clocks a pin is what was typed, and the date is the one that was seen.
  if (!format.differs || times.zone === zone) return ok({ start, date: day.date, from });
  const date = dateForStarts(meeting, whole, new Map([[item, from]]));
  return date.ok ? ok({ start, date: date.value, from }) : date;
}

/**
 * The date that `day` must have for items to be pinned at `wanted`, in real minutes since its present midnight, while its
 * other pins keep their moments. Or why there is none.
 */
export function dateForStarts(
  { days, meta }: Planned,
  day: Day,
  wanted: ReadonlyMap<ItemId, number>,
): Result<CalendarDate, string> {
  const zone = meta.timeZone;
  const clock = dayClock(day.date, zone);
  const pinned = withStarts(day, new Map([...wanted].map(([id, at]) => [id, timeOfDay(clock.shown(at))])));
  const kept = [...dayPlan(day, zone).slots].filter(([id, slot]) => slot.pinned && !wanted.has(id));
  // The first pin is on the day's date, and the others follow from it.
  const first = agendaItems([pinned]).find(
    ({ start, cancelled }) => start !== null && cancelled === null,
  )?.id;
  const fit = (first && wanted.has(first) ? [0, 1, -1] : [0])
    .map((by) => {
      const date = addDays(day.date, by);
      const offset = zone
        ? (momentOf(date, 0, zone) - momentOf(day.date, 0, zone)) / MINUTE
        : by * DAY_MINUTES;
      const { slots } = planDay({ ...pinned, date }, zone);
      const isAt = (id: ItemId, from: number | null): boolean =>
        from !== null && slots.get(id)?.from === from - offset;
      return { date, isAt };
    })
    .find(({ isAt }) => [...wanted].every(([id, from]) => isAt(id, from)));
  if (!fit) return fail(t('plan.time.outsideDay'));
  const { date, isAt } = fit;
  if (!kept.every(([id, { from }]) => isAt(id, from))) return fail(t('plan.time.movesPins'));
  if (date === day.date) return ok(date);
  // The rule gives the dates of these, so a new time of day alone would move the coming meetings by a day.
  if (meta.kind === 'series' || (meta.repeat !== undefined && meta.occurrence === undefined))
    return fail(t('plan.time.movesSeries'));
  return days.some((other) => other.date === date) ? fail(t('plan.time.dateTaken')) : ok(date);
}

/** Call it in the transaction that stores the start. An unchanged date is not written: it could undo somebody else's. */
export function moveDay(doc: Y.Doc, day: Day, date: CalendarDate): void {
  if (date !== day.date) editDay(doc, day.id, { date });
}

function withStarts(day: Day, starts: ReadonlyMap<ItemId, TimeOfDay | null>): Day {
  const change = (item: AgendaItem): AgendaItem => ({
    ...item,
    start: starts.has(item.id) ? (starts.get(item.id) ?? null) : item.start,
    slots: item.slots.map(change),
  });
  return { ...day, blocks: day.blocks.map((block) => ({ ...block, items: block.items.map(change) })) };
}

function withNewItem(day: Day, { block, index, duration }: NewItem): Day {
  const item: AgendaItem = { id: NEW, ...BLANK_ITEM, duration };
  const holder = day.blocks.find(({ id }) => id === block);
  if (!holder) {
    const added = { id: '' as BlockId, ...BLANK_BLOCK, items: [item] };
    return { ...day, blocks: [...day.blocks, added] };
  }
  const items = holder.items.toSpliced(index ?? holder.items.length, 0, item);
  return { ...day, blocks: day.blocks.map((each) => (each === holder ? { ...each, items } : each)) };
}
