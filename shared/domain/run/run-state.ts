// The state of a running meeting, derived from its log of presses. Knows no clock: `now` is passed in. Knows no agenda:
// an item is an id, its planned length comes from the caller.
//
// Rules (the tests name them):
// R1  The log is a set: order of arrival and copies do not matter. Presses are read by `at`, then by id. Who appends uses
//     `pressTime`, so a press always sorts after those its author had seen, whatever the computers' clocks say.
// R2  `start` counts only while nothing runs: two chairs who start at once start once.
// R3  `next` counts only while its `from` is live: two chairs who advance at once advance once. It ends a pause.
// R4  `pause` counts only while running, `resume` only while paused, `end` only while running or paused; and all of them
//     only while the item is live that their author saw: who was cut off does not stop the clock of an item they never saw.
// R5  `end` ends the day; a later `start` opens the next. An item that is started again goes on: its time adds up.
// R6  `undo` takes a press back as if it had never been made; an undo can itself be undone by a later undo. What others
//     pressed in the same situation, at once or since, goes with it: it must not come to count in its place.
// R7  `extend` counts for its item whenever it is pressed. What it, or a `replan`, gave to an item or took from it is over
//     with the day when the item had no time by then: an `end` that counts drops it.
// R8  A press of an unknown type or without a proper time changes nothing.
// R9  `back` counts as `next` does; the item that is left waits for its turn again.
// R10 `skip` counts for an item that has had no time. The item stays open; it is skipped until it becomes live.
// R11 `replan` counts only while no other came after the one its author had seen: two who re-plan at once re-plan once.
// R12 `hand-over` counts whenever it is pressed: a role is with the last person it was handed to.
// R13 `backdate` has a press that began or ended a turn count from another moment in the past, as if it had been made then,
//     but never from before the turn that it followed. The last one for a press counts.
// R14 What a `replan` took out of a day stays known with its time and place: the day is measured against what was announced.
// R15 A reset takes back the presses that its author saw. Where a colleague who had not seen it went on timing, the presses
//     since the start stay: a real meeting is never cleared unseen.
// R16 `shift` is counted from the plan, and the last one for a day counts: two who move the agenda move it once.
// R17 `split` counts as a `next` that was made at `since`, if its `from` was live then. Where `to` came next anyway, that
//     turn counts from `since` instead. Pauses stay where they were. Splitting the live item, or undoing that, voids no
//     press that was made from either item.
// R18 An `end` that is marked as `overruled` changes nothing: somebody who had not seen it went on with the meeting.
// R19 `skip-to` counts as `next` does, unless it is `overruled` or its item was left since its author saw it begin. The skipped
//     item gets no stay: its time is the wait before the next one, and counts for the sitting but for no item.
// R20 The item that a `next` `interrupts` waits for its turn, but only until the break is left.
// R21 A plan counts only with the `start` or `next` that holds it. A `plan` event counts once anything has been timed.

import type { DayId, EventId, ItemId, PersonId } from '../ids.ts';
import type { StoredPlan } from '../plan/plan-schema.ts';
import type { Duration, Instant } from '../time.ts';
import type { LengthChange, RunEvent } from './run-event.ts';
import { type Act, storedTimeline, timeline } from './run-log.ts';

/** Time an item has had: first start, last end, and what was really spent (without pauses and other items between). */
export interface ItemRun {
  readonly start: Instant;
  readonly end: Instant;
  readonly spent: Duration;
}

/** The time before a stay in which one or more items were live that were then skipped. */
export interface Wait {
  /** The first of those items, and when and by which press it became live. */
  readonly item: ItemId;
  readonly start: Instant;
  readonly begunBy: EventId;
}

/** One stretch in which an item was live. Every view takes an item's start from here. */
export interface Stay {
  readonly item: ItemId;
  readonly start: Instant;
  /** `null`: still live. */
  readonly end: Instant | null;
  /** Pauses in it that are over. */
  readonly paused: Duration;
  /** The presses that made it live and no longer live. */
  readonly begunBy: EventId;
  readonly endedBy: EventId | null;
  readonly wait?: Wait;
}

/** An item that left its day by re-planning. */
export type TakenOut = Required<LengthChange>;

/** A plan in the log. counting-plan.ts tells which of a day's plans counts. */
export interface LoggedPlan {
  readonly plan: StoredPlan;
  readonly at: Instant;
  /** How many stays were over by then. */
  readonly staysBefore: number;
  /** Somebody stored it on purpose, not by starting a day. */
  readonly isChosen: boolean;
}

export interface RunState {
  readonly phase: 'before' | 'running' | 'paused' | 'ended';
  /** The live item. */
  readonly item: ItemId | null;
  /** Start of the live item, in this stay. */
  readonly startedAt: Instant | null;
  readonly pausedAt: Instant | null;
  /** Pauses in the live item that are over (in this stay). */
  readonly pausedFor: Duration;
  /** The press that made the live item live. */
  readonly startEvent: EventId | null;
  /** In order of time; the last one may be open. */
  readonly stays: readonly Stay[];
  /** The pauses that are over, in order. */
  readonly pauses: readonly { readonly start: Instant; readonly end: Instant }[];
  /** Items that have had time. Holds the live item only when it had an earlier stay. */
  readonly done: ReadonlyMap<ItemId, ItemRun>;
  /** Items that had time and were left by going back: their turn comes again. */
  readonly waiting: ReadonlySet<ItemId>;
  /** The item that the live break has interrupted. It is one of those that wait. */
  readonly interrupted?: ItemId;
  /** Items that were passed over, still open but not what comes next, with the press to undo to bring them back. */
  readonly skipped: ReadonlyMap<ItemId, EventId>;
  /** Minutes added to (or taken from) items. */
  readonly extended: ReadonlyMap<ItemId, number>;
  readonly takenOut: readonly TakenOut[];
  readonly shifts: ReadonlyMap<DayId, { readonly minutes: number; readonly at: Instant }>;
  readonly plans: readonly LoggedPlan[];
  readonly chair: PersonId | null;
  readonly noteTaker: PersonId | null;
  /** What a new `replan` says in `after`. */
  readonly lastReplan: EventId | null;
}

const ZERO = 0 as Duration;

/** The state while the log is read: written in place, so that a long log costs its length and not its square. */
interface Draft
  extends Mutable<
    Omit<RunState, 'stays' | 'pauses' | 'done' | 'waiting' | 'skipped' | 'extended' | 'takenOut'>
  > {
  readonly stays: Stay[];
  readonly pauses: RunState['pauses'][number][];
  readonly done: Map<ItemId, ItemRun>;
  readonly waiting: Set<ItemId>;
  readonly skipped: Map<ItemId, EventId>;
  readonly extended: Map<ItemId, number>;
  readonly takenOut: TakenOut[];
  /** The wait before the live item. */
  wait?: Wait | undefined;
}
type Mutable<T> = { -readonly [K in keyof T]: T[K] };

/** Reads the log. Pure; any order of the same presses gives the same state. */
export function deriveRun(events: readonly RunEvent[]): RunState {
  return replay(timeline(events));
}

/** The run as published versions up to revision 7 state it: the wait for a skipped item is a pause in the following one. */
export function deriveRunWithPausedSkips(events: readonly RunEvent[]): RunState {
  return replay(storedTimeline(events));
}

function replay(acts: readonly Act[]): RunState {
  const run: Draft = {
    phase: 'before',
    item: null,
    startedAt: null,
    pausedAt: null,
    pausedFor: ZERO,
    startEvent: null,
    stays: [],
    pauses: [],
    done: new Map(),
    waiting: new Set(),
    skipped: new Map(),
    extended: new Map(),
    takenOut: [],
    shifts: new Map(),
    plans: [],
    chair: null,
    noteTaker: null,
    lastReplan: null,
  };
  for (const act of acts) press(run, act);
  const { wait, ...state } = run;
  const { item, startedAt, pausedFor, startEvent } = run;
  if (item !== null && startedAt !== null && startEvent !== null) {
    run.stays.push({
      ...{ item, start: startedAt, end: null, paused: pausedFor },
      ...{ begunBy: startEvent, endedBy: null, ...(wait && { wait }) },
    });
  }
  return state;
}

/** The timeline has only those turns that count. */
function press(run: Draft, act: Act): void {
  const { phase } = run;
  switch (act.type) {
    case 'start':
      notePlan(run, act);
      enter(run, act.item, act);
      return;
    case 'next':
    case 'back':
      leave(run, act);
      if (act.type === 'back') run.waiting.add(act.from);
      else notePlan(run, act);
      enter(run, act.to, act);
      if (act.type === 'next' && act.interrupts) {
        run.interrupted = act.from;
        run.waiting.add(act.from);
      }
      return;
    case 'skip-to':
      skipTo(run, act);
      return;
    case 'pause':
      if (phase !== 'running' || !sawLive(run, act)) return;
      run.phase = 'paused';
      run.pausedAt = act.at;
      return;
    case 'resume':
      if (phase !== 'paused' || !sawLive(run, act)) return;
      run.phase = 'running';
      run.pausedFor = pauses(run, act.at);
      notePause(run, act.at);
      run.pausedAt = null;
      return;
    case 'end':
      leave(run, act);
      endInterruption(run);
      run.phase = 'ended';
      for (const item of run.extended.keys()) if (!run.done.has(item)) run.extended.delete(item);
      return;
    case 'skip':
      if (run.item === act.item || run.done.has(act.item) || run.skipped.has(act.item)) return;
      run.skipped.set(act.item, act.id);
      return;
    case 'extend':
      extend(run, act);
      return;
    case 'replan':
      if (act.after !== run.lastReplan) return;
      for (const { after, ...change } of act.changes) {
        if (after === undefined) extend(run, change);
        else run.takenOut.push({ ...change, after });
      }
      run.lastReplan = act.id;
      return;
    case 'shift':
      run.shifts = new Map(run.shifts).set(act.day, { minutes: act.minutes, at: act.at });
      return;
    case 'plan':
      if (phase !== 'before') notePlan(run, act);
      return;
    case 'hand-over':
      run[act.role === 'chair' ? 'chair' : 'noteTaker'] = act.person;
      return;
    case 'split':
    case 'backdate':
    // Its press has come at the right time already (run-log.ts).
  }
}

function notePlan(run: Draft, { type, at, plan }: Act & { readonly plan?: StoredPlan }): void {
  if (plan)
    run.plans = [...run.plans, { plan, at, staysBefore: run.stays.length, isChosen: type === 'plan' }];
}

function sawLive(run: Draft, { from }: { readonly from?: ItemId | null }): boolean {
  return (from ?? run.item) === run.item;
}

function endInterruption(run: Draft): void {
  if (!run.interrupted) return;
  run.waiting.delete(run.interrupted);
  delete run.interrupted;
}

function enter(run: Draft, item: ItemId, { at, id }: Act): void {
  endInterruption(run);
  run.waiting.delete(item);
  run.skipped.delete(item);
  run.phase = 'running';
  run.item = item;
  run.startedAt = at;
  run.startEvent = id;
}

function skipTo(run: Draft, act: Extract<Act, { type: 'skip-to' }>): void {
  const { item, startedAt: start, startEvent: begunBy } = run;
  if (item === null || start === null || begunBy === null) return;
  run.wait = act.afterGap ? undefined : (run.wait ?? { item, start, begunBy });
  if (!run.done.has(item)) run.skipped.set(item, act.id);
  run.pausedAt = null;
  run.pausedFor = ZERO;
  enter(run, act.to, act);
}

function leave(run: Draft, { at: end, id: endedBy }: Act): void {
  const { item, startedAt: start, startEvent: begunBy, wait } = run;
  if (item === null || start === null || begunBy === null) return;
  const earlier = run.done.get(item);
  run.done.set(item, { start: earlier?.start ?? start, end, spent: elapsedAt(run, end) });
  run.stays.push({ item, start, end, paused: pauses(run, end), begunBy, endedBy, ...(wait && { wait }) });
  run.wait = undefined;
  notePause(run, end);
  run.item = run.startedAt = run.pausedAt = run.startEvent = null;
  run.pausedFor = ZERO;
}

function notePause(run: Draft, end: Instant): void {
  if (run.pausedAt !== null) run.pauses.push({ start: run.pausedAt, end });
}

function extend(run: Draft, { item, minutes }: LengthChange): void {
  if (Number.isFinite(minutes)) run.extended.set(item, (run.extended.get(item) ?? 0) + minutes);
}

function pauses(run: RunState, now: Instant): Duration {
  const running = run.pausedAt === null ? 0 : Math.max(0, now - run.pausedAt);
  return (run.pausedFor + running) as Duration;
}

/** Time the live item has had: this stay without its pauses, and earlier stays. 0 when nothing is live. */
export function elapsedAt(state: RunState, now: Instant): Duration {
  if (state.item === null || state.startedAt === null) return ZERO;
  const earlier = state.done.get(state.item)?.spent ?? 0;
  // While paused the time stands at the press, also for a screen whose last tick was just before it.
  const until = state.pausedAt ?? now;
  const stay = Math.max(0, until - state.startedAt - state.pausedFor);
  return (earlier + stay) as Duration;
}

/** Whether the turn of an item is still to come: it had no time, or was left by going back. Skipped items are open. */
export function isOpen(run: Pick<RunState, 'item' | 'done' | 'waiting'>, item: ItemId): boolean {
  return item !== run.item && (!run.done.has(item) || run.waiting.has(item));
}
