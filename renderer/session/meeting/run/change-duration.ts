// Every change of an item's duration. While its day runs, the planned duration stays and the difference goes to the timer's
// log, so that the planned end does not move.

import { editItem } from '../../../../shared/doc/commands/items.ts';
import { LOCAL } from '../../../../shared/doc/origins.ts';
import { readMeeting } from '../../../../shared/doc/read-meeting.ts';
import { computerZone } from '../../../../shared/domain/calendar/zones.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { AgendaItem, Day, Meeting } from '../../../../shared/domain/meeting.ts';
import { agendaItems, findItem } from '../../../../shared/domain/plan/find-item.ts';
import { itemEstimate } from '../../../../shared/domain/plan/plan-times.ts';
import { isStartedNow, wasAddedDuring } from '../../../../shared/domain/plan/unplanned.ts';
import { sittingsByDay } from '../../../../shared/domain/run/held-times.ts';
import { deriveRun, isOpen, type RunState } from '../../../../shared/domain/run/run-state.ts';
import { daysAsRun, runningDay } from '../../../../shared/domain/run/running-day.ts';
import { MINUTE, minutes } from '../../../../shared/domain/time.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { appendPress, type Pressed, type Presser } from './press.ts';
import { readLength } from './read-length.ts';

/** Sets the duration to `text` as typed; '' clears it, or the minutes added to it. Returns why nothing was changed. */
export function changeDuration(open: Pressed, services: Presser, id: ItemId, text: string): string | null {
  const meeting = readMeeting(open.doc);
  const run = deriveRun(meeting.run);
  const day = liveDay(meeting, run);
  const item = day && findItem([day], id)?.item;
  const extra = extraMinutes(meeting);
  const isPromised = item && !isStartedNow(day) && !wasAddedDuring(day, run.stays, meeting)(item);
  if (!item || !itemEstimate(item) || !(isPromised || extra.has(id))) {
    editItem(open.doc, id, { duration: text });
    return null;
  }
  const total = totalMinutes(item, extra.get(id));
  const slots = item.slots.filter((slot) => slot.cancelled === null && itemEstimate(slot));
  const isCleared = text.trim() === '';
  const ofSlots = slots.reduce((sum, slot) => sum + totalMinutes(slot, extra.get(slot.id)), 0);
  const change = isCleared ? (ofSlots || totalMinutes(item)) - total : readLength(text, minutes(total));
  if (change === null) return t('run.duration.invalid');
  if (isCleared && change === 0) return t('run.duration.stays');
  // A round is timed slot by slot, so the slots that are not over share the change.
  const toCome = isCleared ? [] : slots.filter((slot) => slot.id === run.item || isOpen(run, slot.id));
  const takers = toCome.length > 0 ? toCome : [item];
  let left = change;
  open.doc.transact(() => {
    for (const [index, taker] of takers.entries()) {
      const share = Math.max(
        Math.round(left / (takers.length - index)),
        -totalMinutes(taker, extra.get(taker.id)),
      );
      if (share !== 0) appendPress(open, services, { type: 'extend', item: taker.id, minutes: share });
      left -= share;
    }
  }, LOCAL);
  return null;
}

export function totalMinutes(item: AgendaItem, extra = 0): number {
  return Math.max(0, Math.round((itemEstimate(item)?.low ?? 0) / MINUTE) + extra);
}

// Every row of Plan asks after each change of the meeting.
const extras = new WeakMap<Meeting, ReadonlyMap<ItemId, number>>();

/** The minutes that items of the running day have gained or lost. A round's include those of its slots. */
export function extraMinutes(meeting: Meeting): ReadonlyMap<ItemId, number> {
  const known = extras.get(meeting);
  if (known) return known;
  const run = deriveRun(meeting.run);
  const day = run.extended.size > 0 && liveDay(meeting, run);
  const of = (item: AgendaItem): number =>
    item.cancelled !== null || !itemEstimate(item)
      ? 0
      : item.slots.reduce((sum, slot) => sum + of(slot), run.extended.get(item.id) ?? 0);
  const found = new Map(
    agendaItems(day ? [day] : []).flatMap((item) => (of(item) === 0 ? [] : [[item.id, of(item)]])),
  );
  extras.set(meeting, found);
  return found;
}

/** The day with the durations that its items have now. */
export function withExtraMinutes(day: Day, extra: ReadonlyMap<ItemId, number>): Day {
  if (extra.size === 0) return day;
  const changed = (item: AgendaItem): AgendaItem => ({
    ...item,
    // i18n-ignore: read by parseEstimate, never shown
    ...(extra.has(item.id) && { duration: `${totalMinutes(item, extra.get(item.id))} min` }),
    slots: item.slots.map(changed),
  });
  return { ...day, blocks: day.blocks.map((block) => ({ ...block, items: block.items.map(changed) })) };
}

/** Whether the running day's planned end follows from this item's pinned start. */
export function holdsPlannedEnd(meeting: Meeting, item: ItemId): boolean {
  const items = liveDay(meeting, deriveRun(meeting.run))?.blocks.flatMap((block) => block.items);
  return items?.findLast(({ start, cancelled }) => start !== null && cancelled === null)?.id === item;
}

function liveDay({ days, meta }: Meeting, run: RunState): Day | undefined {
  if (run.item === null) return undefined;
  const zone = meta.timeZone ?? computerZone();
  // The only item that has run may have been deleted.
  const day = runningDay(days, run, zone) ?? sittingsByDay(days, run, zone).at(-1)?.day;
  return daysAsRun(days, run, zone).find(({ id }) => id === day?.id);
}
