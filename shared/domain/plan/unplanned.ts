// What nobody planned: the start of a meeting that began without an agenda, and items that were added once their day had begun.
// Both are stored. Releases up to 0.5.0 stored neither, and only this file infers them for their data.

import { instantOf, wallTime } from '../calendar/zones.ts';
import type { AgendaItem, Day, Meeting } from '../meeting.ts';
import { timeOfId } from '../run/line-time.ts';
import type { RunEvent } from '../run/run-event.ts';
import { deriveRun, type Stay } from '../run/run-state.ts';
import { type Instant, MINUTE, type TimeZone } from '../time.ts';
import { agendaItems } from './find-item.ts';

type Held = Pick<Meeting, 'meta' | 'run'>;
export type ZonedLog = Pick<Held, 'run'> & { readonly meta: Pick<Held['meta'], 'timeZone'> };
type ItemTest = (item: AgendaItem) => boolean;

/** The fields of days and items that store these facts. No other meeting inherits them. */
export const UNPLANNED_FIELDS: readonly string[] = ['unplannedStart', 'addedAfter'];

/** Added to the time of the latest move while the timer has not been ended. Releases up to 0.6.0 never added it. */
const STILL_RUNNING = 1;

/** What to store on an item that is added now. The time is the log's, so the adder's clock may be wrong. */
export function addedNow(run: readonly RunEvent[]): Pick<AgendaItem, 'addedAfter'> {
  const { stays, phase } = deriveRun(run);
  const stay = stays.at(-1);
  if (!stay) return {};
  return { addedAfter: (pressedAt(stay, run) + (phase === 'ended' ? 0 : STILL_RUNNING)) as Instant };
}

/** Tests whether an item is known to have been on the agenda before End, which followed the day's `last` stay. */
export function wasAddedBeforeEnd(last: Stay, run: readonly RunEvent[]): ItemTest {
  const moved = pressedAt(last, run);
  return ({ addedAfter }) =>
    addedAfter === undefined || addedAfter < moved || addedAfter === moved + STILL_RUNNING;
}

/** What to store on an item that the day which has just ended hands to a later one: the time of End day. */
export function carriedNow(run: readonly RunEvent[]): Pick<AgendaItem, 'addedAfter'> {
  const endedBy = deriveRun(run).stays.at(-1)?.endedBy;
  const end = run.find(({ id, type }) => id === endedBy && type === 'end');
  return end ? { addedAfter: end.at } : {};
}

/** Whether the day's start is only the time at which Start now was pressed. */
export function isStartedNow(day: Day): boolean {
  return (
    day.unplannedStart !== undefined && agendaItems([day]).some(({ start }) => start === day.unplannedStart)
  );
}

/** Tests whether an item's fixed start is only the time at which the timer was started. */
export function hasUnplannedStart({ unplannedStart }: Day, { meta, run }: Held): ItemTest {
  if (unplannedStart !== undefined) return ({ start }) => start === unplannedStart;
  // In older data, Start now shows in that the meeting was created and started at once.
  const press = run.find(({ type, at }) => type === 'start' && at === meta.createdAt);
  if (press?.type !== 'start' || meta.timeZone === null) return () => false;
  const { minutes } = wallTime(press.at, meta.timeZone);
  return ({ id, start }) => id === press.item && start === minutes;
}

/**
 * Tests whether an item was added after `day` had begun, or was left over for it. One that was added in a rehearsal or on the
 * day before was planned.
 */
export function wasAddedDuring(day: Day, stays: readonly Stay[], { meta, run }: ZonedLog): ItemTest {
  const own = new Set(agendaItems([day]).map(({ id }) => id));
  const first = stays.find(({ item }) => own.has(item));
  // A reopened export may lack the timer's log.
  const unlogged = run.length === 0 ? instantOf(day.date, 0, meta.timeZone ?? ('UTC' as TimeZone)) : Infinity;
  const begun = first ? pressedAt(first, run) : unlogged;
  const isLeftOver = wasLeftOver(run);
  // In older data, an added item has the minute of its creation in its id.
  return (item) =>
    item.addedAfter === undefined
      ? timeOfId(item.id) > ((first?.wait ?? first)?.start ?? unlogged) - MINUTE
      : item.addedAfter >= begun || isLeftOver(item);
}

/** Tests whether an earlier day handed an item on at its end. */
export function wasLeftOver(run: readonly RunEvent[]): ItemTest {
  const ends = run.flatMap(({ type, at }) => (type === 'end' ? at : []));
  return ({ addedAfter }) => addedAfter !== undefined && ends.includes(addedAfter);
}

/** Unlike a stay's start, the time of its press is not changed by a correction. */
function pressedAt(stay: Stay, run: readonly RunEvent[]): Instant {
  const { begunBy, start } = stay.wait ?? stay;
  return run.find(({ id }) => id === begunBy)?.at ?? start;
}
