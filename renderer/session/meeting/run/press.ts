import type * as Y from 'yjs';
import { recordAttendance } from '../../../../shared/doc/commands/attendance.ts';
import { bringBackItem, moveItem, restoreItem } from '../../../../shared/doc/commands/items.ts';
import { takeBackReturn } from '../../../../shared/doc/commands/postpone.ts';
import { appendRunEvent, appendRunEvents } from '../../../../shared/doc/commands/run.ts';
import { LOCAL } from '../../../../shared/doc/origins.ts';
import { readMeeting } from '../../../../shared/doc/read-meeting.ts';
import { readRun } from '../../../../shared/doc/read-run.ts';
import { runOf } from '../../../../shared/doc/schema.ts';
import { readAttendance } from '../../../../shared/domain/attendance/attendance.ts';
import { stretchTo } from '../../../../shared/domain/attendance/attendance-ticks.ts';
import { computerZone } from '../../../../shared/domain/calendar/zones.ts';
import type { EventId, ItemId } from '../../../../shared/domain/ids.ts';
import type { Meeting } from '../../../../shared/domain/meeting.ts';
import { findItem } from '../../../../shared/domain/plan/find-item.ts';
import type { Correctable } from '../../../../shared/domain/run/corrections.ts';
import { planAtStart } from '../../../../shared/domain/run/counting-plan.ts';
import { itemAfterSkip } from '../../../../shared/domain/run/next-item.ts';
import type { Move } from '../../../../shared/domain/run/off-plan.ts';
import type { RunEvent } from '../../../../shared/domain/run/run-event.ts';
import { pressTime } from '../../../../shared/domain/run/run-log.ts';
import { deriveRun, type RunState } from '../../../../shared/domain/run/run-state.ts';
import type { RunStep } from '../../../../shared/domain/run/run-steps.ts';
import { reversalOf, standingIds } from '../../../../shared/domain/run/run-steps.ts';
import { isGoneOnFrom } from '../../../../shared/domain/run/went-on.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import type { Services } from '../../services.tsx';
import type { SharedClock } from '../../sync-types.ts';

export type Press = RunEvent extends infer E
  ? E extends RunEvent
    ? Omit<E, 'id' | 'at' | 'by'>
    : never
  : never;

/** What a press needs of the open meeting. */
export interface Pressed {
  readonly doc: Y.Doc;
  readonly meeting: { readonly getState: () => Pick<Meeting, 'run'> };
  readonly sync: { readonly clock: Pick<SharedClock, 'now'> };
}

export type Presser = Pick<Services, 'newId' | 'me'>;

/** A second press within this time is the other half of a double click. */
const ONE_CLICK = 700;

/**
 * Whether the run moved on so shortly ago that a press to move on is not meant. A start that lies ahead, by a computer whose
 * clock was fast, is none.
 */
export function hasJustMoved({ startedAt }: Pick<RunState, 'startedAt'>, now: Instant): boolean {
  return startedAt !== null && Math.abs(now - startedAt) < ONE_CLICK;
}

/** Puts a press of this person into the log, in the room's time and after every press that is known here. */
export function appendPress(open: Pressed, services: Presser, press: Press): EventId {
  const event = withPlan(open.doc, stamp(open, services, press));
  appendRunEvent(open.doc, event, services.me.user);
  return event.id;
}

/**
 * Moves on from the live item. With `endedAt`, the item ended then and whatever follows starts now: the time between counts
 * for no item.
 */
export function makeMove(
  open: Pressed,
  services: Presser,
  from: ItemId,
  move: Move,
  endedAt?: Instant,
): void {
  const append = (press: Press) => appendPress(open, services, press);
  open.doc.transact(() => {
    if (endedAt === undefined) {
      append({ ...move, from });
      return;
    }
    append({ type: 'backdate', event: append({ type: 'end', from }), to: endedAt });
    if (move.type !== 'end') append({ type: 'start', item: 'to' in move ? move.to : from });
  }, LOCAL);
}

/**
 * Skips the live item for now. After the day's last item, `to` is `null` and the one before it is live again. False if it cannot
 * be skipped.
 */
export function skipLive(
  open: Pressed,
  services: Presser,
  how: { readonly to: ItemId | null; readonly isAfterGap?: boolean },
): boolean {
  const run = deriveRun(readRun(runOf(open.doc)));
  const [from, to, turn] = [run.item, itemAfterSkip(run, how.to), run.startEvent];
  if (from === null || to === null || turn === null) return false;
  appendPress(open, services, { type: 'skip-to', from, to, turn, ...(how.isAfterGap && { afterGap: true }) });
  return true;
}

/**
 * Has a turn count from `to`, as one step to undo. Attendance follows a corrected start or end. That is written rather than
 * derived, because stored corrections that left attendance alone must keep doing so.
 */
export function correctTime(
  open: Pressed,
  services: Presser,
  turn: Pick<Correctable, 'press' | 'at'>,
  to: Instant,
): void {
  const { doc } = open;
  const meeting = readMeeting(doc);
  const { sittings, presences } = readAttendance(meeting, deriveRun(meeting.run).stays, 'all');
  const sitting = sittings.find((each) => turn.at === (to < turn.at ? each.from : each.to));
  doc.transact(() => {
    appendPress(open, services, { type: 'backdate', event: turn.press, to });
    if (!sitting) return;
    for (const [person, own] of presences)
      recordAttendance(doc, services.newId, person, own, stretchTo(own, sitting, to));
  }, LOCAL);
}

/** Clears these presses, as one step to undo. */
export function resetPresses(open: Pressed, services: Presser, presses: readonly EventId[]): void {
  appendRunEvents(open.doc, undosOf(open, services, presses, { reset: true }), services.me.user);
}

/** Takes back what was pressed at once; false where others went on from it, and all of it has to stay. */
export function takeBackPresses(open: Pressed, services: Presser, presses: readonly EventId[]): boolean {
  // Undoing what somebody else took back already would take along the press that was made in its place (R6).
  const standing = standingIds(readRun(runOf(open.doc)));
  const undos = undosOf(
    open,
    services,
    presses.filter((id) => standing.has(id)),
  );
  if (undos.length === 0 || isGoneOnFrom(open.meeting.getState().run, undos)) return false;
  appendRunEvents(open.doc, undos, services.me.user);
  return true;
}

/** Takes back anybody's step, as one step to undo. False if it is taken back already, or later steps depend on it. */
export function takeBackStep({ doc, sync }: Pressed, { newId, me }: Presser, step: RunStep): boolean {
  const presses = reversalOf(readRun(runOf(doc)), step, { now: sync.clock.now(), by: me.name, newId });
  if (!presses) return false;
  doc.transact(() => {
    appendRunEvents(doc, presses, me.user);
    for (const { item, after } of step.presses.flatMap((press) =>
      press.type === 'replan' ? press.changes : [],
    ))
      if (after) putBack(doc, item, after);
  }, LOCAL);
  return true;
}

/** Returns an item that was dropped or postponed to its day. */
function putBack(doc: Y.Doc, item: ItemId, after: ItemId): void {
  if (bringBackItem(doc, item)) takeBackReturn(doc, item);
  restoreItem(doc, item);
  const { days } = readMeeting(doc);
  const before = findItem(days, after);
  if (before && before.day !== findItem(days, item)?.day)
    moveItem(doc, item, { block: before.block.id, index: before.block.items.indexOf(before.item) + 1 });
}

function undosOf(
  { doc, sync }: Pressed,
  { newId, me }: Presser,
  presses: readonly EventId[],
  mark: { readonly reset?: true } = {},
): readonly RunEvent[] {
  const log = readRun(runOf(doc));
  const targets = log.filter(({ id }) => presses.includes(id));
  const at = Math.max(pressTime(log, sync.clock.now()), ...targets.map((target) => target.at + 1)) as Instant;
  return presses.map((event) => ({ type: 'undo', event, ...mark, id: newId() as EventId, at, by: me.name }));
}

/** The press that first times a day stores its plan. */
function withPlan(doc: Y.Doc, event: RunEvent): RunEvent {
  if (event.type !== 'start' && event.type !== 'next') return event;
  const meeting = readMeeting(doc);
  const item = event.type === 'start' ? event.item : event.to;
  const plan = planAtStart(meeting, item, event.at, meeting.meta.timeZone ?? computerZone());
  return plan ? { ...event, plan } : event;
}

function stamp({ doc, sync }: Pressed, { newId, me }: Presser, press: Press): RunEvent {
  // From the document: the mirror does not have the earlier presses of the same transaction yet.
  const at = pressTime(readRun(runOf(doc)), sync.clock.now());
  return { ...press, id: newId() as EventId, at, by: me.name } as RunEvent;
}
