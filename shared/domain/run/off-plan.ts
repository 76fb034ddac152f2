// Detects uses of the timer at unplanned times: a day is started on another date, or was left running and is moved on long after.
// These may be mistakes, so the UI asks first. The time is passed in.

import { momentOf } from '../calendar/day-clock.ts';
import { wallTime } from '../calendar/zones.ts';
import type { ItemId } from '../ids.ts';
import type { Day, Meeting } from '../meeting.ts';
import { findItem } from '../plan/find-item.ts';
import { planDay } from '../plan/plan-times.ts';
import { type Instant, MINUTE, minutes, type TimeZone } from '../time.ts';
import { liveLength } from './fixed-starts.ts';
import { heldOn, latestSitting, sittingDate, sittingsByDay } from './held-times.ts';
import { isMeetingOver } from './meeting-over.ts';
import { promisedPlan } from './promised-plan.ts';
import { standingActs } from './run-log.ts';
import { deriveRun, type RunState } from './run-state.ts';
import { daysAsRun } from './running-day.ts';
import { LONG_GAP } from './sittings.ts';

/** Whether a start now would put `day` on another date than it is planned for, or has been held on. */
export function isOtherDate(day: Day, run: RunState, zone: TimeZone, now: Instant): boolean {
  const last = run.stays.at(-1);
  const isSameSitting = last && now - (last.end ?? now) <= LONG_GAP && findItem([day], last.item);
  const date = sittingDate(day, now, zone);
  return !day.undated && !isSameSitting && date !== day.date && date !== heldOn(day, run, zone);
}

/** Whether a start in `day` would reopen a meeting or a day that was ended. */
export function isReopening(days: readonly Day[], day: Day, run: RunState): boolean {
  return isMeetingOver(days, run) || (run.phase === 'ended' && latestSitting(day, run) !== undefined);
}

const DUE_BEFORE = 60 * MINUTE;

/** Whether `day` is about to begin, or should have begun today. */
export function isDueToStart(day: Day, run: RunState, zone: TimeZone, now: Instant): boolean {
  const { from, to } = planDay(day, zone);
  const at = (elapsed: number) => momentOf(day.date, elapsed, zone);
  if (now < (from === null ? at(0) : at(from) - DUE_BEFORE)) return false;
  if (to !== null && now < at(to)) return true;
  const last = latestSitting(day, run);
  const wasHeld = last !== undefined && sittingDate(day, last.start, zone) === day.date;
  return !wasHeld && wallTime(now, zone).date === day.date;
}

/** The day whose only times are from before its date, if that date has come: somebody tried the timer. */
export function rehearsedDay(days: readonly Day[], run: RunState, zone: TimeZone, now: Instant): Day | null {
  const sittings = sittingsByDay(days, run, zone);
  const day = sittings.at(-1)?.day;
  if (!day || run.item !== null || sittingDate(day, now, zone) !== day.date) return null;
  return sittings.every((each) => each.day !== day || sittingDate(day, each.start, zone) < day.date)
    ? day
    : null;
}

/** A press that ends the live item's turn, or its pause. */
export type Move =
  | { readonly type: 'next'; readonly to: ItemId; readonly interrupts?: true }
  | { readonly type: 'back'; readonly to: ItemId }
  | { readonly type: 'resume' | 'end' };

/** Time on the live item that probably was not spent on it. */
export interface Gap {
  /** When the item became live. */
  readonly since: Instant;
  /** When it most likely ended. */
  readonly suggested: Instant;
}

/** Silence for this long after the planned end means that the meeting is over. */
const OVERTIME = 60 * MINUTE;
/** An item that is this much over, without a press or a note, was probably left running. */
const SILENT_OVERRUN = 2 * OVERTIME;
/** Taken for an item without a planned length. */
const USUAL_LENGTH = 30 * MINUTE;

/**
 * What has to be asked about before `move` is made; every control that moves the meeting on goes through this. `edits` are
 * moments at which the meeting was written in, as far as this device knows.
 */
export function gapBefore(
  move: Move,
  { days, run: events }: Pick<Meeting, 'days' | 'run'>,
  zone: TimeZone,
  now: Instant,
  edits: readonly number[] = [],
): Gap | null {
  const run = deriveRun(events);
  const { startedAt: since, pausedAt } = run;
  if (since === null) return null;
  const found = findItem(daysAsRun(days, run, zone), run.item);
  const added = found ? minutes(run.extended.get(found.item.id) ?? 0) : 0;
  const length = Math.max(0, (liveLength(days, run, zone) ?? 0) + added);
  const itemEnd = since + run.pausedFor + length;
  const day = days.find(({ id }) => id === found?.day.id);
  const { from = null, to = null } = day && move.type === 'end' ? promisedPlan(day, run, events, zone) : {};
  const plannedEnd = found && to !== null ? momentOf(heldOn(found.day, run, zone), to, zone) : 0;
  // An evening's agenda that is held in the morning does not last until the evening.
  const latestEnd = since + minutes((to ?? 0) - (from ?? 0));
  const dayEnd = plannedEnd - latestEnd > LONG_GAP ? latestEnd : plannedEnd;
  // Whoever ends the day may have gone through its other items without a press.
  const due = Math.max(itemEnd, dayEnd);
  const isPlanned = length > 0 || due > itemEnd;
  const presses = standingActs(events).flatMap(({ type, at }) =>
    type === 'backdate' || type === 'plan' ? [] : at,
  );
  const expected = isPlanned ? due : itemEnd + USUAL_LENGTH;
  let lastSign: number = since;
  for (const sign of [...presses, ...edits].sort((a, b) => a - b)) {
    if (sign > lastSign && sign - Math.max(lastSign, expected) <= OVERTIME) lastSign = sign;
  }

  const ranUntil = pausedAt ?? now;
  const isSilent = length > 0 && ranUntil - Math.max(lastSign, expected) > SILENT_OVERRUN;
  const isLeftRunning = isSilent || ranUntil - itemEnd > LONG_GAP;
  const isLeftPaused = pausedAt !== null && now - pausedAt > LONG_GAP;
  const isEndedLate = move.type === 'end' && isPlanned && now > due + OVERTIME;
  if (!isLeftRunning && !isLeftPaused && !isEndedLate) return null;

  const stopped = pausedAt !== null && !isLeftRunning ? pausedAt : null;
  const likely = isPlanned || lastSign === since ? Math.max(lastSign, expected) : lastSign;
  return { since, suggested: Math.min(stopped ?? likely, now) as Instant };
}
